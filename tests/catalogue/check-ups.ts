// Invented meetings of a board, and the check-up of an archive of them.
import path from 'node:path';
import { checkUpOf, findDoubt } from '#catalogue/check-up/check-up.ts';
import { settlementOf } from '#catalogue/check-up/settlement.ts';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { readDismissals } from '#pipeline/store/edits/dismissals.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { reading, testFolder, updated } from './archive.ts';
import { inventedRecord, item, person, type Said, storeOf } from './invented.ts';

export const board = ['Ada Finch', 'Boris Plum', 'Cora Reed', 'Dirk Stolt'];
export const listed = (...names: string[]) => names.map((name, at) => person(at + 1, name, { role: 'member' }));
export const months = (year: number, count: number) =>
  Array.from({ length: count }, (_, at) => `${year}-${String(at + 1).padStart(2, '0')}-10`);

export function minutes(date: string | null, said: Partial<Said> = {}): MinutesRecord {
  return inventedRecord({
    name: `board-${date}`,
    language: 'en',
    organization: 'Elm Park Trust',
    body: 'Board',
    date,
    attendance: listed(...board),
    items: [item(1, `Repairs of ${date}`)],
    ...said,
  });
}

export const series = (said: Partial<Said> = {}) => months(2019, 9).map((date) => minutes(date, said));

export async function archiveOf(...records: MinutesRecord[]) {
  const [store, file] = [await storeOf(...records), path.join(testFolder(), 'catalogue.sqlite')];
  const check = async (all = false) => {
    await updated(store, file);
    const dismissed = await readDismissals(store);
    return reading(file, (db) => checkUpOf(db, dismissed, all));
  };
  const first = await check();
  const doubt = () => reading(file, (db) => findDoubt(db, first.doubts[0]?.id ?? ''));
  const settlement = (answer?: string) => reading(file, (db) => settlementOf(db, doubt(), answer));
  const settle = async (answer?: string) => {
    for (const edit of settlement(answer).edits) await appendEdit(store, edit);
    return check();
  };
  return { ...first, store, file, check, doubt, settlement, settle };
}
