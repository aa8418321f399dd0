// Makes the files of `meetings/` and `papers/` from the selected rows of the catalogue.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { Digests } from '../entries/digests.ts';
import type { OutputNotes } from '../output/destination.ts';
import type { OutputFile } from '../output/sync.ts';
import { keyOf, siteVersion } from '../site/version.ts';
import { type DocumentFacts, type Fields, factReader } from './facts.ts';
import type { LastingIds, Lineage } from './lasting-ids.ts';
import { datasetSchemas, datasetVersion } from './schema.ts';

export interface EntrySource extends Pick<Lineage, 'versionsOf'> {
  readonly db: DatabaseSync;
  readonly earlier: OutputNotes | undefined;
  readonly lasting: LastingIds;
  readonly digests: Digests;
  /** Null if its audience may not see all of it. */
  readText(id: string): Promise<string | null>;
}

interface Row {
  readonly id: string;
  readonly key: string;
  readonly kind: string;
}

interface Entry {
  readonly type: 'meeting' | 'paper';
  readonly rows: readonly Row[];
  readonly versions: string[];
  id?: string | undefined;
}

const documentsSql = `SELECT id, m.meeting_key AS key, d.kind
  FROM meetings m JOIN documents d USING (id) ORDER BY m.part, id`;

export function entryFiles({ db, earlier, lasting, versionsOf, digests, readText }: EntrySource): OutputFile[] {
  const groups = Map.groupBy(rowsOf<Row>(db, documentsSql), ({ id, key, kind }) =>
    isPaperKind(kind) ? `${id}.` : key,
  );
  const entries = Array.from(groups.values(), (rows): Entry => {
    const type = isPaperKind(rows[0]?.kind) ? 'paper' : 'meeting';
    return { type, rows, versions: versionsOf(rows.map(({ id }) => id)) };
  });
  giveIds(entries, earlier);
  const idOf = new Map(entries.flatMap(({ id, rows }) => rows.map((row) => [row.id, id])));
  const factsOf = factReader(db);
  const links = db.prepare('SELECT meeting, item, attachment FROM paper_links WHERE paper = ? ORDER BY id');
  const meetingsOf = ({ type, rows }: Entry): Fields[] =>
    (type === 'paper' ? links.all(rows[0]?.id ?? '') : [])
      .map((link) => ({ ...link, meeting: idOf.get(String(link.meeting)) }))
      .filter(({ meeting }) => meeting);

  function contentOf(entry: Entry, texts: readonly (string | null)[]): Fields {
    const { type, id, rows } = entry;
    const all = rows.map((row, at) => factsOf(row.id, texts[at]));
    const common = {
      schemaVersion: datasetVersion,
      id,
      ...all[0]?.heading,
      documents: all.map(({ source }) => source),
    };
    if (type === 'meeting') return { ...common, ...joined(all) };
    return { ...common, meetings: meetingsOf(entry), items: all[0]?.lists.items, text: texts[0] ?? null };
  }

  return entries.map((entry) => {
    const name = `${entry.type}s/${entry.id}.json`;
    return {
      name,
      key: keyOf(
        siteVersion,
        entry.rows.map(({ id }) => [id, digests.get(id)]),
        lasting(JSON.stringify(meetingsOf(entry))),
      ),
      documents: entry.versions,
      async content() {
        const value = contentOf(entry, await Array.fromAsync(entry.rows, ({ id }) => readText(id)));
        const [issue] = datasetSchemas[entry.type].safeParse(value).error?.issues ?? [];
        if (issue)
          throw new MinutebookError('internal', `${name} is invalid at ${issue.path.join('.')}: ${issue.message}.`);
        return Buffer.from(`${lasting(JSON.stringify(value, withDecimalPoint))}\n`);
      },
    };
  });
}

/** A reader that has seen only whole sums would take the field for an integer, and round the others. */
const withDecimalPoint = (name: string, value: unknown): unknown =>
  (name === 'value' || name === 'confidence') && Number.isSafeInteger(value) ? JSON.rawJSON(`${value}.0`) : value;

/** Each extract repeats the attendance. */
function joined(all: readonly DocumentFacts[]): DocumentFacts['lists'] {
  const every = (name: keyof DocumentFacts['lists']): Fields[] => all.flatMap(({ lists }) => lists[name]);
  const who = ({ person, name }: Fields): string => JSON.stringify(person ?? name);
  const seen = new Set<string>();
  const attendance = all.flatMap(({ lists }) => {
    const own = lists.attendance.filter((each) => !seen.has(who(each)));
    for (const each of own) seen.add(who(each));
    return own;
  });
  return {
    attendance,
    attendanceChanges: every('attendanceChanges'),
    items: every('items'),
    attachments: every('attachments'),
  };
}

/** An entry keeps the id that any of its documents had in the dataset. A new one gets that of its first document. */
function giveIds(entries: readonly Entry[], earlier: OutputNotes | undefined): void {
  const had = new Map(
    Object.entries(earlier?.files ?? {}).flatMap(([name, { documents = [] }]) =>
      documents.map((document) => [document, name.slice(-69, -5)]),
    ),
  );
  const taken = new Set<string>();
  // If a meeting is parted again, its id stays with the document that it was taken from.
  const choices: ((entry: Entry) => string[])[] = [
    ({ versions }) => versions.filter((id) => had.get(id) === id),
    ({ versions }) => versions.flatMap((id) => had.get(id) ?? []),
    ({ versions }) => [...versions, keyOf(versions).padEnd(64, '0')],
  ];
  for (const choose of choices)
    for (const entry of entries) {
      entry.id ??= choose(entry).find((id) => !taken.has(id));
      if (entry.id) taken.add(entry.id);
    }
}
