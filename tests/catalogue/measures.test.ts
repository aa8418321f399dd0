// Counting measures and defeats in the list of decisions.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { listDecisions } from '#catalogue/decisions/list.ts';
import { decisionsQuery } from '#catalogue/decisions/options.ts';
import { rejectionOf } from '#catalogue/rows/rejections.ts';
import type { Decision, Vote } from '#schemas/record.ts';
import { catalogueOf, dumped, reading, testFolder, updated } from './archive.ts';
import { decision, inventedRecord, item, storeOf, vote } from './invented.ts';

type Entry = [title: string, text: string, more?: Partial<Decision>];

const meeting = (date: string, ...entries: Entry[]) => meetingOf('City Council', date, ...entries);

const meetingOf = (body: string, date: string, ...entries: Entry[]) =>
  inventedRecord({
    ...{ name: date, language: 'en', organization: 'City of Alder Falls', body, date },
    items: entries.map(([title, text, more], at) =>
      item(at + 1, title, { decisions: [decision(at + 1, text, { outcome: 'adopted', kind: 'business', ...more })] }),
    ),
  });

const rowsIn = (file: string, query = {}) =>
  reading(file, (db) => listDecisions(db, decisionsQuery.parse({ sort: 'oldest', ...query }))).decisions;

const carts = 'Ordinance No. 2023-09 Golf carts on local streets';
const passed: Entry = [carts, 'Passed Ordinance No. 2023-09.'];

describe('a measure is adopted once', () => {
  it.each<[string, Entry, Entry]>([
    ['it passes twice', passed, passed],
    ['only the titles name it', [carts, 'So voted.'], [carts, 'Carried.']],
    ['only the decisions name it', ['Golf carts', passed[1]], ['Golf carts', 'Adopted Ordinance 2023 -09.']],
    ['it is adopted as amended', passed, [carts, 'Adopted Ordinance No. 2023-09 as amended.']],
    ['it amends another', [`${carts}, amending the code`, 'Passed.'], [`${carts}, amending the code`, 'Passed.']],
    [
      'it is amended at its second reading',
      passed,
      [`Second reading of ${carts}`, 'Moved to amend Ordinance 2023-09.'],
    ],
    [
      'its number is short',
      ['First reading of Ordinance No. 7, golf carts', 'Passed.'],
      ['Second reading of Ordinance No. 7, golf carts', 'Passed.'],
    ],
  ])('so the earlier passage is a step if %s', async (_name, first, second) => {
    const [step, adoption] = rowsIn(await catalogueOf(meeting('2023-05-08', first), meeting('2023-05-22', second)));
    expect([step?.kind, adoption?.kind]).toEqual(['step', 'business']);
    expect(adoption?.earlierReadings).toMatchObject([{ id: step?.id, date: '2023-05-08' }]);
  });

  it.each<[string, Entry, Entry]>([
    ['the later one amends it', passed, [carts, 'Moved to amend Ordinance No. 2023-09 to include scooters.']],
    ['the later one repeals it', passed, [carts, 'Resolved that Ordinance No. 2023-09 be repealed.']],
    ['another measure repeals it', passed, ['Ordinance 2023-15, repealing Ordinance 2023-09', 'Passed.']],
    ['the later one fails', passed, [carts, passed[1], { outcome: 'rejected' }]],
    ['the number is given twice', passed, ['Ordinance No. 2023-09 Harbour mooring fees', passed[1]]],
    ['a resolution has the same number', passed, ['Golf carts', 'Passed Resolution No. 2023-09.']],
    ['each meeting has a number 1', ['Resolution No. 1', 'Passed.'], ['Resolution No. 1', 'Passed.']],
    ['a reviewer says so', [carts, passed[1], { confirmed: { kind: 'correction' } }], passed],
  ])('but both are business if %s', async (_name, first, second) => {
    const rows = rowsIn(await catalogueOf(meeting('2023-05-08', first), meeting('2023-05-22', second)));
    expect(rows).toMatchObject(Array(2).fill({ kind: 'business', earlierReadings: [] }));
  });

  it.each([
    ['step', 'a committee', 'Finance Committee', '2023-05-08', 'Resolution No. 05-01 Harbour dues'],
    ['business', 'another body', 'Housing Authority', '2023-05-08', 'Resolution No. 05-01'],
    ['business', 'the year before', 'City Council', '2022-05-23', 'Resolution No. 05-01 Harbour dues'],
  ])('and a resolution of its number is %s in %s', async (kind, _name, body, date, title) => {
    const entry: Entry = [title, 'Adopted Resolution No. 05-01.'];
    const rows = rowsIn(await catalogueOf(meetingOf(body, date, entry), meeting('2023-05-22', entry)));
    expect(rows).toMatchObject([{ kind, measure: 'resolution 05-01' }, { kind: 'business' }]);
  });

  it('in an updated catalogue as in a rebuilt one', async () => {
    const [first, second, third] = ['08', '15', '22'].map((day) => meeting(`2023-05-${day}`, passed));
    const file = path.join(testFolder(), 'catalogue.sqlite');
    for (const records of [[first], [first, third], [first, second, third], [second, third], [second]]) {
      const stored = records.flatMap((record) => record ?? []);
      await updated(await storeOf(...stored), file);
      expect(rowsIn(file, { kind: 'business' }).map(({ date }) => date)).toEqual([stored.at(-1)?.meeting.date]);
      expect(dumped(file)).toEqual(dumped(await catalogueOf(...stored)));
    }
  });
});

it('filters by the kind or the number of a measure', async () => {
  const file = await catalogueOf(
    meeting(
      '2023-05-08',
      passed,
      ['Harbour dues', 'Approved Resolution No. 2023-09.'],
      ['By-law 2021-70A, dogs', 'Carried.'],
      ['Complaints under Ordinance 2023-09', 'Noted.'],
    ),
  );
  const found = (measure: string) => rowsIn(file, { measure }).map((row) => row.measure);
  expect(found('Ordinance')).toEqual(['ordinance 2023-09', 'bylaw 2021-70a']);
  expect(found('resolution')).toEqual(['resolution 2023-09']);
  expect(found('2023–09')).toEqual(['ordinance 2023-09', 'resolution 2023-09']);
  expect(found('Ord. No. 2023-09')).toEqual(['ordinance 2023-09']);
  expect(found('No. 2021-70A')).toEqual(['bylaw 2021-70a']);
  expect(found('By-law #2021-70A')).toEqual(['bylaw 2021-70a']);
  expect(found('09')).toEqual([]);
  expect(() => found('golf')).toThrow('ordinance, resolution, or a number');
});

const tally = (yes: number, no: number) => ({ counts: { yes, no, abstain: null, absent: null } });

it.each<[string, string, Partial<Vote> | null, string, string?]>([
  ['en', 'Ek moved to sell the boat.', { result: 'fail' }, 'failed'],
  ['en', 'Ek moved to deny the permit.', tally(2, 5), 'failed'],
  ['en', 'Ek moved to sell the boat.', { result: 'fail', ...tally(4, 3) }, 'failed'],
  ['en', 'The motion died for lack of a second.', null, 'failed'],
  ['de', 'Der Antrag wird abgelehnt.', null, 'failed'],
  ['en', 'Ek moved to deny the permit.', { result: 'pass' }, 'refused'],
  ['en', 'The council declined the offer.', null, 'refused'],
  ['en', 'OBJECTION', null, 'refused'],
  ['en', 'Approved as recommended.', null, 'refused', 'That the grant be refused.'],
  ['da', 'Ansøgningen afslås.', null, 'refused'],
  ['en', 'Ek moved to deny the permit.', { result: 'pass', ...tally(2, 5) }, 'unknown'],
  ['en', 'Ek moved to approve the permit.', null, 'unknown'],
  ['en', 'Rejected.', null, 'unknown'],
])('tells how it was rejected (%s): %s %j', (language, text, own, expected, recommendation) => {
  const votes = own ? [vote(1, [], own)] : [];
  const operative = recommendation ? [{ text: recommendation, evidence: [] }] : [];
  const rejected = decision(1, text, { outcome: 'rejected', votes: votes.map(({ id }) => id), operative });
  expect(rejectionOf(rejected, item(1, 'Boat', { votes }), language)).toBe(expected);
});
