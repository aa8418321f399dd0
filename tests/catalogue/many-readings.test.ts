// In a long series every rare misreading occurs, and must not outweigh the usual reading.
import { describe, expect, it } from 'vitest';
import { checkUpOf } from '#catalogue/check-up/check-up.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, reading } from './archive.ts';
import { board, type Listed, lines, meeting, months, strangers, surnames } from './club.ts';
import { ballot, decision, item, on, vote } from './invented.ts';

const membersOf = async (...records: MinutesRecord[]) =>
  lines(await catalogueOf(...records), 'SELECT name FROM people WHERE member ORDER BY name');
const sorted = surnames.toSorted();
const rest = surnames.filter((name) => name !== 'Quill');
const votedBy = (...names: string[]) => ({
  items: [
    item(1, 'Oars', {
      votes: [
        vote(
          1,
          names.map((name) => ballot(name, null, 'no')),
        ),
      ],
    }),
  ],
});

describe('a frequent surname', () => {
  it.each([
    ['Quill, Reed', 'Plum Quill'],
    ['Quill Harbour', 'Late Quill'],
    ['Zoe Quill', 'Tom Quill'],
  ])('stays one member beside %s and %s', async (one, other) => {
    const without = (slip: string) => [...rest.filter((name) => !slip.includes(name)), slip];
    const file = await catalogueOf(
      ...months(0, 15, surnames),
      meeting(15, without(one)),
      meeting(16, without(other)),
      ...months(17, 15, surnames),
    );
    expect(lines(file, 'SELECT name FROM people WHERE member ORDER BY 1')).toEqual(sorted);
    expect(lines(file, "SELECT DISTINCT person FROM attendance WHERE name = 'Quill'")).toEqual([
      'elm-rowing-club/board/quill',
    ]);
  });

  it('is not the end of a double surname that runs into another', async () => {
    const listed = [...rest, 'Lowe Stern'];
    const slips = [9, 10].map((month) => meeting(month, ['Finch', 'Plum', 'Marsh', 'Reed Lowe Stern']));
    expect(await membersOf(...months(0, 9, listed), ...slips, ...months(11, 9, listed))).toEqual(listed.toSorted());
  });

  it('stays ambiguous between two people who both recur', async () => {
    const both = [...rest, 'Dan Quill', 'Zoe Quill'];
    const file = await catalogueOf(...months(0, 3, both), ...months(3, 30, [...rest, 'Quill']), meeting(33, both));
    expect(lines(file, "SELECT ambiguous FROM people WHERE name = 'Quill'")).toEqual(['1']);
  });

  it.each([
    [6, ['quill.1', 'quill.2']],
    [20, ['quill-2.1', 'quill.1']],
  ])('that returns after %i years has the terms %j', async (years, terms) => {
    const between = [6, 12, 18].map((month) => meeting(month, rest));
    const file = await catalogueOf(...months(0, 4, surnames), ...between, ...months(12 * years, 4, surnames));
    const found = lines(file, "SELECT id FROM roster WHERE id LIKE '%quill%' ORDER BY 1");
    expect(found).toEqual(terms.map((term) => `elm-rowing-club/board/${term}`));
  });

  it('has two terms if it is missing from thirty meetings in a year and a half', async () => {
    const twice = months(4, 16, rest).flatMap((record, at) => [
      record,
      meeting(4 + at, rest, { name: `late-${at}`, date: record.meeting.date?.replace(/10$/, '24') ?? null }),
    ]);
    const file = await catalogueOf(...months(0, 4, surnames), ...twice, ...months(20, 4, surnames));
    expect(lines(file, "SELECT meetings FROM members WHERE name = 'Quill'")).toEqual(['4', '4']);
  });

  it('is the same person at two more meetings three years later', async () => {
    const between = [6, 12, 18].map((month) => meeting(month, rest));
    const file = await catalogueOf(...months(0, 4, surnames), ...between, ...months(40, 2, surnames));
    expect(lines(file, "SELECT last_date, ambiguous FROM people WHERE name = 'Quill'")).toEqual(['2023-06-10 | 0']);
  });

  it.each([
    ['Qiull', ['Quill']],
    ['Quil', ['Quill']],
    ['Quilt', []],
    ['Reel', []],
  ])('gets the vote of %s: %j', async (name, voters) => {
    const visit = meeting(3, [...surnames, ['Quilt', { role: 'guest' }]]);
    const file = await catalogueOf(...months(0, 3, surnames), visit, meeting(4, surnames, votedBy(name)));
    expect(lines(file, "SELECT r.name FROM voting_record r WHERE r.name <> 'Quilt'")).toEqual(voters);
  });
});

describe('one meeting', () => {
  const newcomer: Listed = ['Vale', { confidence: 0.95 }];

  it('makes no member in the midst of a series, even with a vote', async () => {
    const once = meeting(4, surnames.toSpliced(2, 0, 'Vale'), votedBy('Vale'));
    expect(await membersOf(...months(0, 4, surnames), once, ...months(5, 4, surnames))).toEqual(sorted);
  });

  it('is not made three by three sittings on one day', async () => {
    const sittings = ['10:00', '14:00', '19:00'].map((startTime) => {
      const record = meeting(4, [...surnames, 'Seaview'], { name: startTime, items: [item(1, `At ${startTime}`)] });
      return { ...record, meeting: { ...record.meeting, startTime } };
    });
    expect(await membersOf(...months(0, 4, surnames), ...sittings, ...months(5, 4, surnames))).toEqual(sorted);
  });

  it('makes no member by votes in two sittings on one day', async () => {
    const sittings = ['10:00', '19:00'].map((startTime) => {
      const items = votedBy('Vale').items.map((each) => ({ ...each, title: `At ${startTime}` }));
      const record = meeting(4, surnames.toSpliced(2, 0, 'Vale'), { name: startTime, items });
      return { ...record, meeting: { ...record.meeting, startTime } };
    });
    expect(await membersOf(...months(0, 4, surnames), ...sittings, ...months(5, 4, surnames))).toEqual(sorted);
  });

  it.each([1, 2])('makes members in an archive of %i', async (count) => {
    expect(await membersOf(...months(0, count, surnames))).toEqual(sorted);
  });

  it.each([
    ['takes a vacant seat', meeting(6, [...rest, newcomer]), true],
    ['votes', meeting(6, [...surnames, newcomer], votedBy('Vale')), true],
    ['only follows the full list', meeting(6, [...surnames, newcomer]), false],
  ])('that is the last decides about someone who %s', async (_, last, isMember) => {
    expect((await membersOf(...months(0, 6, surnames), last)).includes('Vale')).toBe(isMember);
  });

  it('with a long list of candidates does not make them members', async () => {
    const candidates = [...strangers, ...board].flatMap((one) =>
      ['Ames', 'Birch', 'Cole', 'Dunn'].map((family) => `${one.split(' ')[0]} ${family}`),
    );
    const records = [...months(0, 3, surnames), meeting(3, [...surnames, ...candidates]), ...months(4, 3, surnames)];
    expect(await membersOf(...records)).toEqual(sorted);
  });
});

it('makes no members of those who only come to joint meetings', async () => {
  const joint = [3, 4, 5].map((month) => {
    const record = meeting(month, [...board, ...strangers], votedBy(...strangers));
    return { ...record, meeting: { ...record.meeting, classification: 'joint' as const } };
  });
  const file = await catalogueOf(...months(0, 3, board), ...joint, ...months(6, 3, board));
  expect(lines(file, 'SELECT name, meetings FROM members ORDER BY 1')).toEqual(board.map((name) => `${name} | 9`));
});

it('makes a member of someone who votes at a few meetings of many', async () => {
  const records = Array.from({ length: 24 }, (_, at) =>
    at % 11 === 1 ? meeting(at, [...surnames, 'Vale'], votedBy('Vale')) : meeting(at, surnames),
  );
  expect(await membersOf(...records, meeting(24, surnames))).toEqual([...sorted, 'Vale']);
});

describe('the chair', () => {
  const led: Listed[] = [['Finch', { role: 'chair', title: 'Mayor' }], ...surnames.slice(1)];
  const officesOf = (file: string) => lines(file, 'SELECT name, office_key FROM offices ORDER BY first_date');

  it.each([
    ['Mayor Finch nominated Jon Vale.', []],
    ['Mayor Finch nominated Jon Vale as Mayor.', ['Jon Vale | other-chair']],
  ])('has rivals after "%s": %j', async (text, rivals) => {
    const elected = [{ name: 'Jon Vale', office: 'Mayor', evidence: on(3) }];
    const items = [item(1, 'Seats', { decisions: [decision(1, text, { outcome: 'elected', elected })] })];
    const file = await catalogueOf(...months(0, 3, led), meeting(3, led, { items }), ...months(4, 3, led));
    expect(officesOf(file)).toEqual(['Finch | chair', ...rivals]);
    const { doubts } = reading(file, (db) => checkUpOf(db, new Set()));
    expect(doubts.filter(({ kind }) => kind === 'conflicting-office')).toHaveLength(rivals.length);
  });

  it('stays in office when another member chairs the three sittings of one day', async () => {
    const sittings = ['10:00', '14:00', '19:00'].map((startTime) => {
      const listed: Listed[] = [['Plum', { role: 'chair' }], ...surnames.slice(2)];
      const record = meeting(3, listed, { name: startTime, items: [item(1, `At ${startTime}`)] });
      return { ...record, meeting: { ...record.meeting, startTime } };
    });
    const file = await catalogueOf(...months(0, 3, led), ...sittings, ...months(4, 3, led));
    expect(officesOf(file)).toEqual(['Finch | chair']);
  });

  it('is not also vice-chair because a list gives that role without a title', async () => {
    const misread = led.with(0, ['Finch', { role: 'vice-chair' }]);
    const file = await catalogueOf(...months(0, 3, led), ...months(3, 2, misread), ...months(5, 3, led));
    expect(officesOf(file)).toEqual(['Finch | chair']);
  });
});

it('asks once about the rare names in votes, and separately about one that recurs', async () => {
  const records = [...strangers, 'Ames', 'Ames', 'Ames'].map((name, at) => meeting(at, surnames, votedBy(name)));
  const { doubts } = reading(await catalogueOf(...records), (db) => checkUpOf(db, new Set(), true));
  expect(doubts.map(({ names, similar = [] }) => [...names, ...similar.flatMap((other) => other.names)])).toEqual([
    ['Ames'],
    strangers,
  ]);
});
