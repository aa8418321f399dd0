// What the Spending page is told: the printed line of each amount, and how many meetings are behind a figure.
import { expect, it } from 'vitest';
import { amountsQuery, listAmounts, listSpending } from '#catalogue/browse/spending.ts';
import { catalogueOf, reading } from './archive.ts';
import { decision, inventedRecord, item, on, section } from './invented.ts';

const table = 'Payments:\nElm Joinery\nBench\n£40.00\nOak Ltd\tMowing\t£40.00\nAsh Print\tPosters\n£9.50\n£89.50';
const amounts = Array.from(table.matchAll(/£([\d.]+)/g), ({ 0: verbatim, 1: value, index }) => ({
  value: Number(value),
  currency: 'GBP',
  verbatim,
  kind: 'other' as const,
  confidence: 0.5,
  evidence: on(2, index, index + verbatim.length),
}));
const paying = inventedRecord({
  name: 'paying',
  items: [
    item(1, 'Finance', {
      sections: [section(table)],
      decisions: [decision(1, 'Approved.', { outcome: 'adopted', amounts })],
    }),
  ],
});

it('gives each row its own payee, and does not divide a table between pages', async () => {
  await reading(await catalogueOf(paying), (db) => {
    const query = {
      body: listSpending(db).years[0]?.bodyId,
      year: '2024',
      currency: 'GBP',
      status: 'unknown',
      limit: 1,
    };
    expect(listAmounts(db, amountsQuery.parse(query))).toMatchObject({ amounts: { length: 1 }, next: '1' });
    expect(listAmounts(db, amountsQuery.parse({ ...query, unit: 'decision' })).amounts.map(({ line }) => line)).toEqual(
      ['Elm Joinery · Bench · £40.00', 'Oak Ltd · Mowing · £40.00', 'Ash Print · Posters · £9.50', '£89.50'],
    );
  });
});

it('lists a sum of no decision only on request', async () => {
  const confirmed = { kind: 'correction' } as const;
  const sum = {
    value: 70,
    currency: 'GBP',
    verbatim: '£70',
    kind: 'expenditure' as const,
    evidence: on(2),
    spent: true as const,
    confirmed,
  };
  const record = inventedRecord({ name: 'counted', items: [item(1, 'Hall', { amounts: [sum] })] });
  await reading(await catalogueOf(record), (db) => {
    const query = { body: listSpending(db).years[0]?.bodyId, year: '2024', currency: 'GBP' };
    const values = (more: object) =>
      listAmounts(db, amountsQuery.parse({ ...query, ...more })).amounts.map(({ value }) => value);
    expect([values({}), values({ amounts: 'all' })]).toEqual([[], [70]]);
  });
});

it('counts the meetings that a model has read, also in a year without amounts', async () => {
  const answered = inventedRecord({ name: 'answered', date: '2025-01-06' });
  const model = { name: 'scripted', promptVersion: 1, requests: [], anchored: 1, dropped: 0 };
  const file = await catalogueOf(paying, inventedRecord({ name: 'quiet', date: '2024-09-02' }), {
    ...answered,
    extraction: { ...answered.extraction, model },
  });
  expect((await reading(file, listSpending)).coverage).toMatchObject([
    { year: '2024', meetings: 2, withAmounts: 1, read: 0 },
    { year: '2025', meetings: 1, withAmounts: 0, read: 1 },
  ]);
});
