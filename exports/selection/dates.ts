// Gives each exported record the date that the catalogue of its audience has settled.
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export const withDate = (record: MinutesRecord, date: string | undefined): MinutesRecord =>
  date === undefined ? record : { ...record, meeting: { ...record.meeting, date } };

/** By id, the dates that differ from those of the records. */
export async function readRepairedDates(file: string, isPublic: boolean): Promise<ReadonlyMap<string, string>> {
  const rows = await requireSnapshot(file, isPublic, (db) =>
    rowsOf<{ id: string; date: string }>(db, 'SELECT id, date FROM meetings WHERE date IS NOT document_date'),
  );
  return new Map(rows.map(({ id, date }) => [id, date]));
}
