// Which sums are doubtful or confirmed, and how many a user must check.
import { expect, it } from 'vitest';
import { listLargest } from '#catalogue/browse/largest-sums.ts';
import { readingOf } from '#catalogue/links/readings.ts';
import type { Amount } from '#schemas/record.ts';
import { catalogueOf, reading } from './archive.ts';
import { lines } from './club.ts';
import { decision, inventedRecord, item } from './invented.ts';

const byPerson = { confidence: 1, confirmed: { kind: 'correction' } } as const;
const byModel = { confirmed: { kind: 'model' } } as const;

function granting(...sums: (number | readonly [number, Partial<Amount>])[]) {
  const items = sums.map((sum, at) => {
    const [value, more] = typeof sum === 'number' ? [sum] : sum;
    const amount: Amount = {
      value,
      currency: 'DKK',
      verbatim: `${value} kr.`,
      kind: 'expenditure',
      confidence: 0.9,
      ...more,
    };
    const decisions = [decision(at + 1, `Der bevilges ${value} kr.`, { outcome: 'adopted', amounts: [amount] })];
    return item(at + 1, `Sag ${at}`, { decisions });
  });
  return catalogueOf(inventedRecord({ name: 'a', items }));
}
const largest = (file: string) => reading(file, (db) => listLargest(db, { currency: 'DKK', limit: 20 }));

it('asks for counted and unknown sums, largest first, until nine tenths are confirmed', async () => {
  const found = largest(await granting(50, [250, { kind: 'other', confidence: 0.5 }], 700, [9000, { kind: 'income' }]));
  expect(found).toMatchObject({ total: 750, confirmedTotal: 0, openTotal: 1000, remaining: 2 });
  expect(found.sums.map(({ value, status }) => `${value} ${status}`)).toEqual([
    '700 counted',
    '250 unknown',
    '50 counted',
  ]);
});

it('lists the counted sums apart from the others, and says how many each list has', async () => {
  const file = await granting(50, [9000, { kind: 'other', confidence: 0.5 }], 700, 60);
  const listed = (status: 'counted' | 'uncounted' | 'possible') =>
    reading(file, (db) => listLargest(db, { currency: 'DKK', status, limit: 1 }));
  expect(listed('counted')).toMatchObject({ remaining: 2, unconfirmed: 3, uncounted: 1, sums: [{ value: 700 }] });
  expect(listed('possible')).toMatchObject({ unknownTotal: 9000, remaining: 1, unconfirmed: 4, outside: 0 });
  expect(listed('uncounted')).toMatchObject({ total: 810, unconfirmed: 1, sums: [{ value: 9000 }] });
});

it('does not ask for what a person or a model has confirmed', async () => {
  const file = await granting(50, [250, byPerson], [700, byModel]);
  expect(largest(file)).toMatchObject({ confirmedTotal: 950, remaining: 0, sums: [{ value: 50 }] });
  expect(lines(file, 'SELECT confirmed_by FROM amounts ORDER BY value')).toEqual(['null', 'person', 'model']);
  expect(lines(file, 'SELECT total, confirmed_total FROM expenditure_totals')).toEqual(['1000 | 950']);
});

it('counts a sum that is far above the others', async () => {
  const file = await granting(100, 200, 300, 400, 500, 600, 700, 800, 70_000);
  expect(lines(file, 'SELECT counted, unknown FROM amounts WHERE value = 70000')).toEqual(['1 | 0']);
});

it.each([
  ['Ordinance 12, first reading', 1],
  ['Ordinance 12', 2],
])('takes "%s" for reading %i if its motion names the second', (title, expected) => {
  const own = item(1, title, {
    decisions: [decision(1, 'Moved to pass it to second reading.', { outcome: 'adopted' })],
  });
  expect(readingOf(own, [own], 'en')).toBe(expected);
});
