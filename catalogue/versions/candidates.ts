// Finds the pairs of documents of which the later may have replaced the earlier.
import type { DatabaseSync } from 'node:sqlite';
import { daysBetween } from '#extractors/text/dates.ts';
import { rowsOf } from '../check-up/rows.ts';
import { rules } from '../links/rules.ts';
import { arrivalOf } from './tables.ts';
import { pairsByText } from './text-keys.ts';

export interface Arrived {
  readonly id: string;
  readonly file: string;
  /** Of its file, without folders. */
  readonly name: string;
  readonly body: string | null;
  readonly date: string | null;
  /** The date that it prints, and the name of its body. */
  readonly printedDate: string | null;
  readonly printedBody: string | null;
  readonly scope: string | null;
  /** 1 if a person has given it another date or body than it prints. */
  readonly isOverruled: number;
  readonly characters: number;
  /** As in `arrivalOf`. */
  readonly run: string;
  /** When its file last came to a new place. */
  readonly time: string;
  /** 1 if it came with a name alone, and so has no place that tells it from a namesake. */
  readonly isUpload: number;
  /** 1 if a person has said what kind of document it is. */
  readonly isKindGiven: number;
}

export interface Candidate {
  readonly earlier: Arrived;
  readonly later: Arrived;
  /**
   * They have page images in common and one meeting each, came to one place, had one name in different deliveries, are
   * dated a few days apart, or share text. With `print`, a person's date or body hides that they print the same.
   */
  readonly sign: 'pages' | 'place' | 'name' | 'days' | 'text' | 'print';
}

/** An old copy that arrives again stays as old as its first run. */
export function byArrival(one: Arrived, other: Arrived): number {
  const [own, others] = [one, other].map(({ run, time, id }) => `${run} ${time} ${id}`);
  return Number(String(own) > String(others)) - Number(String(own) < String(others));
}

/** Each selects groups of `files`, with commas between them. */
const sharingSql = (column: 'place' | 'name'): string =>
  `SELECT group_concat(DISTINCT file) AS files FROM link_arrivals WHERE kind IN ('import', 'queue')
    GROUP BY ${column} HAVING count(DISTINCT file) > 1`;
const rescansSql = `SELECT d.id || ',' || a.file AS files FROM link_arrivals a
  CROSS JOIN documents d ON d.id >= a.place AND d.id < a.place || '~' WHERE a.kind = 'pages'`;

/** The groups of files that have come to one place, had one name, or have page images in common. */
export type Shared = Readonly<Record<'place' | 'name' | 'pages', readonly string[][]>>;

export function readShared(db: DatabaseSync): Shared {
  const filesIn = (sql: string): string[][] => rowsOf<{ files: string }>(db, sql).map(({ files }) => files.split(','));
  return { place: filesIn(sharingSql('place')), name: filesIn(sharingSql('name')), pages: filesIn(rescansSql) };
}

/** The documents of the `scopes`, the `others`, and those of the shared files. */
export const readArrived = (
  db: DatabaseSync,
  scopes: readonly unknown[],
  others: readonly string[],
  shared: Shared,
): Arrived[] =>
  rowsOf(
    db,
    `SELECT id, d.file_id AS file, d.name, m.body_id AS body, m.date, d.characters, ${arrivalOf('d')} AS run, m.scope,
      coalesce(p.date, m.date) AS printedDate, coalesce(p.body, m.body) AS printedBody, p.document NOT NULL AS isOverruled,
      coalesce((SELECT max(time) FROM link_arrivals WHERE file = d.file_id AND kind <> 'again'), '') AS time,
      EXISTS (SELECT 1 FROM link_arrivals a WHERE a.file = d.file_id AND a.place = a.name AND a.kind <> 'again') AS isUpload,
      EXISTS (SELECT 1 FROM link_kinds WHERE document = d.id AND evidence ->> 'isGiven') AS isKindGiven
      FROM meetings m JOIN documents d USING (id) LEFT JOIN link_printed p ON p.document = d.id
      WHERE m.id IN (SELECT o.id FROM json_each(?) j CROSS JOIN meetings o ON o.scope IS j.value
        UNION SELECT value FROM json_each(?) UNION SELECT id FROM documents WHERE file_id IN (SELECT value FROM json_each(?)))
      ORDER BY m.date, id`,
    ...[[...new Set(scopes)], others, Object.values(shared).flat(2)].map((each) => JSON.stringify(each)),
  );

/** Each pair once, with its strongest sign. Other documents change neither a pair nor its place in the order. */
export function candidatesAmong(db: DatabaseSync, documents: readonly Arrived[], shared: Shared): Candidate[] {
  const byFile = Map.groupBy(documents, ({ file }) => file);
  const sharing = (key: keyof Shared, sign: Candidate['sign'] = key): Candidate[] =>
    shared[key]
      .flatMap((files) => pairsAt(files.flatMap((file) => byFile.get(file) ?? [])))
      .map((pair) => ({ ...pair, sign }));
  const isSingle = ({ file }: Arrived): boolean => byFile.get(file)?.length === 1;
  const rescans = sharing('pages', 'place').map(
    (each): Candidate => (isSingle(each.earlier) && isSingle(each.later) ? { ...each, sign: 'pages' } : each),
  );
  // Two folders may hold the open and the closed edition of a meeting under one name.
  const weak = [...nearDays(documents), ...sharing('name')].filter(
    ({ earlier, later, sign }) =>
      earlier.run !== later.run && (earlier.date !== later.date || (sign === 'name' && later.isUpload === 1)),
  );
  const all = [...sharingText(db, documents), ...weak, ...printedAlike(documents), ...sharing('place'), ...rescans];
  return [...new Map(all.map((each) => [[each.earlier.id, each.later.id].sort().join(), each])).values()];
}

/** Each meeting with the last ones of its date, or else with those of the file before whose dates are gone. */
function pairsAt(documents: readonly Arrived[]): Omit<Candidate, 'sign'>[] {
  const files = [...Map.groupBy(documents.toSorted(byArrival), ({ file }) => file).values()];
  return files.flatMap((own, at) => {
    const gone = (files[at - 1] ?? []).filter(({ date }) => date === null || !own.some((each) => each.date === date));
    return own.flatMap((later) => {
      const isOfDay = ({ date }: Arrived): boolean => date !== null && date === later.date;
      const sameDay = files.findLast((file, other) => other < at && file.some(isOfDay))?.filter(isOfDay) ?? [];
      const others = gone.length > rules.redatedMeetings || (own.length > 1 && sameDay.length > 0) ? [] : gone;
      return [...sameDay, ...others].map((earlier) => ({ earlier, later }));
    });
  });
}

/** In the order of their keys. */
const groupsOf = (documents: readonly Arrived[], keyOf: (document: Arrived) => string): Arrived[][] =>
  [...Map.groupBy(documents, keyOf)].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, group]) => group);

function printedAlike(documents: readonly Arrived[]): Candidate[] {
  const days = new Set(documents.flatMap(({ isOverruled, printedDate }) => (isOverruled && printedDate) || []));
  const dated = documents.filter(({ printedDate }) => days.has(printedDate ?? ''));
  return groupsOf(dated, ({ scope, printedDate }) => `${scope} ${printedDate}`).flatMap((own) =>
    own.sort(byArrival).flatMap((later, at) =>
      own.slice(0, at).flatMap((earlier): Candidate | [] => {
        const isHidden =
          earlier.date !== later.date ||
          (earlier.body !== later.body &&
            earlier.printedBody === later.printedBody &&
            earlier.isOverruled !== later.isOverruled);
        return isHidden && earlier.file !== later.file ? { earlier, later, sign: 'print' } : [];
      }),
    ),
  );
}

/** As a person has given it, or as they print it. */
export const haveOneDay = ({ earlier, later }: Candidate): boolean =>
  (['date', 'printedDate'] as const).some((field) => later[field] !== null && later[field] === earlier[field]);

function nearDays(documents: readonly Arrived[]): Candidate[] {
  const dated = documents.filter(({ body, date }) => body !== null && date !== null);
  return groupsOf(dated, ({ body }) => `${body}`).flatMap((series) =>
    series.flatMap((one, at) => {
      const found: Candidate[] = [];
      for (let next = at + 1, other = series[next]; other && isNear(one, other); other = series[++next]) {
        if (one.run === other.run || !haveOneLength(one, other)) continue;
        const [earlier, later] = one.run < other.run ? [one, other] : [other, one];
        found.push({ earlier, later, sign: 'days' });
      }
      return found;
    }),
  );
}

const haveOneLength = ({ characters: one }: Arrived, { characters: other }: Arrived): boolean =>
  Math.min(one, other) >= rules.sameText * Math.max(one, other);

/** In January, clerks print the year that has just ended. So within one run, the later date is taken for the corrected one. */
function sharingText(db: DatabaseSync, documents: readonly Arrived[]): Candidate[] {
  const byId = new Map(documents.map((each) => [each.id, each]));
  const bodies = documents.map(({ body }) => body);
  return pairsByText(db, bodies).flatMap((ids): Candidate | [] => {
    const [one, other] = ids.map((id) => byId.get(id));
    if (!one?.date || !other?.date || one.date === other.date || !haveOneLength(one, other)) return [];
    const [earlier, later] = `${one.run} ${one.date}` < `${other.run} ${other.date}` ? [one, other] : [other, one];
    return { earlier, later, sign: 'text' };
  });
}

/** 0 unless their dates differ only in the year. */
export const yearsApart = ({ date: one }: Arrived, { date: other }: Arrived): number =>
  one !== null && other !== null && one.slice(4) === other.slice(4)
    ? Math.abs(Number.parseInt(one, 10) - Number.parseInt(other, 10))
    : 0;

export const isNear = ({ date: one }: Arrived, { date: other }: Arrived): boolean =>
  one !== null && other !== null && Math.abs(daysBetween(one, other)) < rules.shortestInterval;
