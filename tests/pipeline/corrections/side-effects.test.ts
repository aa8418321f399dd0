// A correction changes what it says, and leaves no other fact false or missing.
import { describe, expect, it } from 'vitest';
import { isUnknownAmount } from '#catalogue/rows/unknown-amounts.ts';
import type { Edit, FactValues } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { openLines } from './meeting.ts';

const open = (...business: string[]) =>
  openLines([
    'Minutes of the Hollowbrook Parish Council',
    'Date: 12 March 2024',
    'Present: Alma Quill (Chair), Bruno Marlow',
    '!1. Notice board',
    ...business,
    '!2. Pond',
    'The pond is full of weed.',
  ]);
const resolved = 'Resolved that the notice board be varnished for £400.';
const set = (values: FactValues): Edit => ({ op: 'set', fact: 'i1.d1', values });
const count = (value: number) => set({ amounts: [{ value, currency: 'GBP', kind: 'expenditure' }] });
const retype = (sums: string) => set({ text: resolved.replace('£400', sums) });
const decisionsOf = ({ items }: MinutesRecord) => items.flatMap(({ decisions }) => decisions);

describe('amounts', () => {
  it.each<[string, Edit[], string[]]>([
    ['follow a retyped sum', [count(400), retype('£900')], ['900 GBP expenditure']],
    ['follow it twice', [count(400), retype('£900'), retype('€950')], ['950 EUR expenditure']],
    ['follow it after a review', [count(400), { op: 'review' }, retype('£900')], ['900 GBP expenditure']],
    [
      'follow the operative text',
      [
        set({ text: 'Agreed.', operative: [{ text: 'Pay £80.' }] }),
        count(80),
        set({ operative: [{ text: 'Pay £90.' }] }),
      ],
      ['90 GBP expenditure'],
    ],
    ['are not doubled if corrected first', [count(900), retype('£900')], ['900 GBP expenditure']],
    ['stay if only words change', [count(480), retype('£400 plus tax')], ['480 GBP expenditure']],
    ['stay if typed after the text', [retype('£900'), count(400)], ['400 GBP expenditure']],
    ['go with their sum', [count(400), retype('nothing')], []],
    ['gain a further sum as unknown', [count(400), retype('£400 and £50')], ['400 GBP expenditure', '50 GBP unknown']],
    ['are unknown if typed without a kind', [set({ amounts: [{ value: 75, currency: 'GBP' }] })], ['75 GBP unknown']],
  ])('%s', async (_, edits, expected) => {
    const { correct, original } = await open(resolved);
    let record = original;
    for (const edit of edits) record = await correct(edit);
    const found = decisionsOf(record).flatMap((decision) =>
      decision.amounts.map(
        (each) => `${each.value} ${each.currency} ${isUnknownAmount(each, decision) ? 'unknown' : each.kind}`,
      ),
    );
    expect(found).toEqual(expected);
  });
});

describe('a new heading', () => {
  it.each([resolved, 'Resolved that the notice board', 'notice board be varnished', 'carried with 2 votes'])(
    'on "%s" keeps the decision and its vote',
    async (quote) => {
      const { correct, original } = await open(
        'The clerk had two estimates.',
        resolved,
        'The motion was carried with 2 votes for and 1 against.',
      );
      const record = await correct({ op: 'add', role: 'heading', selection: { quote } });
      expect(record.items).toHaveLength(original.items.length + 1);
      expect(decisionsOf(record)).toMatchObject([
        { text: expect.stringContaining('varnished for £400'), outcome: 'adopted', amounts: [{ value: 400 }] },
      ]);
      expect(record.items.flatMap(({ votes }) => votes)).toMatchObject([{ counts: { yes: 2, no: 1 } }]);
    },
  );
});
