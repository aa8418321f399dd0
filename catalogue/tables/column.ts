// Defines table and column descriptors, the single source for the SQL, the documentation and the row types.

/** `flag` is 1 or 0; `date` is ISO 8601, `time` is 24 h HH:MM, `json` an array or object as JSON text. */
export type ColumnType = 'text' | 'integer' | 'real' | 'flag' | 'date' | 'time' | 'json';

export interface Column {
  readonly type: ColumnType;
  /** Description for docs/catalogue.md and the `column_notes` table. */
  readonly note: string;
  /** Null means not stated in the document, or not detected. */
  readonly nullable: boolean;
  /** The table whose `id` it holds. */
  readonly refers: string | null;
  /** On deletion of the referenced row: `owner` deletes this row too; `link` sets the column to null. */
  readonly tie: 'owner' | 'link' | null;
}

export interface Table {
  readonly name: string;
  /** One sentence: what one row is. */
  readonly note: string;
  /** The first column is the primary key. */
  readonly columns: Readonly<Record<string, Column>>;
  /** Columns to index in addition to the foreign keys. */
  readonly indices: readonly string[];
}

type Plain<Of extends Column> = Of['type'] extends 'integer' | 'real'
  ? number
  : Of['type'] extends 'flag'
    ? 0 | 1
    : string;
type Value<Of extends Column> = Of['nullable'] extends true ? Plain<Of> | null : Plain<Of>;

/** The row type of a table, as SQLite stores it. */
export type Row<Of extends Table> = { readonly [Name in keyof Of['columns']]: Value<Of['columns'][Name]> };

/** A table, with its literal types kept for `Row`. */
export function table<const Of extends Table>(described: Of): Of {
  return described;
}

/** A column that always has a value. */
export function column<const Type extends ColumnType>(type: Type, note: string) {
  return { type, note, nullable: false, refers: null, tie: null } as const;
}

/** A column that may be null. */
export function optional<const Type extends ColumnType>(type: Type, note: string) {
  return { type, note, nullable: true, refers: null, tie: null } as const;
}

/** A foreign key to the row that owns this one. */
export function owner<const Name extends string>(refers: Name, note: string) {
  return { type: 'text', note, nullable: false, refers, tie: 'owner' } as const;
}

/** A nullable `owner`. */
export function optionalOwner<const Name extends string>(refers: Name, note: string) {
  return { type: 'text', note, nullable: true, refers, tie: 'owner' } as const;
}

/** A foreign key set by linking; null when the link is uncertain. */
export function link<const Name extends string>(refers: Name, note: string) {
  return { type: 'text', note, nullable: true, refers, tie: 'link' } as const;
}

/** The first location of a fact. The record has all locations. */
export const place = {
  page: optional('integer', '1-based PDF page'),
  box: optional('json', '[x, y, width, height] on that page, in points from the top left'),
  text_start: optional('integer', 'where it starts in the whole text of the meeting, in UTF-16 code units'),
  text_end: optional('integer', 'where it ends in that text, or where its first location ends if it has several'),
} as const;

/** All locations of a text that may span pages. */
export const places = column('json', '[{page, box, start, end}], one for each page it is printed on');

export const partyKey = optional(
  'text',
  'one value for all spellings of a party, such as `venstre` for both V and Venstre',
);

export const confidence = column('real', 'estimated probability that the fact is correct, 0 to 1');

export const confirmedBy = optional(
  'text',
  '`person` if one has [confirmed](record.md#confirmed-fields) the fact; otherwise null',
);
