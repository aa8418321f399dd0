// Gives a meeting and an item the id that it had in the first version of its minutes, and an attendee one id for all extracts.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import { catalogueFileOrTemporary } from '#catalogue/location.ts';
import { earlierVersions } from '#catalogue/versions/lists.ts';
import { arrivalOf } from '#catalogue/versions/tables.ts';
import type { CheckedDocument } from '#pipeline/public/protected-store.ts';
import type { Entries } from '../entries/entries.ts';
import type { CatalogueSource } from '../selection/catalogue.ts';

/** Replaces the ids of the catalogue in a value or in JSON. The id of a decision or a vote begins with that of its item. */
export type LastingIds = (text: string) => string;

export function lastingIds(...maps: readonly ReadonlyMap<string, string>[]): LastingIds {
  const all = new Map(maps.flatMap((map) => [...map]));
  return (text) => (all.size === 0 ? text : text.replaceAll(/\b[0-9a-f]{64}\.\w+/g, (id) => all.get(id) ?? id));
}

export interface Lineage {
  /** The ids of the documents and of their earlier versions, the first to arrive first. */
  versionsOf(ids: readonly string[]): string[];
  /** By the id of an item of a revised meeting, the id that it had first. */
  readonly firstItems: ReadonlyMap<string, string>;
}

type History = Readonly<Record<string, Pick<CheckedDocument, 'arrival' | 'formerIds'>>>;

/** What the privacy check tells a public output. */
function historyIn(db: DatabaseSync): History {
  const former = Map.groupBy(earlierVersions(db), ({ successor }) => successor);
  const rows = rowsOf<{ id: string; arrival: string }>(db, `SELECT id, ${arrivalOf('d')} AS arrival FROM documents d`);
  return Object.fromEntries(
    rows.map(({ id, arrival }) => [id, { arrival, formerIds: former.get(id)?.map((each) => each.id) }]),
  );
}

export async function readLineage(
  { store, catalogue, publicStore }: Pick<CatalogueSource, 'store' | 'catalogue' | 'publicStore'>,
  entries: Entries,
): Promise<Lineage> {
  const history = publicStore?.checked ?? (await requireSnapshot(entries.file, false, historyIn));
  const order = (id: string): string => `${history[id]?.arrival ?? ''} ${id}`;
  const versionsOf: Lineage['versionsOf'] = (ids) =>
    [...new Set(ids.flatMap((id) => [id, ...(history[id]?.formerIds ?? [])]))].sort((one, other) =>
      order(one) < order(other) ? -1 : 1,
    );
  const lists = entries.shown().flatMap(({ id }) => (history[id]?.formerIds?.length ? [versionsOf([id])] : []));
  if (lists.length === 0) return { versionsOf, firstItems: new Map() };
  // Only the full catalogue has the earlier versions. The privacy check has brought it up to date.
  const full = catalogueFileOrTemporary(store, catalogue ?? null);
  return { versionsOf, firstItems: await requireSnapshot(full, false, (db) => firstItemIds(db, lists)) };
}

/** For the id of a meeting or of a fact in the catalogue, the one that a new dataset gives it. */
export function datasetIds(db: DatabaseSync, { versionsOf, firstItems }: Lineage): LastingIds {
  const rows = rowsOf<{ id: string; key: string }>(db, 'SELECT id, meeting_key AS key FROM meetings WHERE preferred');
  const meetings = new Map(
    Map.groupBy(rows, ({ key }) => key)
      .values()
      .map((own) => versionsOf(own.map(({ id }) => id)))
      .flatMap((versions) => versions.map((id) => [id, versions[0]] as const)),
  );
  const ofFact = lastingIds(firstItems);
  return (id) => meetings.get(id) ?? ofFact(id);
}

interface Item {
  readonly id: string;
  readonly number: string | null;
  readonly title: string;
  readonly text: string | null;
}

const itemsSql = `SELECT id, number, title, (SELECT group_concat(text, ' ' ORDER BY position) FROM sections WHERE item = i.id) AS text
  FROM items i WHERE meeting = ? ORDER BY position`;

/** The surest first. A revision may renumber an item, rewrite it, or give it another title. */
const matchKeys: readonly ((item: Item) => readonly unknown[])[] = [
  ({ number, title, text }) => [number, title, text],
  ({ title, text }) => [title, text],
  ({ number, title }) => [number, title],
  ({ title }) => [title],
  ({ id, number, text }) => [number, text || id],
];

/** Each list has the versions of one document in the order of their arrival. `db` is the full catalogue, so no mask changes an id. */
function firstItemIds(db: DatabaseSync, lists: readonly (readonly string[])[]): Map<string, string> {
  const [firstIds, items] = [new Map<string, string>(), db.prepare(itemsSql)];
  for (const versions of lists) {
    /** By their first id, the items as they were last printed. */
    const known = new Map<string, Item>();
    for (const version of versions) {
      const own = items.all(version) as unknown as Item[];
      const unmatched = new Map(known);
      for (const keyOf of matchKeys) {
        const key = (item: Item): string => JSON.stringify(keyOf(item)).replaceAll(/\s|\\n/g, '');
        const candidates = Map.groupBy(unmatched, ([, item]) => key(item));
        for (const item of own.filter(({ id }) => !firstIds.has(id))) {
          const [first] = candidates.get(key(item))?.shift() ?? [];
          if (first !== undefined && unmatched.delete(first)) firstIds.set(item.id, first);
        }
      }
      for (const item of own) known.set(firstIds.get(item.id) ?? item.id, item);
    }
  }
  return firstIds;
}

/** Each extract repeats the attendance. By the id of a repeated entry, that of the first. */
export function repeatedAttendance(db: DatabaseSync): Map<string, string> {
  const sql = `SELECT id, first FROM (SELECT a.id, m.id AS document, first_value(a.id) OVER same AS first, first_value(m.id) OVER same AS first_document
      FROM meetings m JOIN attendance a ON a.meeting = m.id
      WHERE m.part NOT NULL AND m.meeting_key IN (SELECT meeting_key FROM meetings WHERE part = 2)
      WINDOW same AS (PARTITION BY m.meeting_key, coalesce(a.person, a.name) ORDER BY m.part, a.position))
    WHERE document <> first_document`;
  return new Map(rowsOf<{ id: string; first: string }>(db, sql).map(({ id, first }) => [id, first]));
}
