// What the linking of business reads of an item, and the keys under which other items find it.
import { numberKey, unrevisedKey } from '../cases.ts';
import { measureIn } from '../measures.ts';
import { splitAtBody, type Titled } from '../titles.ts';

/** Where the minutes send a matter. */
export interface Route {
  /** Postponed matters stay with their body. */
  readonly isPostponed: boolean;
  /** Ids of the bodies that the item names as recipients. */
  readonly bodies: readonly string[];
  /** The words that pass it on. They may name a body of which the archive has no minutes. */
  readonly wording: string;
}

export interface Treatment extends Titled {
  readonly id: string;
  /** Shared by the extracts of one meeting. */
  readonly meeting: string;
  readonly day: number | null;
  readonly bodyId: string | null;
  readonly number: string | null;
  readonly caseNumber: string | null;
  /** The ordinance or resolution that it deals with: `ordinance 2024-14`. */
  readonly measure: string | null;
  /** 0 if the item names none. */
  readonly reading: number;
  /** As in `separatedItems`. */
  readonly separated?: number | undefined;
}

/** It has all that the links rest on and that can change while the rows of its own document stay the same. */
export interface IndexedItem extends Treatment {
  readonly organizationKey: string;
  readonly position: number;
  readonly date: string | null;
  /** As printed. */
  readonly body: string;
  /** Of a joint meeting. */
  readonly bodies?: readonly (string | null)[] | undefined;
  /** Set if it is pending. */
  readonly route?: Route | undefined;
  /** What its decisions do to the matter. Unset if they only take note, or if it has none. */
  readonly effect?: 'recommends' | 'defers' | 'adopts' | 'refuses' | undefined;
  /** True if it is the meeting's own business, such as its agenda, or if its title names no subject. */
  readonly isFormal?: true | undefined;
  readonly isClosed?: true | undefined;
  /** True if its body is the council or the board. */
  readonly isGoverning?: true | undefined;
  /** Those that follow from its text, mentions, decisions, sums and edits. */
  readonly keys: readonly string[];
  /** Whatever else its decisions and sums take from other rows. It is only compared. */
  readonly context?: unknown;
}

/** The beginnings of keys. */
export const key = {
  title: 'title ',
  number: 'number ',
  measure: 'measure ',
  /** As in `referencesOf`. */
  reference: 'reference ',
  /** A date in its history or referrals. */
  mention: 'mention ',
  /** The measure of one of its decisions. */
  passage: 'passage ',
  /** One of its sums is found under the rest of the key, or looks for others under it. */
  sum: 'sum ',
  seeks: 'seeks ',
  /** As in `phraseKeysOf`. */
  phrase: 'phrase ',
  /** The index of an edit that names it. */
  edit: 'edit ',
} as const;

/** Whole keys. */
export const mark = {
  /** It is pending, or a first reading. */
  followed: 'followed',
  laterReading: 'later reading',
  /** Its title opens with the name of a body. */
  report: 'report',
  edited: 'edited',
} as const;

/** Separated items find each other as if they had a case number of their own. */
export const caseNumberOf = ({ separated, caseNumber }: Treatment): string | null =>
  separated === undefined ? caseNumber : `#${separated}#`;

export const numberOf = (item: IndexedItem): string | null => numberKey(caseNumberOf(item) ?? '');

/**
 * The numbers that it prints: that of a measure that it may only cite, that of a paper in any revision, or a long one
 * in the margin. None of them proves a link by itself.
 */
export function referencesOf(item: IndexedItem): string[] {
  const inMargin = /\d{5}|\d\d[-/]\d{3}|\d{3}\/\d\d/u.test(item.number ?? '') ? item.number : null;
  const papers = [caseNumberOf(item), inMargin].flatMap((number) => numberKey(number ?? '') ?? []).map(unrevisedKey);
  return [...papers, measureIn(item.title, item.language)?.key ?? []].flat().map((each) => key.reference + each);
}

export const keysWith = ({ keys }: IndexedItem, start: string): string[] => keys.filter((own) => own.startsWith(start));

/** Those that may put two items into one case. */
export function caseKeysOf(item: IndexedItem): string[] {
  const [number, { measure }] = [numberOf(item), item];
  return [number ? key.number + number : [], measure ? key.measure + measure : [], keysWith(item, key.edit)].flat();
}

/** All but that of its title. */
export function keysOf(item: IndexedItem): string[] {
  const marks = [
    (item.route !== undefined || item.reading === 1) && mark.followed,
    item.reading > 1 && mark.laterReading,
    splitAtBody(item).body !== '' && mark.report,
  ];
  return [...caseKeysOf(item), ...referencesOf(item), ...item.keys, ...marks.filter((each) => each !== false)];
}

/** The id of a document has 64 characters. */
export const documentOf = (id: string): string => id.slice(0, 64);

/** It sorts before all days. */
export const undated = -1e9;

/** Oldest first, then in printed order. */
export function inOrder(items: Iterable<IndexedItem>): IndexedItem[] {
  return [...items].sort(
    (one, other) =>
      (one.day ?? undated) - (other.day ?? undated) ||
      (documentOf(one.id) === documentOf(other.id) ? one.position - other.position : one.id < other.id ? -1 : 1),
  );
}
