// Tables of payments that are printed outside the item that approves them.
import { expect, it } from 'vitest';
import { publicView } from '#pipeline/public/view.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { openLines } from '../pipeline/corrections/meeting.ts';

const opening = [
  ...['!Minutes of Elmford Parish Council', '12 March 2024', 'Present: Ada Quill, Bo Ek, Ida Lund'],
  ...['!1. Apologies', 'There were no apologies for absence.'],
];
const rows = ['Mowing £400.00', 'Printing £95.00'];
const receipts = ['Allotments £60.00', 'Hall hire £120.00'];
const approval = 'Resolved that the payments be approved.';
const spent = ({ items }: MinutesRecord) =>
  items
    .flatMap(({ decisions }) => decisions.flatMap(({ amounts }) => amounts))
    .flatMap(({ kind, value }) => (kind === 'expenditure' ? value : []));

const above = ['!2. Payments', ...rows, '!3. Receipts', ...receipts, '!4. Approval', approval];
const closing = ['!3. Footpaths', 'Resolved to write to the county about the stile.', 'The meeting closed at 9 pm.'];

it.each([
  ['above it', above],
  ['below it', ['!2. Finance', approval, '!3. Cheques for payment', ...rows, '!4. Receipts', ...receipts]],
  [
    'in an appendix',
    ['!2. Finance', approval, ...closing, '!Appendix A', 'Payments:', ...rows, 'Receipts:', ...receipts],
  ],
])('gives a decision the payments %s, and not the receipts', async (_, lines) => {
  expect(spent((await openLines([...opening, ...lines])).original)).toEqual([400, 95]);
});

it('counts no table that nothing approves', async () => {
  expect(spent((await openLines([...opening, '!2. Payments', ...rows, ...closing])).original)).toEqual([]);
});

it('does not publish the sums of a closed table with the open decision that approves it', async () => {
  const record = await (await openLines([...opening, ...above])).correct({ op: 'close', fact: 'i2' });
  expect(spent(record)).toEqual([400, 95]);
  const published = JSON.stringify(publicView(record));
  expect(published).toContain(approval);
  expect(published).not.toMatch(/£400|£95|"value":/u);
});
