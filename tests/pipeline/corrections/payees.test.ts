// A reviewer sets a payee, and masks and closures reach it.
import { expect, it } from 'vitest';
import { publicView } from '#pipeline/public/view.ts';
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
const paying = ['Dexter Oakes had done the work.', 'Resolved to pay £400 to Edith Pryor.'];
const sum = { value: 400, currency: 'GBP', kind: 'expenditure' } as const;
const set = (amount: object): Edit => ({ op: 'set', fact: 'i1.d1', values: { amounts: [{ ...sum, ...amount }] } });
const mask = (quote: string): Edit => ({ op: 'mask', selection: { quote } });
const amountOf = (record: MinutesRecord | null) => record?.items[0]?.decisions[0]?.amounts[0];

it.each([
  [{ payee: 'Dexter Oakes' }, { name: 'Dexter Oakes', evidence: [{ page: 1 }] }],
  [{ payee: 'Plum Joinery' }, { name: 'Plum Joinery', evidence: [] }],
  [{}, { name: 'Edith Pryor' }],
])('sets the amount to %j', async (amount, payee) => {
  const { correct } = await open(...paying);
  expect(amountOf(await correct(set(amount)))?.payee).toMatchObject(payee);
});

it('keeps a payee removed when the decision is accepted', async () => {
  const { correct } = await open(...paying);
  await correct(set({ payee: null }));
  expect(amountOf(await correct({ op: 'accept', fact: 'i1.d1' }))).not.toHaveProperty('payee');
});

it.each<[string, Edit[]]>([
  ['a masked surname', [mask('Pryor')]],
  ['a typed name that is masked in the report', [set({ payee: 'Dexter Oakes' }), mask('Oakes')]],
  ['a typed form of a masked name', [set({ payee: 'Edie P.' }), mask('Edith Pryor')]],
])('publishes the sum without %s', async (_, edits) => {
  const { correct, textOf, original } = await open(...paying);
  let record = original;
  for (const edit of edits) record = await correct(edit);
  expect(amountOf(record)).toHaveProperty('payee');
  const amount = amountOf(publicView(record, textOf({})).record);
  expect(amount).toMatchObject({ value: 400 });
  expect(amount).not.toHaveProperty('payee');
});

it('publishes the sum without a name that is cited from closed text', async () => {
  const { original, textOf } = await open(...paying);
  const record = structuredClone(original);
  const [amount, closed] = [amountOf(record), record.items[1]];
  if (!amount || !closed) throw new Error('The minutes were misread.');
  closed.public = false;
  amount.payee = { name: 'Pond', evidence: closed.evidence };
  expect(amountOf(publicView(record, textOf({})).record)).toEqual({ ...amount, payee: undefined });
});

const list = ['Resolved to pay £400 to Ash Fencing Ltd and £90 to Elm Joinery and £35 to Oak Print.'];
const setOne = (position: number, values: object): Edit => ({ op: 'set', fact: `i1.d1.m${position}`, values });
const summary = (record: MinutesRecord) =>
  record.items[0]?.decisions[0]?.amounts.map(
    ({ value, kind, payee, confirmed }) => `${value} ${kind} ${payee?.name}${confirmed ? '!' : ''}`,
  );

it('sets one amount, and confirms no sum for a payee', async () => {
  const { correct } = await open(...list);
  await correct(setOne(1, { payee: 'Ash Fencing Ltd' }));
  expect(summary(await correct(setOne(2, { payee: 'Elm Joiners' })))).toEqual([
    '400 expenditure Ash Fencing Ltd',
    '90 expenditure Elm Joiners',
    '35 expenditure Oak Print',
  ]);
  await correct(setOne(3, { value: '53', kind: 'fee' }));
  expect(summary(await correct(setOne(1, { payee: null })))).toEqual([
    '400 expenditure undefined',
    '90 expenditure Elm Joiners',
    '53 fee Oak Print!',
  ]);
});

it.each([
  [setOne(4, { payee: 'Elm' }), 'no amount'],
  [setOne(1, { value: '1,250' }), 'plain number'],
  [setOne(1, { currency: 'pounds' }), 'ISO 4217'],
  [setOne(1, { outcome: 'adopted' }), 'you can set'],
])('refuses %j', async (edit, message) => {
  const { correct } = await open(...list);
  await expect(async () => correct(edit)).rejects.toThrow(message);
});
