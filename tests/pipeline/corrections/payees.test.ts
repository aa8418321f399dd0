// A reviewer sets a payee, and masks and closures reach it.
import { expect, it } from 'vitest';
import { publicView } from '../../../pipeline/public/view.ts';
import type { Edit } from '../../../schemas/edits/correction.ts';
import type { MinutesRecord } from '../../../schemas/record.ts';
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
