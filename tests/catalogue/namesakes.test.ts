// Two real people with one surname, and real people whose names look like something else.
import { describe, expect, it } from 'vitest';
import { listPeople, peopleQuery } from '#catalogue/browse/people.ts';
import { catalogueOf, reading } from './archive.ts';
import { board, type Listed, lines, meeting, months, strangers, surnames } from './club.ts';
import { readers } from './folders.ts';
import { ballot, item, vote } from './invented.ts';

const rest = surnames.filter((name) => name !== 'Quill');

describe('a regular who is listed by surname', () => {
  it.each<[string, Listed[], Listed[]]>([
    ['a substitute', [...rest, ['Zoe Quill', { role: 'substitute' }]], surnames],
    ['someone who is once listed beside them', [...rest, 'Zoe Quill'], [...surnames, 'Zoe Quill']],
  ])('is not %s', async (_, first, second) => {
    const lists = [...months(0, 6, surnames), meeting(6, first), meeting(7, second), ...months(8, 16, surnames)];
    const file = await catalogueOf(...lists);
    expect(lines(file, "SELECT names, member FROM people WHERE name LIKE '%Quill' ORDER BY name")).toEqual([
      '["Quill"] | 1',
      '["Zoe Quill"] | 0',
    ]);
  });

  const term = (from: number, named: number, name: Listed, short: Listed = 'Quill') => [
    ...months(from, named, [...rest, name]),
    ...months(from + named, 12 - named, [...rest, short]),
  ];
  const inParty = (party: string): Listed => ['Quill', { party }];

  it.each([
    ['each first name is printed once', term(0, 1, 'Dan Quill'), term(72, 1, 'Tom Quill'), 2],
    ["the son's first name is printed once", term(0, 3, 'Dan Quill'), term(72, 1, 'Tom Quill'), 2],
    ['the party differs', term(0, 0, '', inParty('A')), term(72, 0, '', inParty('V')), 2],
    ['the first name is the same', term(0, 1, 'Dan Quill'), term(72, 1, 'Dan Quill'), 1],
  ])('returns after five years, and %s', async (_, first, second, people) => {
    const file = await catalogueOf(...first, ...months(12, 4, rest), ...second);
    const linked = "FROM attendance a JOIN people p ON p.id = a.person WHERE a.name = 'Quill' AND NOT ambiguous";
    expect(lines(file, `SELECT DISTINCT person ${linked}`)).toHaveLength(people);
  });
});

it('joins the surname of two mayors in a committee to neither of them', async () => {
  const mayor = (name: string): Listed => [name, { title: 'Mayor' }];
  const file = await catalogueOf(
    ...months(0, 4, [mayor('Ada Finch'), ...strangers]),
    ...months(4, 4, [mayor('Tom Finch'), ...strangers]),
    ...[0, 2, 4, 6].map((month) =>
      meeting(month, [mayor('Finch'), ...readers], { name: `house-${month}`, body: 'House Committee' }),
    ),
  );
  const { people } = reading(file, (db) => listPeople(db, peopleQuery.parse({ q: 'finch', per: 'person' })));
  expect(people.map(({ name }) => name)).toEqual(['Ada Finch', 'Finch', 'Tom Finch']);
});

it.each([
  ['Parks', surnames],
  ['BOSCH', board],
])('takes %s for a member who votes, and not for a title or an abbreviation', async (name, others) => {
  const director: Listed = ['Ivy Brook', { role: 'staff', title: 'Parks Director' }];
  const items = [item(1, 'Oars', { votes: [vote(1, [ballot(name, 'p1', 'no')])] })];
  const file = await catalogueOf(
    ...months(0, 4, [...others, director]),
    ...months(4, 4, [name, ...others, director], { items }),
  );
  expect(lines(file, 'SELECT name FROM people WHERE member')).toContain(name);
});
