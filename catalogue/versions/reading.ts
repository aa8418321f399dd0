// Reads what the comparison of versions needs from the catalogue's tables.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { isPaperKind } from '#schemas/papers.ts';
import { isKindOfMeeting } from '../links/bodies/name-similarity.ts';
import { slug } from '../links/names.ts';
import { ordinalsIn } from '../links/ordinals.ts';
import { isNamedDraft } from '../links/papers/names.ts';
import { rules } from '../links/rules.ts';
import { textOrNull } from '../links/values.ts';
import { memoised } from '../memoised.ts';
import { wordsOf } from '../search/folding.ts';
import type { Business, Content, Version } from './comparison.ts';
import { replacedIn } from './repository.ts';
import { arrivalOf, storedVersionsIn } from './tables.ts';

export type Row = Readonly<Record<string, SQLOutputValue>>;

export const statusRank = `10 * (d.kind = 'decision-list') +
  CASE d.approval WHEN 'corrected' THEN 0 WHEN 'approved' THEN 1 WHEN 'provisional' THEN 3 WHEN 'draft' THEN 4 ELSE 2 END`;

/** What `versionOf` needs of a meeting `m` and its document `d`. */
export const versionColumns = `m.id, m.body, m.body_id, m.date, m.start_time, m.number, m.classification, m.previous_meeting,
  m.end_time, m.next_meeting, m.title, d.language, d.withheld_items, d.kind, ${statusRank} AS status_rank,
  ${arrivalOf('d')} AS arrival, d.path, d.created_at, d.failed_pages, 2 * d.ocr_pages > d.pages AS is_scan, d.restricted,
  (SELECT body FROM link_printed WHERE document = d.id) AS printed_body,
  (SELECT min(saved) FROM link_arrivals WHERE file = d.file_id) AS saved_at`;

interface Day {
  readonly date: string;
  /** The id of its longest document. */
  readonly id: string;
}

export interface VersionReader {
  /** The nearest other days on which a body met. */
  daysAround(body: string | null, date: string | null): Day[];
  versionOf(row: Row): Version;
}

/** `replaced` are the ids of replaced versions. Their dates are no days of a meeting, nor is their business standing wording. */
export function versionReader(db: DatabaseSync, replaced: readonly string[] = []): VersionReader {
  const counts = 'id NOT IN (SELECT value FROM json_each(?3))';
  const nearest = (condition: string, order: string): string =>
    `SELECT * FROM (SELECT DISTINCT coalesce(date, '') FROM meetings WHERE body_id = ?1 AND ${condition} AND ${counts}
      ORDER BY 1 ${order} LIMIT ${rules.standingNeighbours})`;
  const days = db.prepare(
    `SELECT date, id, max(printf('%012d', characters) || id) FROM meetings INDEXED BY meetings_by_body_and_date
      JOIN documents USING (id) WHERE body_id = ?1 AND ${counts} AND coalesce(date, '') IN (
        ${nearest("coalesce(date, '') > '' AND coalesce(date, '') < ?2", 'DESC')}
        UNION ALL ${nearest("coalesce(date, '') > ?2", 'ASC')}) GROUP BY coalesce(date, '') ORDER BY coalesce(date, '')`,
  );
  const ofBody = db.prepare(
    `SELECT body_id, json_group_array(id) AS ids FROM meetings WHERE id IN (SELECT value FROM json_each(?)) GROUP BY 1`,
  );
  const leftOut = new Map(ofBody.all(JSON.stringify(replaced)).map((row) => [row.body_id, row.ids]));
  const daysOf = memoised((body) =>
    memoised((date) =>
      days
        .all(body, date, leftOut.get(body) ?? '[]')
        .map((day): Day => ({ date: String(day.date), id: String(day.id) })),
    ),
  );
  const daysAround: VersionReader['daysAround'] = (body, date) =>
    body === null || date === null ? [] : daysOf(body)(date);
  const contentOf = contentReader(db);
  const attendance = db.prepare('SELECT name FROM attendance WHERE meeting = ?');
  const attendeesOf = (id: string): Set<string> => new Set(attendance.all(id).map(({ name }) => slug(String(name))));
  const bodies = db.prepare('SELECT body_id FROM meeting_bodies WHERE meeting = ?');
  return {
    daysAround,
    versionOf(row) {
      const [id, body] = [String(row.id), textOrNull(row.body_id)];
      const around = daysAround(body, textOrNull(row.date));
      const content = once(() => contentOf(id));
      const attendees = once(() => attendeesOf(id));
      const hasWithheldItems = Number(row.withheld_items) > 0;
      // Public output leaves out closed items, so there the whole minutes may have one left, and an extract none.
      const hasOneItem = (): boolean =>
        hasWithheldItems ? content().headings.length <= 1 && attendees().size === 0 : content().headings.length === 1;
      return {
        id,
        // The versions of a paper must find each other without a body, or they would not share their masks.
        body: body ?? (isPaperKind(row.kind) && row.body !== null ? slug(String(row.body)) : null),
        isPaper: isPaperKind(row.kind),
        isExtract: () => !isPaperKind(row.kind) && hasOneItem(),
        hasWithheldItems,
        names: [row.body, row.printed_body].flatMap((name) =>
          name && !isKindOfMeeting(String(name)) ? String(name) : [],
        ),
        title: String(row.title ?? ''),
        isStray: around.length === 0,
        isUnnamed: row.body === null || isKindOfMeeting(String(row.body)),
        bodies: once(() => new Set(bodies.all(id).map(({ body_id }) => String(body_id)))),
        isAgenda: row.kind === 'agenda',
        isLast: row.is_last === 1,
        // A file that is named as a draft follows all others of its kind, whatever its pages say.
        statusRank: Number(row.status_rank) + ((row.is_named_draft ?? isNamedDraft(String(row.path))) ? 5 : 0),
        arrival: String(row.arrival),
        file: {
          path: String(row.path),
          createdAt: String(row.created_at ?? ''),
          savedAt: String(row.saved_at ?? ''),
          failedPages: Number(row.failed_pages),
          isScan: row.is_scan === 1,
          isRestricted: row.restricted === 1,
        },
        header: {
          startTime: textOrNull(row.start_time),
          number: textOrNull(row.number),
          classification: textOrNull(row.classification),
          previousMeeting: textOrNull(row.previous_meeting),
          ordinals: ordinalsIn(String(row.title ?? ''), String(row.language)),
        },
        closing: { endTime: textOrNull(row.end_time), nextMeeting: textOrNull(row.next_meeting) },
        attendees,
        content,
        standing: once(() => recurring(around.map((day) => contentOf(day.id).shingles))),
      };
    },
  };
}

/** For documents that have a meeting. */
export function versionFinder(db: DatabaseSync): (id: string) => Version {
  const select = db.prepare(`SELECT ${versionColumns} FROM meetings m JOIN documents d USING (id) WHERE id = ?`);
  const { versionOf } = versionReader(db, replacedIn(storedVersionsIn(db)));
  return memoised((id) => versionOf(select.get(id) ?? { id }));
}

function once<Value>(compute: () => Value): () => Value {
  let value: Value | undefined;
  return () => {
    value ??= compute();
    return value;
  };
}

/** One misdated copy among the neighbours does not make a meeting's own business standing wording. */
function recurring(texts: readonly ReadonlySet<number>[]): Set<number> {
  const counts = new Map<number, number>();
  for (const text of texts) for (const shingle of text) counts.set(shingle, (counts.get(shingle) ?? 0) + 1);
  return new Set(counts.keys().filter((shingle) => (counts.get(shingle) ?? 0) >= rules.standingMeetings));
}

/** Szudzik's pairing function. It is small for small numbers, which V8 stores without allocating. */
const pairOf = (one: number, other: number): number => (one < other ? other * other + one : one * one + one + other);

const textOf = (rows: readonly Row[]): string => rows.map(({ title, text }) => `${title}\n${text ?? ''}`).join('\n');

const itemsSql = `SELECT id, number, title, case_number, closed, level,
    (SELECT group_concat(text, ' ' ORDER BY position) FROM sections WHERE item = i.id) AS text
  FROM items i WHERE meeting = ? ORDER BY position`;

/** A document without items is compared by its other text. */
export function textReader(db: DatabaseSync): (id: string, rows?: readonly Row[]) => string {
  const items = db.prepare(itemsSql);
  const passages = db.prepare("SELECT '' AS title, text FROM passages WHERE meeting = ? ORDER BY position");
  return (id, rows = items.all(id)) => textOf(rows.length > 0 ? rows : passages.all(id));
}

function contentReader(db: DatabaseSync): (id: string) => Content {
  const [items, wholeText] = [db.prepare(itemsSql), textReader(db)];
  const decisions = db.prepare('SELECT text FROM decisions WHERE item = ?');
  const numbers = new Map<string, number>();
  const numberOf = (word: string): number => numbers.get(word) ?? numbers.set(word, numbers.size + 1).size;
  const numbered = (text: string): number[] => wordsOf(text, 'und').map(numberOf);
  const pairsIn = (text: string): Set<number> =>
    new Set(numbered(text).flatMap((word, index, all) => (index > 0 ? pairOf(all[index - 1] ?? 0, word) : [])));
  const businessOf = ([item, ...later]: readonly Row[]): Business => {
    const end = later.findIndex(({ level }) => level === 1);
    const own = [item ?? {}, ...(end < 0 ? later : later.slice(0, end))];
    const decided = own.flatMap(({ id }) => decisions.all(String(id))).map(({ text }) => text);
    return {
      shingles: pairsIn(textOf(own)),
      title: pairsIn(String(item?.title)),
      decided: new Set(numbered(decided.join('\n'))),
    };
  };
  return (id) => {
    const rows = items.all(id);
    const text = wholeText(id, rows);
    const printed = wordsOf(text, 'und');
    const words = printed.map(numberOf);
    return {
      headings: rows
        .filter(({ level }) => level === 1)
        .map((item) => ({
          id: String(item.id),
          business: once(() => businessOf(rows.slice(rows.indexOf(item)))),
          number: textOrNull(item.number),
          isClosed: item.closed === 1,
          title: String(item.title),
          caseNumber: textOrNull(item.case_number),
        })),
      shingles: new Set(words.map((word, index) => pairOf(word, words[index + 1] ?? 0))),
      words: new Set(words.filter((_, at) => !/\d/.test(printed[at] ?? ''))),
      figures: new Set(text.match(/(?<![\p{L}\d])\d[\d.,/-]{1,30}\d(?![\p{L}\d])/gu)),
    };
  };
}
