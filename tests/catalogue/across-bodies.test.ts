import { describe, expect, it } from 'vitest';
import { listPeople, peopleQuery } from '#catalogue/browse/people.ts';
import { personById } from '#catalogue/browse/person.ts';
import { catalogueOf, dumped, reading, updated } from './archive.ts';
import { board, type Listed, meeting, months, strangers, surnames } from './club.ts';
import { archiveOf } from './edited-archive.ts';
import { person } from './invented.ts';

const committee = (from: number, listed: readonly Listed[]) =>
  [0, 1, 2].map((at) => meeting(from + at, listed, { name: `house-${at}`, body: 'House Committee' }));
const listed = (file: string, query: object) => reading(file, (db) => listPeople(db, peopleQuery.parse(query))).people;
const clerk: Listed = ['Ivy Brook', { role: 'staff', title: 'Town Clerk' }];
const others = strangers.slice(0, 3);

describe('a name in two bodies', () => {
  it.each<[string, Listed[], Listed[], number, number]>([
    ['among the same colleagues', board, [...board.slice(0, 3), ...strangers], 2, 1],
    ['by surname among the same colleagues', surnames, board, 2, 1],
    ['as the mayor', [['Finch', { title: 'Mayor' }], 'Plum'], [['Ada Finch', { title: 'Mayor' }], ...others], 2, 1],
    ['among other colleagues', board, ['Ada Finch', ...strangers], 2, 2],
    [
      'with only the clerk and one member in common',
      [...board, clerk],
      ['Ada Finch', 'Cora Reed', ...others, clerk],
      2,
      2,
    ],
    ['among the same names twenty years later', surnames, surnames, 240, 2],
    ['with another first name', board, board.with(0, 'Zoe Finch'), 2, 2],
    [
      'with another party',
      [['Ada Finch', { party: 'A' }], ...board.slice(1)],
      [['Ada Finch', { party: 'V' }], ...board.slice(1)],
      2,
      2,
    ],
    [
      'where a few surnames of many agree',
      [...surnames, 'Ames', 'Birch'],
      ['Finch', 'Plum', 'Reed', ...strangers],
      2,
      2,
    ],
  ])('%s', async (_, first, second, from, people) => {
    const file = await catalogueOf(...months(0, 6, first), ...committee(from, second));
    expect(listed(file, { q: 'finch' })).toHaveLength(2);
    expect(listed(file, { q: 'finch', per: 'person' })).toHaveLength(people);
  });

  it('is one official if the title is the same', async () => {
    const file = await catalogueOf(...months(0, 6, [...board, clerk]), ...committee(2, [...others, clerk]));
    expect(listed(file, { q: 'brook', per: 'person' })).toMatchObject([{ meetingCount: 9, attendancePercent: null }]);
  });
});

it('gives a person the fullest name, and the meetings and terms of all bodies', async () => {
  const away: Listed[] = [['Ada Finch', { status: 'excused' }], ...board.slice(1)];
  const file = await catalogueOf(...months(0, 6, surnames), ...committee(4, away));
  const id = 'elm-rowing-club/board/finch';
  expect(listed(file, { q: 'ada', per: 'person' })).toMatchObject([
    {
      id,
      name: 'Ada Finch',
      meetingCount: 9,
      attendancePercent: 66.7,
      lastDate: '2020-07-10',
      bodies: [{ body: 'Board' }, { body: 'House Committee' }],
    },
  ]);
  expect(reading(file, (db) => personById(db, id))).toMatchObject({
    name: 'Finch',
    fullName: 'Ada Finch',
    timeline: [
      { body: 'Board', terms: [{ firstDate: '2020-01-10', lastDate: '2020-06-10' }] },
      { body: 'House Committee', terms: [{ firstDate: '2020-05-10', lastDate: '2020-07-10' }] },
    ],
  });
});

it('parts the people again when the meeting that joined them is removed, as a rebuild does', async () => {
  const said = (name: string, body: string, date: string, names: string[]) => ({
    name,
    body,
    date,
    attendance: names.map((each, at) => person(at + 1, each)),
  });
  const { store, file, remove } = await archiveOf(
    said('a', 'Byrådet', '2024-03-04', board),
    said('b', 'Teknisk Udvalg', '2024-03-20', board.slice(0, 3)),
    said('c', 'Teknisk Udvalg', '2024-04-20', ['Ada Finch', ...others]),
  );
  expect(listed(file, { q: 'finch', per: 'person' })).toHaveLength(1);
  await remove('b');
  await updated(store, file);
  expect(listed(file, { q: 'finch', per: 'person' })).toHaveLength(2);
  await updated(store, `${file}.new`, { rebuild: true });
  expect(dumped(file)).toEqual(dumped(`${file}.new`));
});
