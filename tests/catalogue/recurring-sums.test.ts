// Which sums one answer settles together.
import { expect, it } from 'vitest';
import { listLargest } from '#catalogue/browse/largest-sums.ts';
import { listRecurringSums } from '#catalogue/browse/recurring-sums.ts';
import { catalogueOf, reading } from './archive.ts';
import { decision, inventedRecord, item, on } from './invented.ts';

/** The texts of the sums that are offered with the largest. Each item is a title and a decision. */
async function settledTogether(...printed: [string, string][]) {
  const items = printed.map(([title, text], at) => {
    const amounts = Array.from(text.matchAll(/(-?\d+) kr\./g), ({ 0: verbatim, 1: value, index }) => ({
      ...{ value: Number(value), currency: 'DKK', verbatim, kind: 'expenditure' as const, confidence: 0.9 },
      evidence: on(3, 1000 * at + index, 1000 * at + index + verbatim.length),
    }));
    return item(at + 1, title, { decisions: [decision(at + 1, text, { outcome: 'adopted', amounts })] });
  });
  return reading(await catalogueOf(inventedRecord({ name: 'a', items })), (db) => {
    const id = listLargest(db, { currency: 'DKK', limit: 1 }).sums[0]?.id ?? '';
    return listRecurringSums(db, { currency: 'DKK', id }).lookAlikes.map(({ text }) => text.match(/-?\d+/)?.[0]);
  });
}

it('keeps apart the sums of other business that share a formula', async () => {
  const formula = (sum: number) => `Godkendt med et beløb på højst ${sum} kr.`;
  expect(
    await settledTogether(
      ['Regninger for marts 2021', formula(900)],
      ['Regninger for maj 2022', formula(800)],
      ['Optagelse af lån', formula(700)],
      ['Regninger for juni 2022', formula(-600)],
    ),
  ).toEqual(['900', '800']);
});

it('leaves out a figure that its decision prints twice', async () => {
  const bills = (sum: number) => `Månedens regninger betales med ${sum} kr.;`;
  expect(
    await settledTogether(
      ['Regninger', bills(900)],
      ['Regninger', bills(800)],
      ['Regninger', `${bills(700)} der overføres 700 kr. til opsparingen`],
    ),
  ).toEqual(['900', '800']);
});
