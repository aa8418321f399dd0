// A folder starts as one organization, a body is a series with its members, and names are shown as people write them.
import { describe, expect, it } from 'vitest';
import { checkUpOf } from '#catalogue/check-up/check-up.ts';
import { editForDelivery } from '#catalogue/links/edits/organization-requests.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, reading } from './archive.ts';
import { board, lines, meeting, months, strangers } from './club.ts';
import { filed, readers, rowers } from './folders.ts';
import { item, type Said, section } from './invented.ts';

const filing = async (columns: string, records: MinutesRecord[]) =>
  lines(
    await catalogueOf(...records),
    `SELECT ${columns}, count(*) FROM meetings m LEFT JOIN bodies b ON b.id = m.body_id GROUP BY b.id ORDER BY count(*) DESC, 1`,
  );
const bodiesOf = (...records: MinutesRecord[]) => filing('b.name', records);
const organizationsOf = (...records: MinutesRecord[]) => filing('b.organization', records);
const inMonths = (list: number[], body: string | null, listed = board, more: Partial<Said> = {}) =>
  list.map((month) => meeting(month, listed, { body, ...more }));
const between = (month: number, body: string | null) =>
  meeting(month, board, { name: `extra ${month}`, body, date: `2020-0${month + 1}-20` });
const doubtsOf = async (...records: MinutesRecord[]) =>
  reading(await catalogueOf(...records), (db) => checkUpOf(db, new Set(), true)).doubts;

describe('an organization', () => {
  const lists = [board, strangers, readers, rowers];
  const everyThirdYear = (...names: (string | null)[]) =>
    names.map((organization, at) => meeting(36 * at, lists[at] ?? [], { organization }));

  it('is one through the variants of its name, although all members change', async () => {
    const name = 'Heron Quay Phase 2 Owners Association';
    const variants = ['Heron Quay Phase II Owners Association', 'Heron Quay II Owners Assn'];
    expect(await organizationsOf(...everyThirdYear(name, ...variants, name))).toEqual([`${name} | 4`]);
  });

  it.each([
    ['Heron Quay Phase 2 Owners Association', 'Heron Quay Phase III Owners Association'],
    ['Cedar Creek Water District', 'Willow Creek Water District'],
    ['City of Oak Park', 'City of Oak Hill'],
  ])('%s is not %s, even years later', async (one, other) => {
    expect(await organizationsOf(...everyThirdYear(one, other))).toHaveLength(2);
  });

  it('is one without a name, unless other members meet in the same years', async () => {
    const unnamed = { organization: null };
    const early = [meeting(0, [], unnamed), meeting(1, board, unnamed)];
    expect(await organizationsOf(...early, meeting(100, strangers, unnamed))).toEqual(['null | 3']);
    expect(await organizationsOf(meeting(1, board, unnamed), meeting(2, strangers, unnamed))).toHaveLength(2);
  });

  it('takes in no series from the folder of another, only because the files are dated alike', async () => {
    const named = (records: MinutesRecord[]) =>
      records.map((one) => ({ ...one, file: { ...one.file, name: `${one.meeting.date}-minutes.pdf` } }));
    const records = [
      ...named(filed('elm', 'Board', 0, 4, board, { organization: 'Elm Rowing Club' })),
      ...filed('oak', 'Council', 0, 4, readers, { organization: 'Town of Oak' }),
      ...named(filed('ash', null, 120, 4, rowers)),
    ];
    expect(await organizationsOf(...records)).toEqual(['null | 4', 'Elm Rowing Club | 4', 'Town of Oak | 4']);
  });

  it.each([
    [36, 2],
    [1, 1],
  ])('that is given for a delivery names a variant with other members %i months later: %i', async (month, count) => {
    const organization = 'San Elmo Unified School District';
    const other = meeting(month, strangers, { organization: 'San Alma Unified School District', name: 'other' });
    const edit = reading(await catalogueOf(meeting(0, board, { organization }), other), (db) =>
      editForDelivery(db, [], { organization }),
    );
    expect(edit?.targets[0]?.documents).toHaveLength(count);
  });
});

describe('two names in turns', () => {
  const inTurns = (one: string, other: string, listed = board) => [
    ...inMonths([0, 2, 4, 6], one),
    ...inMonths([1, 3, 5], other, listed),
  ];

  it.each([
    ['Planning Committee', 'Planning Meeting'],
    ['Planning Committee', 'Elm Planning Committee'],
    ['Annual General Meeting', 'AGM'],
  ])('are one body: %s and %s', async (one, other) => {
    expect(await bodiesOf(...inTurns(one, other))).toEqual([`${one} | 7`]);
  });

  it('are one body if one adds the place where it meets', async () => {
    const records = inTurns('Planning Committee', 'Planning Committee Corn Hall').map((record) => ({
      ...record,
      meeting: { ...record.meeting, location: 'Corn Hall' },
    }));
    expect(await bodiesOf(...records)).toEqual(['Planning Committee | 7']);
  });

  it.each([
    ['Planning Committee', 'Planning Meeting', strangers],
    ['Planning Committee', 'Finance Committee', board],
    ['Council', 'Council Committee', board],
    ['Parish Council', 'Parish Meeting', board],
    ['Board', 'General Meeting', board],
  ])('stay apart: %s and %s', async (one, other, listed) => {
    expect(await bodiesOf(...inTurns(one, other, listed))).toHaveLength(2);
  });

  it.each([
    ['Elm Water and Sewer District', 'Water Committee', 'Sewer Committee', null, null],
    ['Village of Oak Park', 'Village Commission', 'Park Commission', null, null],
    ['Town of Elm', 'Committee on Libraries', 'Committee on Parks', 'Libraries, Elm', 'Parks, Elm'],
    ['Town of Elm', 'Town Board', 'Board of Health', 'Town Hall', 'Health Center'],
  ])('of the %s stay apart with the same members: %s and %s', async (organization, one, other, here, there) => {
    const records = inTurns(one, other).map((record) => ({
      ...record,
      meeting: { ...record.meeting, organization, location: record.meeting.body === one ? here : there },
    }));
    expect(await bodiesOf(...records)).toEqual([`${one} | 4`, `${other} | 3`]);
  });

  it('are one board if one continues the run of the other, and two if they meet between each other', async () => {
    const plain = inMonths([0, 1, 2, 6, 7], 'Board');
    expect(await bodiesOf(...plain, ...inMonths([3, 4, 5], 'Executive Board'))).toEqual(['Board | 8']);
    expect(await bodiesOf(...plain, ...[0, 1, 6].map((month) => between(month, 'Executive Board')))).toHaveLength(2);
  });

  it('are asked about once if only their nouns differ', async () => {
    const doubts = await doubtsOf(...inTurns('Housing Board', 'Housing Authority'));
    expect(doubts.map(({ kind, names }) => [kind, ...names])).toEqual([
      ['duplicate-body', 'Housing Board', 'Housing Authority'],
    ]);
  });
});

describe('one meeting with an odd name', () => {
  const series = inMonths([0, 1, 2, 4, 5], 'Board');

  it('joins the series whose gap it fills', async () => {
    expect(await bodiesOf(...series, meeting(3, board, { body: 'Budget Meeting', name: 'budget' }))).toEqual([
      'Board | 6',
    ]);
  });

  it.each([
    ['lies between two meetings', between(1, 'Budget Meeting')],
    ['has other members', meeting(3, strangers, { body: 'Budget Meeting', name: 'budget' })],
    ['is of all members', meeting(3, board, { body: 'Annual Meeting', name: 'annual' })],
    ['names a committee', meeting(3, board, { body: 'Finance Committee', name: 'finance' })],
  ])('stays apart if it %s', async (_, odd) => {
    expect(await bodiesOf(...series, odd)).toContain('Board | 5');
  });

  it.each([
    ['minutes', 'Council', ['Council | 3', 'Planning Committee | 1']],
    ['Elm Parish Council minutes', 'Parish Council', ['Parish Council | 3', 'Planning Committee | 1']],
    ['LibraryBoard', 'Library Board', ['Library Board | 4']],
  ])('joins the body of its folder only if the folder names it: %s', async (folder, body, expected) => {
    const own = { organization: 'Elm Parish Council' };
    const bodies = await bodiesOf(
      ...filed(folder, body, 0, 3, readers, own),
      ...filed(folder, 'Planning Committee', 1, 1, readers, own),
      ...filed('parks', 'Parks Board', 0, 3, rowers, own),
    );
    expect(bodies.filter((each) => !each.startsWith('Parks'))).toEqual(expected);
  });

  it('joins if it only has the initials of the organization', async () => {
    const long = months(0, 24, board);
    expect(await bodiesOf(...long, between(1, 'ERC Meeting'))).toEqual(['Board | 25']);
  });

  it('is asked about if it clearly names another board', async () => {
    const odd = meeting(3, board, { body: 'Board of Equalization', name: 'taxes' });
    const doubts = await doubtsOf(...inMonths([0, 1, 2, 4, 5], 'Board of Commissioners'), odd);
    expect(doubts.map(({ kind }) => kind)).toEqual(['duplicate-body']);
  });
});

describe('minutes that name no body', () => {
  const unnamed = inMonths([0, 1, 2, 3, 4, 6, 7], null);

  it.each(['Annual Meeting', 'AGM'])('are not those of the yearly %s', async (name) => {
    expect(await bodiesOf(...unnamed, ...inMonths([5, 17], name))).toEqual(['Unnamed body | 7', `${name} | 2`]);
  });

  it('are not those of a committee that meets between them', async () => {
    const committee = [1, 2, 3].map((month) => between(month, 'Finance Committee'));
    expect(await bodiesOf(...unnamed, ...committee)).toEqual(['Unnamed body | 7', 'Finance Committee | 3']);
  });

  it.each([
    ['Budget Workshop', 'Unnamed body | 9'],
    ['Board', 'Board | 9'],
  ])('are one series with two that print %s', async (name, body) => {
    expect(await bodiesOf(...unnamed, ...inMonths([5, 8], name))).toEqual([body]);
  });

  it('take the name that their files show', async () => {
    const records = [...unnamed, ...inMonths([5, 8], 'Finance Committee')].map((record) => ({
      ...record,
      file: { ...record.file, name: `finance ${record.meeting.date}.pdf` },
    }));
    expect(await bodiesOf(...records)).toEqual(['Finance Committee | 9']);
  });

  it('do not take the name of the place where they meet', async () => {
    const held = unnamed.map((record) => ({ ...record, meeting: { ...record.meeting, location: 'Corn Hall, Elm' } }));
    expect(await bodiesOf(...held.slice(0, 2), ...inMonths([2, 3, 4], 'Corn Hall'))).toEqual(['Unnamed body | 5']);
  });
});

it.each([
  ['en', 'THE SOULDERN PARISH COUNCIL', '', 'Souldern Parish Council'],
  ['en', 'ELM PARK HOA', '', 'Elm Park HOA'],
  ['en', "CITY OF ST. MARY'S BAY", '', "City of St. Mary's Bay"],
  ['en', 'MCLEAN NASA ROWING CLUB', 'Mr McLean wrote to NASA about it.', 'McLean NASA Rowing Club'],
  ['en', 'SRCF', '', 'SRCF'],
  ['fr', 'CLUB NAUTIQUE DE VALBOIS', 'Le Club nautique de Valbois vote.', 'Club nautique de Valbois'],
  ['da', 'GRUNDEJERFORENINGEN ÅKANDEN', '', 'Grundejerforeningen Åkanden'],
])('in %s writes %s as people do, and keeps its id', async (language, organization, text, name) => {
  const items = [item(1, 'Weir', { sections: [section(text)] })];
  const file = await catalogueOf(...months(0, 3, board, { language, organization, items }));
  expect(
    lines(
      file,
      'SELECT DISTINCT b.organization, m.organization AS printed FROM meetings m JOIN bodies b ON b.id = body_id',
    ),
  ).toEqual([`${name} | ${organization}`]);
  if (organization.startsWith('THE'))
    expect(lines(file, 'SELECT id FROM bodies')).toEqual(['the-souldern-parish-council/board']);
});

describe('a nickname', () => {
  const others = board.slice(0, 4);
  const merges = async (...records: MinutesRecord[]) =>
    (await doubtsOf(...records)).flatMap(({ kind, names }) => (kind === 'duplicate-person' ? names.toSorted() : []));
  const attending = (list: number[], ...names: string[]) => inMonths(list, 'Board', [...others, ...names]);

  it('is offered for a merge with its full name', async () => {
    expect(await merges(...attending([0, 1, 2], 'Thomas Wren'), ...attending([3, 4], 'Tom Wren'))).toEqual([
      'Thomas Wren',
      'Tom Wren',
    ]);
  });

  it('is not if both attend a meeting, or under another initial', async () => {
    expect(await merges(...attending([0, 1], 'Thomas Wren'), ...attending([2, 3], 'Tom Wren', 'Thomas Wren'))).toEqual(
      [],
    );
    expect(await merges(...attending([0, 1, 2], 'Robert Wren'), ...attending([3, 4], 'Sue Wren'))).toEqual([]);
  });
});
