// Finds the other files of an exported record's meeting, for formats in which a meeting is one object.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { WriterSettings } from '../format.ts';

/** A document of a meeting that has extracts. */
export interface MeetingFile {
  readonly id: string;
  readonly key: string;
  /** Null for an extract that only repeats the minutes. */
  readonly part: number | null;
  readonly isExtract: number;
  readonly extractOf: string | null;
  readonly withheldItems: number;
  readonly file: string;
  readonly fileName: string;
  readonly size: number;
  readonly sourceUrl: string | null;
}

const readFiles = (db: DatabaseSync): MeetingFile[] =>
  rowsOf(
    db,
    `SELECT id, m.meeting_key AS key, m.part, m.extract AS isExtract, m.extract_of AS extractOf,
        d.withheld_items AS withheldItems, d.file_id AS file, d.name AS fileName, d.size, d.source_url AS sourceUrl
      FROM meetings m JOIN documents d USING (id)
      WHERE m.meeting_key IN (SELECT meeting_key FROM meetings WHERE extract) AND (m.extract OR m.part NOT NULL)
      ORDER BY m.part NULLS LAST, id`,
  );

/**
 * By the id of each document whose meeting has extracts: all files of that meeting, in order. A public catalogue has
 * only those that may be shown.
 */
export async function readMeetingFiles({
  catalogue,
  publicStore,
}: WriterSettings): Promise<Map<string, MeetingFile[]>> {
  const found = await requireSnapshot(catalogue, publicStore !== undefined, readFiles);
  const meetings = Map.groupBy(found, ({ key }) => key);
  return new Map(found.map(({ id, key }) => [id, meetings.get(key) ?? []]));
}

/** The records whose items count, as the export may show them. */
export async function readParts({ entries }: WriterSettings, files: readonly MeetingFile[]): Promise<MinutesRecord[]> {
  const counted = files.flatMap(({ id, part }) => (part !== null && entries.all.get(id)) || []);
  return (await Array.fromAsync(counted, (entry) => entries.read(entry))).flatMap(
    ({ content }) => content?.record ?? [],
  );
}

export const withheldIn = (files: readonly MeetingFile[]): number =>
  files.reduce((sum, { part, withheldItems }) => sum + (part === null ? 0 : withheldItems), 0);

/**
 * By the id of a document, the id that its meeting has in the full catalogue, if it has extracts. That of the first
 * public file would change whenever an earlier one is approved or withheld.
 */
export async function readMeetingIds({ catalogue, publicStore }: WriterSettings): Promise<Map<string, string>> {
  const ids = new Map<string, string>();
  if (!publicStore || !Object.values(publicStore.checked).some(({ part }) => part)) return ids;
  const sql =
    'SELECT id, meeting_key AS key FROM meetings WHERE part NOT NULL OR extract ORDER BY key, part NULLS LAST, id';
  const found = await requireSnapshot(catalogue, true, (db) => rowsOf<{ id: string; key: string }>(db, sql));
  const meetings = Map.groupBy(found, ({ key }) => key);
  // Public text may link fewer files than the full text does, and two meetings must not share an id.
  const taken = new Set(meetings.keys());
  for (const files of meetings.values()) {
    const key = files.map(({ id }) => publicStore.checked[id]?.part?.key).find(Boolean);
    if (key === undefined || taken.has(key)) continue;
    taken.add(key);
    for (const { id } of files) ids.set(id, key);
  }
  return ids;
}
