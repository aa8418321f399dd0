import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { listPeople, peopleQuery } from '#catalogue/browse/people.ts';
import { checkUpOf } from '#catalogue/check-up/check-up.ts';
import { doubtText } from '#catalogue/check-up/wording.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, dumped, reading, testFolder, updated } from './archive.ts';
import { board, type Listed, lines, meeting, months } from './club.ts';
import { ballot, decision, item, keep, on, section, storeOf, vote } from './invented.ts';

const chairedBy = (chair: string) => board.map((name): Listed => (name === chair ? [name, { role: 'chair' }] : name));

function electing(names: string | string[], office = 'Chairman', position = 5) {
  const elected = [names].flat().map((name) => ({ name, office, evidence: on(3) }));
  const decisions = [decision(position, 'Elected.', { outcome: 'elected', elected })];
  return { items: [item(position, 'Election', { decisions })] };
}

const holders = async (key: string, ...records: MinutesRecord[]) =>
  lines(
    await catalogueOf(...records),
    `SELECT name, first_date FROM offices WHERE office_key = '${key}' AND body_name = 'Board' ORDER BY 2, 1`,
  );

it('gives one row for a term of office, despite stand-ins, re-elections and the chairs of committees', async () => {
  const [ada, boris] = [chairedBy('Ada Finch'), chairedBy('Boris Plum')];
  const file = await catalogueOf(
    meeting(0, ada, electing('Finch')),
    meeting(1, boris),
    meeting(2, ada, electing('Cora Reed')),
    meeting(3, ada, electing('Ada Finch')),
    ...months(4, 2, ada),
    meeting(6, ada, electing('Plum')),
    ...months(7, 2, boris),
  );
  expect(
    lines(file, 'SELECT name, office_key, first_date, last_date, succeeded_on FROM offices ORDER BY 2, 3'),
  ).toEqual([
    'Ada Finch | chair | 2020-01-10 | 2020-07-10 | 2020-07-10',
    'Boris Plum | chair | 2020-07-10 | 2020-09-10 | null',
    'Cora Reed | other-chair | 2020-03-10 | 2020-03-10 | null',
  ]);
});

const chairDoubts = async (...records: MinutesRecord[]) =>
  reading(await catalogueOf(...records), (db) => checkUpOf(db, new Set())).doubts.filter(
    ({ kind }) => kind === 'unknown-chair',
  );

it.each([2, 3, 5])('shows no chair if %i members take turns', async (count) => {
  const records = Array.from({ length: 10 }, (_, month) => meeting(month, chairedBy(board[month % count] ?? '')));
  expect(await holders('chair', ...records)).toEqual([]);
  expect(await chairDoubts(...records)).toHaveLength(1);
});

it("does not take a committee's chair for the board's, whose surname fits two members", async () => {
  const listed: Listed[] = [['Finch', { role: 'chair' }], ...board.slice(1)];
  const couple = [-2, -1, 3].map((month) => meeting(month, ['Tom Finch', ...board]));
  expect(await holders('chair', ...couple, meeting(0, listed, electing('Cora Reed')), meeting(1, listed))).toEqual([]);
});

it('takes neither a letter nor a body for an office', async () => {
  const titles = ['D', 'Council', 'the Board', 'Harbour Master'];
  const listed = board.map((name, at): Listed => [name, { title: titles[at] ?? null }]);
  const file = await catalogueOf(...months(0, 3, listed, electing('Eve Marsh', 'Council')));
  expect(lines(file, "SELECT office FROM offices WHERE office_key <> 'unknown' OR office NOT NULL")).toEqual([
    'Harbour Master',
  ]);
});

describe('a mayor', () => {
  const mayor: Listed = ['Finn Oakes', { role: 'chair', title: 'Mayor' }];
  const president: Listed = ['Gwen Lowe', { role: 'chair', title: 'President' }];

  const both = [mayor, president, ...board];
  const opened = (text: string) => ({ items: [item(1, 'Opening', { sections: [section(text)] })] });
  const byMayor = opened('Mayor Oakes called the meeting to order.');
  const byPresident = opened('The meeting was called to order at 7:00 p.m. by Council President Lowe.');

  it('chairs a council, unless its president presides', async () => {
    expect(await holders('chair', ...months(0, 4, [mayor, ...board]))).toEqual(['Finn Oakes | 2020-01-10']);
    const records = months(0, 4, both, byPresident);
    expect(await holders('chair', ...records)).toEqual(['Gwen Lowe | 2020-01-10']);
    expect(await holders('mayor', ...records)).toEqual(['Finn Oakes | 2020-01-10']);
  });

  it.each([
    'Mayor Oakes called the regular meeting of the City Council to order.',
    'The oath was read by Lowe. The Mayor presided.',
    'The council met with Finn Oakes, Mayor, presiding, and Lowe present.',
    'Invocation by Lowe\nPresiding: Mayor Oakes',
  ])('is the chair after %j, although the president stands in', async (text) => {
    const records = [...months(0, 2, both, opened(text)), ...months(2, 3, both.slice(1), byPresident)];
    expect(await holders('chair', ...records)).toEqual(['Finn Oakes | 2020-01-10']);
  });

  it('is not the chair of a joint board of mayors', async () => {
    const mayors = board.map((name): Listed => [name, { title: 'Maire' }]);
    const records = months(0, 4, [['Gwen Lowe', { role: 'chair', title: 'Présidente' }], ...mayors], {
      language: 'fr',
    });
    expect(await holders('chair', ...records)).toEqual(['Gwen Lowe | 2020-01-10']);
  });

  it('stays the chair if the minutes name only those who stand in, or elect a president', async () => {
    const listed = [mayor, ...board];
    const late = months(6, 3, listed, opened('Ada Finch called the meeting to order.'));
    expect(await holders('chair', ...months(0, 6, listed), ...late)).toEqual(['Finn Oakes | 2020-01-10']);
    const election = meeting(3, board, electing('Ada Finch', 'Council President'));
    expect(await holders('chair', ...months(0, 3, listed, byMayor), election)).toEqual(['Finn Oakes | 2020-01-10']);
  });

  it('is not the chair if a member without a title presides', async () => {
    const records = months(0, 4, [mayor, ...board], opened('Ada Finch called the meeting to order.'));
    expect(await holders('chair', ...records)).toEqual(['Ada Finch | 2020-01-10']);
  });

  it('who presides later is the chair from the first use of the title', async () => {
    const listed = ['Finn Oakes', ...board];
    const early = [
      meeting(0, listed, opened('We thanked former Mayor Oakes.')),
      meeting(1, listed, opened('Mayor Oakes read a letter.')),
    ];
    expect(await holders('chair', ...early)).toEqual([]);
    expect(await holders('chair', ...early, meeting(2, listed, byMayor))).toEqual(['Finn Oakes | 2020-02-10']);
  });

  it.each([
    ['only titles', months(0, 4, both)],
    ['split evidence', [0, 1, 2, 3].map((month) => meeting(month, both, month % 2 ? byMayor : byPresident))],
  ])('and a president with %s are asked about, until a role is corrected', async (_, records) => {
    expect(await holders('chair', ...records)).toEqual([]);
    expect(await chairDoubts(...records)).toMatchObject([{ names: ['Finn Oakes', 'Gwen Lowe'] }]);
    const corrected = meeting(4, both.with(1, ['Gwen Lowe', { title: 'President', role: 'member', typed: ['role'] }]));
    expect(await holders('chair', ...records, corrected)).toEqual(['Finn Oakes | 2020-01-10']);
    expect(await chairDoubts(...records, corrected)).toEqual([]);
  });

  it('who votes with the council chairs it', async () => {
    const items = [item(1, 'Oars', { votes: [vote(1, [ballot('Oakes', 'p1', 'yes')])] })];
    const records = months(0, 4, [mayor, president, ...board], { items });
    expect(await holders('chair', ...records)).toEqual(['Finn Oakes | 2020-01-10']);
  });
});

describe('a term starts at the election', () => {
  const general = { body: 'General Assembly', name: 'general' };

  it('by a general meeting, also if that is imported last', async () => {
    const series = [...months(1, 11, board), ...months(12, 3, chairedBy('Cora Reed'))];
    const election = meeting(0, [], { ...general, ...electing('Cora Reed', 'Chair of the Board') });
    expect(await holders('chair', election, ...series)).toEqual(['Cora Reed | 2020-01-10']);
    const [store, file] = [await storeOf(...series), path.join(testFolder(), 'catalogue.sqlite')];
    await updated(store, file);
    await keep(store, election);
    await updated(store, file);
    expect(dumped(file)).toEqual(dumped(await catalogueOf(election, ...series)));
  });

  it('but not at that of someone who only conducts the general meeting', async () => {
    const election = meeting(0, chairedBy('Cora Reed'), { ...general, ...electing('Cora Reed', 'Chair', 1) });
    expect(await holders('chair', election, ...months(1, 3, board))).toEqual([]);
  });

  it('if the office is printed with its year', async () => {
    const records = [
      meeting(0, board, electing('Ada Finch', 'Chairman for 2020/21')),
      meeting(12, chairedBy('Ada Finch')),
    ];
    expect(await holders('chair', ...records)).toEqual(['Ada Finch | 2020-01-10']);
  });

  it('of several, if the meeting of the next year confirms it', async () => {
    const records = [meeting(0, board, electing(['Ada Finch', 'Eve Marsh'])), meeting(12, chairedBy('Ada Finch'))];
    expect(await holders('chair', ...records)).toEqual(['Ada Finch | 2020-01-10']);
  });
});

it('does not list someone who once takes the minutes for the secretary', async () => {
  const writing = (name: string): Listed[] =>
    board.map((each) => (each === name ? [name, { role: 'secretary' }] : each));
  const records = [...months(0, 3, writing('Dan Quill')), meeting(3, writing('Eve Marsh'))];
  expect(await holders('secretary', ...records)).toEqual(['Dan Quill | 2020-01-10']);
});

it('asks about an election that the later lists contradict', async () => {
  const ada = chairedBy('Ada Finch');
  const file = await catalogueOf(meeting(0, ada, electing('Cora Reed')), ...months(1, 3, ada));
  const { doubts } = reading(file, (db) => checkUpOf(db, new Set()));
  expect(doubts.map((doubt) => doubtText(doubt, doubt.dates))).toEqual([
    expect.stringMatching(/^“Cora Reed” is elected Chairman in “Board” on 2020-01-10, but .* “Ada Finch”/),
  ]);
  const dismissed = new Set(doubts.map(({ id }) => id));
  expect(reading(file, (db) => checkUpOf(db, dismissed)).doubts).toEqual([]);
});

it('sorts people by office, term and attendance across pages', async () => {
  const away = chairedBy('Eve Marsh').with(1, ['Boris Plum', { status: 'excused' }]);
  const file = await catalogueOf(
    ...months(0, 2, chairedBy('Eve Marsh')),
    meeting(2, away),
    meeting(3, chairedBy('Eve Marsh'), electing('Cora Reed', 'Treasurer')),
  );
  const first = (query: object) =>
    reading(file, (db) => listPeople(db, peopleQuery.parse({ limit: 1, ...query }))).people[0];
  expect(first({ sort: 'office' })).toMatchObject({ name: 'Eve Marsh', office: { role: 'chair' } });
  expect(first({ sort: 'office', cursor: 1 })?.name).toBe('Cora Reed');
  expect(first({ sort: 'term', order: 'descending' })?.office).toMatchObject({ firstDate: '2020-04-10' });
  expect(first({ sort: 'attendance' })).toMatchObject({ name: 'Boris Plum', attendancePercent: 75 });
});

it.each([
  ['Ann Lindqvist', ['Ann Lind', 'Ann Lind Holm']],
  ['Ann Lind Holm', ['Ann Lind', 'Ann Lindqvist']],
  ['Cllr Ann Lindqvist, as a neighbour', ['Ann Lind', 'Ann Lind Holm']],
])('leaves only %s out of the vote of her party', async (recused, voters) => {
  const listed = ['Ann Lind', 'Ann Lind Holm', 'Ann Lindqvist'].map((name): Listed => [name, { party: 'Labour' }]);
  const ballots = [{ ...ballot('Labour', null, 'yes'), party: 'Labour' }];
  const items = [item(1, 'Oars', { recusals: [recused], votes: [vote(1, ballots)] })];
  const file = await catalogueOf(meeting(0, listed, { items }));
  expect(lines(file, 'SELECT name FROM voting_record ORDER BY 1')).toEqual(voters);
});
