// A body is known by its members and its run of dates, where the minutes print no name that can be used.
import { expect, it } from 'vitest';
import { lines } from './club.ts';
import { archiveOf } from './edited-archive.ts';
import { person, type Said } from './invented.ts';

const givenNames = 'Ada Boris Cora Dan Eve Finn Gwen Hugo Ivy Jon Kit Lena Max Nora Otto Pia Rex Sue Tom Una'.split(
  ' ',
);
const surnames = 'Finch Plum Reed Quill Marsh Oakes Lowe Stern Brook Vale'.split(' ');
const member = (at: number): string => `${givenNames[at % 20]} ${surnames[(at + 3 * Math.floor(at / 20)) % 10]}`;

/** Monthly meetings of `size` members, of whom two are replaced each time. */
function run(from: number, count: number, more: Partial<Said> = {}, { size = 6, day = 10, first = 0 } = {}): Said[] {
  return Array.from({ length: count }, (_, at) => ({
    name: `${day}${first}-${from + at}`,
    language: 'en',
    organization: 'Elm Rowing Club',
    body: 'Board',
    date: new Date(Date.UTC(2020, from + at, day)).toISOString().slice(0, 10),
    attendance: Array.from({ length: size }, (_, k) => person(k + 1, member(first + 2 * (from + at) + k))),
    ...more,
  }));
}

const withOutsiders = (meeting: Said): Said => ({
  ...meeting,
  attendance: [...(meeting.attendance ?? []).slice(0, 4), person(5, 'Vera Stone'), person(6, 'Will Crane')],
});

const committee = run(0, 4, { body: 'Finance Committee' }, { size: 3, day: 20, first: 100 });

/** Also checks that a rebuild gives the same. */
async function filing(archive: Awaited<ReturnType<typeof archiveOf>>): Promise<string[]> {
  await archive.list('body');
  return lines(
    archive.file,
    'SELECT b.organization, b.name, count(*) FROM meetings m LEFT JOIN bodies b ON b.id = m.body_id GROUP BY b.id ORDER BY 2, 1',
  );
}
const withBoardOf = (count: number) => [
  `Elm Rowing Club | Board | ${count}`,
  'Elm Rowing Club | Finance Committee | 4',
];

it.each([null, 'MONTH YEAR', 'FINAL AGENDA', '[Insert name]', 'Endelig dagsorden', 'Ordre du jour'])(
  'files meetings that print %s under the body whose run they continue',
  async (body) => {
    const archive = await archiveOf(...run(0, 6), ...committee);
    for (const meeting of run(6, 4, { body })) await archive.put(meeting);
    expect(await filing(archive)).toEqual(withBoardOf(10));
  },
);

it.each([
  ['meet between its meetings', run(0, 6, { body: null }, { day: 25 }).map(withOutsiders)],
  ['have other members', run(6, 4, { body: null }, { first: 50 })],
  ['are a small part of it', run(6, 4, { body: null }, { size: 3 })],
])('keeps meetings without a name out of a body if they %s', async (_, others) => {
  expect(await filing(await archiveOf(...run(0, 6), ...committee, ...others))).toEqual(
    expect.arrayContaining(withBoardOf(6)),
  );
});

it('files a meeting whose name is cut short with the files that are named alike', async () => {
  const cut = run(4, 1, { body: 'Committee', attendance: [] }, { day: 20 });
  const named = [...committee, ...cut].map((meeting) => ({ ...meeting, name: `finance ${meeting.date}` }));
  expect(await filing(await archiveOf(...run(0, 6), ...named))).toContain('Elm Rowing Club | Finance Committee | 5');
});

it('keeps apart a meeting whose name says more, although the files are named alike', async () => {
  const library = run(4, 1, { body: 'Library Board', attendance: [] }, { day: 20 });
  const named = [...run(0, 6), ...library].map((meeting) => ({ ...meeting, name: `resolutions ${meeting.date}` }));
  expect(await filing(await archiveOf(...named))).toEqual([
    'Elm Rowing Club | Board | 6',
    'Elm Rowing Club | Library Board | 1',
  ]);
});

it('takes neither a title nor an attendee for the organization', async () => {
  const titled = run(3, 7, { organization: 'FINAL AGENDA' });
  const signed = run(10, 3, { organization: member(24) });
  expect(await filing(await archiveOf(...run(0, 3), ...titled, ...signed, ...committee))).toEqual(withBoardOf(13));
});

it.each(['ERC', 'ERCFYP'])('joins an organization to %s, although no member stays for long', async (organization) => {
  const archive = await archiveOf(...run(0, 20), ...run(20, 15, { organization }), ...committee);
  expect(await filing(archive)).toEqual(withBoardOf(35));
});

it('keeps the name that a user gave to a series, when later minutes link it to another body', async () => {
  const alike = run(6, 4, { body: null, attendance: run(6, 1)[0]?.attendance ?? [] });
  const archive = await archiveOf(...run(0, 3), ...committee, ...alike);
  await archive.edit({ subject: 'body', action: 'rename', targets: ['Unnamed body'], name: 'Trustees' });
  for (const meeting of run(3, 3)) await archive.put(meeting);
  expect(await filing(archive)).toEqual([...withBoardOf(6), 'Elm Rowing Club | Trustees | 4']);
});

it.each([
  [['Finance Committee', 'Finance Comittee'], 'finance-committee'],
  [['Finance Committe', 'Finance Committee'], 'finance-committee'],
  [['Finace Committee', 'Finance Committee'], 'finance-committee'],
  [['Finance Committee', 'Finace Committee', 'Finance Committee'], 'finance-committee'],
  [['Parish Concil', 'Parish Council', 'PARISH COUNCIL'], 'parish-council'],
])('does not name a body after the slip among %j', async (spellings, name) => {
  const { file } = await archiveOf(...spellings.flatMap((body, at) => run(0, 1, { body }, { day: 1 + 9 * at })));
  const [only, ...others] = lines(file, "SELECT id, replace(lower(name), ' ', '-') FROM bodies");
  expect([only, others]).toEqual([`elm-rowing-club/${name} | ${name}`, []]);
});

it.each([
  ['Hester Quennell', 'other', 'null', 'null'],
  ['Hester Quennell', 'agenda', 'null', 'Hester Quennell'],
  ['Elm Rowing Club', 'other', 'Elm Rowing Club', 'Elm Rowing Club'],
] as const)(
  'with %s on a paper of the kind %s, gives bare minutes to %s',
  async (organization, documentKind, name, own) => {
    const papers = run(0, 1, { organization, more: { documentKind } }, { day: 9 });
    const { file } = await archiveOf(...run(0, 2, { organization: null, attendance: [] }), ...papers);
    expect([...new Set(lines(file, 'SELECT organization FROM bodies'))]).toEqual([name]);
    expect(lines(file, "SELECT organization FROM meetings WHERE date = '2020-01-09'")).toEqual([own]);
  },
);
