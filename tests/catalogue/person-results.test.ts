import { expect, it } from 'vitest';
import { personResults } from '#catalogue/citations/results.ts';
import { catalogueOf, reading } from './archive.ts';
import { board, meeting, months } from './club.ts';

it('lists every absence of a member for a model, also where a substitute came', async () => {
  const statuses = ['absent', 'excused', 'substituted'] as const;
  const away = statuses.map((status, at) => meeting(3 + at, [['Ada Finch', { status }], ...board.slice(1)]));
  const file = await catalogueOf(...months(0, 3, board), ...away);
  const results = reading(file, (db) => [...personResults(db, { name: 'Finch' })]);
  const absences = results.filter((each) => 'meeting' in each);
  expect(absences.toReversed()).toMatchObject(statuses.map((attendance) => ({ attendance })));
});
