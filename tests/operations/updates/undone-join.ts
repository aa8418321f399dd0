// Steps for a sequence of updates: a revision's other date, and an edit that is undone.
import { expect } from 'vitest';
import type { openArchive } from '../../../index.ts';
import type { clerkIn } from './clerk.ts';

type Archive = Awaited<ReturnType<typeof openArchive>>;
type Command = ReturnType<typeof clerkIn>['must'];

const facts = `SELECT m.id, m.date, m.location, m.meeting_key, m.superseded_by, d.review, d.withheld
  FROM meetings m JOIN documents d USING (id) ORDER BY id`;

const printed = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' });
export const shifted = (day: string, days: number) => printed.format(Date.parse(`${day} UTC`) + days * 86_400_000);

/** Corrects a meeting, joins it with another by mistake, and undoes both. */
export async function editAndUndo(archive: Archive, must: Command, one: string, other: string): Promise<void> {
  const state = async () => {
    const rows = await archive.query(facts);
    return rows.map((row) => (row.superseded_by ? [row.id, row.superseded_by] : row));
  };
  const before = await state();
  await archive.correct(one, [{ op: 'set', fact: 'location', values: { value: 'The Old Forge' } }]);
  const corrected = await state();
  await must('versions', 'order', one, other, '--yes');
  expect(await archive.query(`SELECT location FROM meetings WHERE id = '${other}'`)).toEqual([
    { location: 'The Old Forge' },
  ]);
  await must('versions', 'take-out', one);
  expect(await state()).toEqual(corrected);
  await archive.correct(one, [{ op: 'undo' }]);
  expect(await state()).toEqual(before);
}
