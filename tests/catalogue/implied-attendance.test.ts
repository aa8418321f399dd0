import { describe, expect, it } from 'vitest';
import { listPeople, peopleQuery } from '#catalogue/browse/people.ts';
import { personById } from '#catalogue/browse/person.ts';
import { catalogueOf, reading } from './archive.ts';
import { board, lines, meeting, months } from './club.ts';
import { ballot, item, vote } from './invented.ts';

const voting = (...ballots: ReturnType<typeof ballot>[]) => ({
  items: [item(1, 'Roof', { votes: [vote(1, ballots)] })],
});
const ayes = voting(...board.map((name) => ballot(name, null, 'yes')));
const rate = (name: string) => `SELECT meetings, present, unknown FROM attendance_rate WHERE name = '${name}'`;

describe('a voter whom no list names', () => {
  it('has attended, in the rate, the list of people and on their page', async () => {
    const file = await catalogueOf(...months(0, 3, [], ayes));
    expect(lines(file, rate('Dan Quill'))).toEqual(['3 | 3 | 0']);
    const [dan] = reading(file, (db) => listPeople(db, peopleQuery.parse({ q: 'Quill' }))).people;
    expect(dan).toMatchObject({ meetingCount: 3, attendancePercent: 100 });
    const { meetings = [] } = reading(file, (db) => personById(db, dan?.id ?? '')) ?? {};
    expect(meetings.map(({ status }) => status)).toEqual(['present', 'present', 'present']);
  });

  it('has attended by abstaining, but not by being named as absent', async () => {
    const last = meeting(3, [], voting(ballot('Dan Quill', null, 'abstain'), ballot('Eve Marsh', null, 'absent')));
    const file = await catalogueOf(...months(0, 3, board), last);
    expect([lines(file, rate('Dan Quill')), lines(file, rate('Eve Marsh'))]).toEqual([['4 | 4 | 0'], ['3 | 3 | 1']]);
  });

  it('is the member whom other meetings list by surname, and is in office that day', async () => {
    const opened = months(0, 2, ['Finch'], voting(ballot('Ada Finch', 'p1', 'yes')));
    const file = await catalogueOf(...opened, meeting(2, [], voting(ballot('Ada Finch', null, 'yes'))));
    expect(lines(file, 'SELECT name, first_date, last_date FROM members')).toEqual([
      'Ada Finch | 2020-01-10 | 2020-03-10',
    ]);
  });
});

it('makes no member of a visitor who is read as a voter in one meeting', async () => {
  const hearing = meeting(6, [...board, 'Zoe Ulm'], voting(ballot('Zoe Ulm', `p${board.length + 1}`, 'yes')));
  const file = await catalogueOf(...months(0, 6, board), hearing, ...months(7, 6, board));
  expect(lines(file, 'SELECT name FROM members ORDER BY 1')).toEqual(board);
});

describe('a name made of two members', () => {
  const joined = ['Ada Finch', 'Boris Plum', 'Cora Reed Dan Quill', 'Eve Marsh'];

  it('is those two, each with their own ballot', async () => {
    const last = meeting(3, joined, voting(ballot('Cora Reed', 'p3', 'yes'), ballot('Dan Quill', 'p3', 'no')));
    const file = await catalogueOf(...months(0, 3, board), last);
    expect(lines(file, 'SELECT name, present FROM attendance_rate ORDER BY 1')).toEqual(
      board.map((name) => `${name} | 4`),
    );
    expect(lines(file, 'SELECT name, option FROM voting_record ORDER BY 1')).toEqual([
      'Cora Reed | yes',
      'Dan Quill | no',
    ]);
  });

  it('stays one visitor whose title is also read as a name', async () => {
    const guests = (...names: string[]) => [...board, ...names.map((name) => [name, { role: 'guest' }] as const)];
    const file = await catalogueOf(
      meeting(0, guests('Harbour Master', 'Zoe Ulm')),
      meeting(1, guests('Harbour Master Zoe Ulm')),
    );
    expect(lines(file, 'SELECT count(*) FROM implied_attendance')).toEqual(['0']);
  });

  it('stays one person whose name is also printed in parts, but never side by side', async () => {
    const names = ['Ana María García López', 'Ana María', 'García López'];
    const file = await catalogueOf(...names.map((name, month) => meeting(month, [...board, name])));
    expect(lines(file, 'SELECT count(*) FROM implied_attendance')).toEqual(['0']);
  });
});
