// A verdict on a sum is an edit of that sum alone.
import { describe, expect, it } from 'vitest';
import { publicView } from '#pipeline/public/view.ts';
import { confirmerOf } from '#schemas/confirmation.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { openLines } from './meeting.ts';

const open = (...business: string[]) =>
  openLines([
    'Minutes of the Hollowbrook Parish Council',
    'Date: 12 March 2024',
    'Present: Alma Quill (Chair), Bruno Marlow',
    '!1. Finance',
    ...business,
    '!2. Pond',
    'Resolved that the pond be dredged.',
  ]);
const count = (quote: string): Edit => ({ op: 'count', selection: { quote } });
const retype = (quote: string, value: number): Edit => ({ op: 'count', selection: { quote }, value });
const leaveOut = (quote: string): Edit => ({ op: 'leave-out', selection: { quote } });
const set = (fact: string, values: object): Edit => ({ op: 'set', fact, values });

/** The confirmed sums, each after the id of the decision or item that lists it. */
const confirmedIn = ({ items }: MinutesRecord) =>
  items
    .flatMap((item) => [...item.decisions, item])
    .flatMap(({ id, amounts = [] }) =>
      amounts.filter((each) => confirmerOf(each)).map(({ value, kind }) => `${id} ${value} ${kind}`),
    );

const varnish = 'Resolved that the notice board be varnished for £400.';
const taxBill = [
  'The county has sent the mill a tax bill of £46,000.',
  'Resolved that the office should close on Fridays.',
];
const balance = ['The balance of the reserve fund is £12,300.', 'Resolved that the auditor be thanked.'];
const failed = 'Motion by Quill, seconded by Marlow, to buy the plough. Motion failed 1-4.';
const carried = 'Motion by Marlow, seconded by Quill, to thank the clerk. Motion carried 5-0.';
const quote = 'The clerk presented a quote of £9,000.';

describe('a verdict', () => {
  it.each<[string, string[], Edit[], string[]]>([
    ['leaves a sum of the wording in its decision', [varnish], [leaveOut('400')], ['i1.d1 400 other']],
    ['takes an unknown sum of the report from the decision', taxBill, [leaveOut('46,000')], ['i1 46000 other']],
    ['gives no decision a sum that is left out', balance, [leaveOut('12,300')], ['i1 12300 other']],
    [
      'gives a counted sum to the decision that it leads to',
      [quote, carried, failed],
      [count('9,000')],
      ['i1.d1 9000 expenditure'],
    ],
    ['can be reversed', balance, [count('12,300'), leaveOut('12,300')], ['i1 12300 other']],
    [
      'can be reversed by the id',
      taxBill,
      [leaveOut('46,000'), { op: 'count', amount: 'i1.m1' }],
      ['i1.d1 46000 expenditure'],
    ],
    ['counts a misread sum with its value', [varnish], [retype('400', 900)], ['i1.d1 900 expenditure']],
    ['corrects a sum that it has counted', [varnish], [count('400'), retype('400', 900)], ['i1.d1 900 expenditure']],
    [
      'gives the value of a sum outside the decisions to the one that it leads to',
      balance,
      [retype('12,300', 1230)],
      ['i1.d1 1230 expenditure', 'i1 12300 other'],
    ],
    ['sets any kind', [varnish], [set('i1.d1.m1', { kind: 'fee' })], ['i1.d1 400 fee']],
    [
      'follows a retyped sum',
      [varnish],
      [count('400'), set('i1.d1', { text: varnish.replace('400', '900') })],
      ['i1.d1 900 expenditure'],
    ],
    ['gives way to a later list', [varnish], [count('400'), set('i1.d1', { amounts: [] })], []],
    [
      'overrules an earlier list',
      [varnish],
      [set('i1.d1', { amounts: [{ value: 75, currency: 'GBP', kind: 'fee' }] }), { op: 'count', amount: 'i1.d1.m1' }],
      ['i1.d1 75 expenditure'],
    ],
    ['outlasts a review', taxBill, [leaveOut('46,000'), { op: 'review' }], ['i1 46000 other']],
    ['overrules a review', balance, [count('12,300'), { op: 'review' }, leaveOut('12,300')], ['i1 12300 other']],
    ['counts a sum after a review', balance, [{ op: 'review' }, count('12,300')], ['i1.d1 12300 expenditure']],
  ])('%s', async (_, business, edits, expected) => {
    const { correct, original } = await open(...business);
    let record = original;
    for (const edit of edits) record = await correct(edit);
    expect(confirmedIn(record)).toEqual(expected);
    expect(record.review?.unanchored).toEqual([]);
  });

  it('invents no decision', async () => {
    const { correct, original } = await open('Visitors have admired the bench, which is worth £450.');
    expect(original.items[0]?.decisions).toEqual([]);
    await expect(correct(retype('450', 45))).rejects.toThrow('belongs to no decision');
    expect((await correct(count('450'))).items[0]).toMatchObject({
      decisions: [],
      amounts: [{ value: 450, spent: true }],
    });
  });

  it('leaves an unknown outcome unknown', async () => {
    const { correct } = await open(varnish);
    await correct(set('i1.d1', { outcome: 'unknown' }));
    const record = await correct(count('400'));
    expect(record.items[0]?.decisions).toMatchObject([{ outcome: 'unknown', amounts: [{ spent: true }] }]);
    const retyped = await correct({ op: 'count', amount: 'i1.d1.m1', value: 900 });
    expect(retyped.items[0]?.decisions).toMatchObject([{ outcome: 'unknown', amounts: [{ value: 900, spent: true }] }]);
  });

  it('keeps a sum that is left out from the public facts', async () => {
    const { correct, layout } = await open(...taxBill);
    const { record } = publicView(await correct(leaveOut('46,000')), layout.text);
    expect(record?.items).toHaveLength(2);
    expect(JSON.stringify(record)).not.toContain('46000');
  });
});

it.each([
  ['before it', [quote, failed]],
  ['after it', [failed, quote]],
  ['before it, although a later motion is carried', [quote, failed, carried]],
  ['before it, although an earlier motion is carried', ['Resolved that the clerk be thanked.', quote, failed]],
])('refuses to count the price of a failed motion that is printed %s', async (_, business) => {
  const { correct } = await open(...business);
  await expect(correct(count('9,000'))).rejects.toThrow('"rejected"');
});

it('confirms only the fields that a correction gives', async () => {
  const { correct, original } = await open(varnish);
  const [before] = original.items[0]?.decisions ?? [];
  const numbered = (await correct(set('i1.d1', { number: '7' }))).items[0]?.decisions[0];
  expect([numbered?.confirmed, numbered?.confidence]).toEqual([{ number: 'correction' }, before?.confidence]);
  await correct(set('i1.d1', { outcome: 'adopted' }));
  expect((await correct({ op: 'review' })).items[0]?.decisions[0]).toMatchObject({
    confirmed: { number: 'correction', outcome: 'correction', text: 'review' },
    confidence: 1,
  });
});
