// Reads what the linking of papers compares: the documents with their names and titles, and the listed attachments.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { type Name, numberKey, readName } from './names.ts';

export interface Document {
  readonly id: string;
  readonly file: string;
  readonly path: string;
  readonly language: string;
  readonly kind: string;
  readonly date: string | null;
  readonly organization: string | null;
  readonly body: string | null;
  readonly title: string | null;
  /** The id of the main document of its meeting. */
  readonly key: string;
  /** The id of the version that counts, which may be its own. */
  readonly preferred: string;
  /** Its first lines. */
  readonly opening: string;
  /** It stands for another name under which that document's file was delivered, and has an id of its own. */
  readonly copyOf?: string;
}

export const ownId = ({ id, copyOf }: Document): string => copyOf ?? id;

export const paperKinds = "('agenda', 'other')";

/** A document has a further entry for each other name of its file. */
export function readDocuments(db: DatabaseSync): Document[] {
  const rows = rowsOf<Document & { otherNames: string }>(
    db,
    `SELECT d.id, d.file_id AS file, coalesce(d.path, d.name) AS path, d.language, d.kind, m.date, m.organization, m.body,
        m.title, m.meeting_key AS key, coalesce(m.superseded_by, m.id) AS preferred,
        coalesce(o.lines, '') AS opening, coalesce(o.other_names, '[]') AS otherNames
      FROM documents d JOIN meetings m USING (id) LEFT JOIN link_openings o ON o.document = d.id ORDER BY d.id`,
  );
  return rows.flatMap(({ otherNames, ...document }) => {
    const paths: string[] = JSON.parse(otherNames);
    return [
      document,
      ...paths.map((path, at) => ({ ...document, path, id: `${document.id} ${at}`, copyOf: document.id })),
    ];
  });
}

export const fileNameOf = ({ path }: Document): string => path.slice(path.lastIndexOf('/') + 1);

export const folderOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')));

/** The lines that may be its title. A label on a line of its own belongs to the next. */
export function titlesOf({ title, opening }: Document): Name[] {
  const lines = opening.split(/[\n\t]/u);
  const joined = lines.map((line, at) => {
    const { number, subject } = readName(line);
    return number !== null && subject === '' ? [line, `${line} ${lines[at + 1] ?? ''}`] : line;
  });
  return [...new Set([title ?? '', ...joined.flat()])].map(readName).filter(({ whole }) => whole !== '');
}

/** The number of the item that its name or its folder gives. */
export const namedItem = (document: Document): string | null =>
  readName(fileNameOf(document)).item ?? readName(document.path.split('/').at(-2) ?? '').item;

/** An entry in a list of attachments. */
export interface Listing {
  readonly id: string;
  /** The document that lists it. */
  readonly meeting: string;
  readonly item: string | null;
  readonly itemNumber: string | null;
  readonly itemTitle: string | null;
  readonly printed: string;
  readonly name: Name;
  /** Its document number. */
  readonly reference: string | null;
  /** The `whole` of each file name or document number that it gives, and of that number joined to its name. */
  readonly files: readonly string[];
}

type ListingRow = Record<'id' | 'meeting' | 'printed', string> &
  Record<'item' | 'itemNumber' | 'itemTitle' | 'number' | 'reference' | 'fileName' | 'url', string | null>;

/** A shorter document number is in other names by chance. */
const minReference = 5;

/** `condition` may refer to the attachment `a`. */
export function readListings(db: DatabaseSync, condition: string): Listing[] {
  const rows = rowsOf<ListingRow>(
    db,
    `SELECT a.id, a.meeting, a.item, i.number AS itemNumber, i.title AS itemTitle, a.number, a.name AS printed,
        a.reference, a.file_name AS fileName, a.url
      FROM attachments a LEFT JOIN items i ON i.id = a.item WHERE ${condition} ORDER BY a.id`,
  );
  return rows.map(({ id, meeting, item, itemNumber, itemTitle, number, printed, reference, fileName, url }) => {
    const name = readName(printed);
    const references = (reference?.length ?? 0) >= minReference ? [reference] : [];
    const numbered = reference === null ? [] : [`${reference} ${printed}`, `${printed} ${reference}`];
    const files = [fileName, linkedFile(url), ...references, ...numbered];
    return {
      id,
      meeting,
      item,
      itemNumber: itemNumber && numberKey(itemNumber),
      itemTitle,
      printed,
      reference: references[0] ?? null,
      name: name.number === null && number !== null ? withNumber(name, numberKey(number)) : name,
      files: files.flatMap((each) => (each && readName(each).whole) || []),
    };
  });
}

/** What was read as the number of an entry may be the beginning of its name: "12 Mill Lane". */
const withNumber = (name: Name, number: string): Name => ({ ...name, number, lead: name.lead ?? number });

function linkedFile(url: string | null): string | null {
  const [, name] = /([^/\\=]{1,255}\.(?:pdf|docx?|rtf|odt))(?:$|[?#&])/iu.exec(url?.slice(-400) ?? '') ?? [];
  return name === undefined ? null : (new URLSearchParams(`name=${name}`).get('name') ?? name);
}
