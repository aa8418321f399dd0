// The list of people says when its count of motions may be too low.
import { expect, it } from 'vitest';
import { listPeople, peopleQuery } from '#catalogue/browse/people.ts';
import { openForReading } from '#catalogue/database.ts';
import { catalogueOf } from './archive.ts';
import { inventedRecord, item, person, vote } from './invented.ts';

async function unknownMovers(...movers: (string | null)[]) {
  const record = inventedRecord({
    name: 'may',
    attendance: [
      person(1, 'Ada Finch', { role: 'member', status: 'present' }),
      person(2, 'Dan Quill', { role: 'member', status: 'absent' }),
    ],
    items: movers.map((mover, at) => item(at + 1, 'Pier', { votes: [vote(at + 1, [], { result: 'pass', mover })] })),
  });
  using db = openForReading(await catalogueOf(record));
  return listPeople(db, peopleQuery.parse({ votes: 'true' })).people.map((each) => each.unknownMovers);
}

it('counts the votes without a mover at the meetings that a member attended', async () => {
  expect(await unknownMovers('Ada Finch', null, null)).toEqual([2, 0]);
});

it('counts none where the minutes never name a mover', async () => {
  expect(await unknownMovers(null, null)).toEqual([0, 0]);
});
