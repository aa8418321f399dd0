// A purchase that a later decision replaces is left out of the totals, and listed as unknown.
import { expect, it } from 'vitest';
import type { Amount, MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, rowsOf } from './archive.ts';
import { decision, inventedRecord, item, section } from './invented.ts';

function motion(position: number, text: string) {
  const [verbatim = ''] = /£[\d,]{1,9}\d/u.exec(text) ?? [];
  const value = Number(verbatim.replaceAll(/\D/gu, ''));
  const amount: Amount = { value, currency: 'GBP', verbatim, kind: 'expenditure', confidence: 0.9 };
  return decision(1, text, { id: `i1.d${position}`, outcome: 'adopted', amounts: [amount] });
}

function meeting(date: string, title: string, report: string, ...motions: string[]) {
  const decisions = motions.map((text, i) => motion(i + 1, text));
  const items = [item(1, title, { sections: [section(report)], decisions })];
  return inventedRecord({ name: date, language: 'en', body: 'Parish Council', date, items });
}

async function amountsIn(...records: MinutesRecord[]) {
  const rows = rowsOf(await catalogueOf(...records), 'SELECT value, counted, unknown FROM amounts ORDER BY value');
  return rows.map(({ value, counted, unknown }) => (counted ? value : unknown ? `${value}?` : '-'));
}

const first = 'Resolved to buy a ride-on mower from Ek for £5,000.';
const second = 'Resolved to buy a ride-on mower from Lund for £5,400.';
const earlier = 'Council previously approved a mower from Ek at £5,000.';

it.each([
  [`${earlier} Ek cannot deliver it.`, second, ['5000?', 5400]],
  ['Ek cannot deliver.', 'Resolved to buy the ride-on mower from Lund instead, for £5,400.', ['5000?', 5400]],
  ['The cemetery needs a mower too.', second, [5000, 5400]],
  [earlier, 'Resolved to buy a second ride-on mower from Ek for £5,400.', [5000, 5400]],
  [earlier, 'Resolved to build a brick shed at the cemetery for £5,400.', [5000, 5400]],
  [earlier, 'Resolved to buy blades for the ride-on mower from Ek for £90.', [90, 5000]],
])('a month later: %s %s', async (report, text, amounts) => {
  const records = [
    meeting('2024-03-04', 'Ride-on mower', '', first),
    meeting('2024-04-08', 'Ride-on mower', report, text),
  ];
  expect(await amountsIn(...records)).toEqual(amounts);
});

it.each([
  ['Resolved to rescind that motion and buy the ride-on mower from Lund for £5,400.', ['5000?', 5400]],
  ['Resolved to buy a trailer from Lund for £5,400.', [5000, 5400]],
])('in the same item: %s', async (text, amounts) => {
  expect(await amountsIn(meeting('2024-03-04', 'Equipment', '', first, text))).toEqual(amounts);
});
