// The numbers of a body's meetings show which are missing.
import { expect, it } from 'vitest';
import { checkUpOf } from '#catalogue/check-up/check-up.ts';
import { missingIn } from '#catalogue/check-up/missing/list.ts';
import { numberGaps } from '#catalogue/check-up/missing/numbers.ts';
import { missingText } from '#schemas/missing-meeting.ts';
import { catalogueOf, reading } from './archive.ts';
import { board, meeting } from './club.ts';
import { type Said, storeOf } from './invented.ts';

it.each([
  ['1 2 3 6 7', '4 5'],
  ['1 2 3 4 5', ''],
  ['GR/001/2020 GR/002/2020 GR/003/2020 GR/005/2020', 'GR/004/2020'],
  ['2020-1 2020-2 2020-3 2020-5', '2020-4'],
  ['7 8 9 3 4', '1 2'],
  ['7 8 9 1 2', ''],
  ['1 2 3 9 5 6 7', ''],
  ['3 4 5 1 7 8 9', ''],
  ['1 2 3 - 6 7', ''],
  ['1 2 3 40 41', ''],
  ['2 5 9 12 13', ''],
])('the monthly meetings %s lack %j', (printed, missing) => {
  const meetings = printed
    .split(' ')
    .map((number, at) => ({ date: `2020-0${at + 1}-10`, number: number === '-' ? null : number }));
  expect(
    numberGaps(meetings)
      .flatMap(({ numbers }) => numbers)
      .join(' '),
  ).toBe(missing);
});

const numbered = (number: number, more: Partial<Said> = {}) => {
  const record = meeting(number, board, more);
  return { ...record, meeting: { ...record.meeting, number: String(number) } };
};

it('lists them in the check-up and beside counts, but not a number that another body has', async () => {
  const file = await catalogueOf(
    ...[1, 2, 3, 7, 8].map((number) => numbered(number)),
    numbered(5, { body: 'General Meeting' }),
  );
  const { doubts } = reading(file, (db) => checkUpOf(db, new Set()));
  expect(doubts.map(({ kind, names, meetings }) => [kind, names, meetings])).toEqual([
    ['missing-meeting', ['4', '6'], 2],
  ]);
  const store = await storeOf();
  const listed = async (from: string) =>
    (await missingIn(store, async (use) => reading(file, use), { from })).missingMeetings;
  expect(missingText(await listed('2020'))).toContain(
    'at least 2 meetings of this period: Board no. 4 (2020), no. 6 (2020).',
  );
  expect(await listed('2020-09')).toBeUndefined();
});
