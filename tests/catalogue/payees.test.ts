// One name for each payee, and totals that add up.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { noPayee } from '#catalogue/browse/no-payee.ts';
import { listPayees } from '#catalogue/browse/payees.ts';
import { amountsQuery, listAmounts, listSpending } from '#catalogue/browse/spending.ts';
import { listDecisions } from '#catalogue/decisions/list.ts';
import { decisionsQuery } from '#catalogue/decisions/options.ts';
import { payeeIdOf } from '#catalogue/links/payee-ids.ts';
import { catalogueOf, reading } from './archive.ts';
import { decision, inventedRecord, item, on } from './invented.ts';

it.each([
  ['en', 'Quill & Sons, Inc.', 'QUILL AND SONS'],
  ['en', 'The Quill Company', 'Quill Co.'],
  ['en', 'R. O. Plum', 'R.O.Plum'],
  ['en', 'Tennant’s Garage L.L.C.', 'Tennants Garage'],
  ['da', 'Klithede Tag A/S', 'Klithede Tag ApS'],
  ['de', 'Eichner Bau GmbH & Co. KG', 'Eichner-Bau'],
  ['fr', 'SARL Duchêne', 'DUCHENE'],
])('in %s, takes %s for %s', (language, one, other) => {
  expect(payeeIdOf(one, language)).toBe(payeeIdOf(other, language));
});

it.each([
  ['Quill Paving', 'Quill Roofing'],
  ['Quill Paving', 'Quill'],
  ['A. Plum', 'B. Plum'],
  ['AB Paving', 'SA Paving'],
  ['Troop 12', 'Troop 13'],
])('keeps %s and %s apart', (one, other) => {
  expect(payeeIdOf(one, 'en')).not.toBe(payeeIdOf(other, 'en'));
});

interface Payment {
  cents: number;
  payee: string | null;
  currency?: string | null;
  sign?: string;
  state?: 'counted' | 'unknown' | 'rejected' | 'no decision';
}

function paying(name: string, date: string | null, body: string, payments: readonly Payment[]) {
  const items = payments.map(({ cents, payee, currency = 'GBP', state = 'counted', sign = '' }, i) => {
    const sum = { value: cents / 100, currency, verbatim: `${sign}${cents}`, evidence: on(2, 20 * i, 20 * i + 9) };
    if (state === 'no decision')
      return item(i + 1, `Matter ${i}`, { amounts: [{ ...sum, kind: 'expenditure', spent: true }] });
    const kind =
      state === 'unknown' ? ({ kind: 'other', confidence: 0.5 } as const) : ({ kind: 'expenditure' } as const);
    const amounts = [{ ...sum, ...kind, ...(payee && { payee: { name: payee, evidence: on(2) } }) }];
    const outcome = state === 'rejected' ? state : 'adopted';
    return item(i + 1, `Matter ${i}`, { decisions: [decision(i + 1, `Pay ${cents}.`, { outcome, amounts })] });
  });
  return inventedRecord({ name, language: 'en', date, body, items });
}

it('shows one name, and filters decisions by any spelling', async () => {
  const payees = ['QUILL PAVING', 'Quill Paving, Inc.', 'QUILL PAVING', 'Quill Roofing', null];
  const payments = payees.map((payee, i) => ({ cents: 100 * (i + 1), payee }));
  await reading(await catalogueOf(paying('one', '2024-03-04', 'Council', payments)), (db) => {
    expect(listPayees(db, {}).map(({ name, total, decisions }) => [name, total, decisions])).toEqual([
      ['Quill Paving, Inc.', 6, 3],
      [null, 5, 1],
      ['Quill Roofing', 4, 1],
    ]);
    const paidTo = (payee: string) =>
      listDecisions(db, decisionsQuery.parse({ payee })).decisions.map(({ sums }) => sums[0]?.payee);
    expect(paidTo('quill paving ltd')).toEqual(Array(3).fill('Quill Paving, Inc.'));
    expect(paidTo('Roofing')).toEqual(['Quill Roofing']);
    expect(() => paidTo('Quill')).toThrow('Give one of these names: Quill Paving, Inc.; Quill Roofing.');
    expect(() => paidTo('Plum')).toThrow('No payee matches "Plum".');
  });
});

it.each([
  [['USD', 'USD', 'USD'], { USD: 4 }],
  [['USD', 'USD'], { USD: 2, null: 1 }],
  [['USD', 'USD', 'USD', 'CAD'], { USD: 3, CAD: 1, null: 1 }],
  [['GBP', 'GBP', 'GBP'], { GBP: 3, null: 1 }],
])('adds up a plain "$" beside meetings in %j', async (shown, totals) => {
  const records = [...shown, null].map((currency, i) =>
    paying(`m${i}`, `2024-0${i + 1}-04`, 'Council', [{ cents: 100, payee: 'Quill Paving', currency, sign: '$' }]),
  );
  await reading(await catalogueOf(...records), (db) => {
    expect(Object.fromEntries(listPayees(db, {}).map(({ currency, total }) => [currency, total]))).toEqual(totals);
  });
});

const payment = fc.record({
  cents: fc.integer({ min: -500, max: 9_000_000 }),
  payee: fc.constantFrom(null, 'Quill Paving', 'QUILL PAVING LTD', 'Quill Roofing', 'A. Plum', '&'),
  currency: fc.constantFrom('GBP', 'GBP', 'EUR', null),
  state: fc.constantFrom('counted', 'counted', 'unknown', 'rejected', 'no decision'),
});
const meeting = fc.record({
  date: fc.constantFrom(null, '2022-03-04', '2023-03-04', '2023-09-04', '2024-03-04'),
  body: fc.constantFrom('Council', 'Harbour Committee'),
  payments: fc.array(payment, { minLength: 1, maxLength: 8 }),
});

it('gives totals by payee that, with the sums that have none, equal the totals by year', async () => {
  const cents = (values: readonly number[]) => values.reduce((sum, value) => sum + Math.round(100 * value), 0);
  const property = fc.property(fc.array(meeting, { minLength: 2, maxLength: 6 }), async (meetings) => {
    const records = meetings.map(({ date, body, payments }, i) => paying(`m${i}`, date, body, payments));
    await reading(await catalogueOf(...records), (db) => {
      const { years } = listSpending(db);
      const ofOneYear = years.flatMap(({ bodyId, year }) =>
        bodyId && year ? { body: bodyId, from: year, until: year } : [],
      );
      for (const scope of [{} as Partial<(typeof ofOneYear)[number]>, ...ofOneYear]) {
        const payees = listPayees(db, scope);
        const own = years.filter(({ bodyId, year }) => !scope.body || (bodyId === scope.body && year === scope.from));
        for (const currency of ['GBP', 'EUR', null])
          for (const figure of ['total', 'confirmedTotal', 'unknownTotal'] as const) {
            const [byPayee, byYear] = [payees, own].map((rows) =>
              cents(rows.filter((row) => row.currency === currency).map((row) => row[figure])),
            );
            expect(byPayee).toBe(byYear);
          }
        for (const { id, currency, total } of payees) {
          const query = { ...scope, payee: id ?? noPayee, currency: currency ?? undefined, amounts: 'all' };
          const { amounts } = listAmounts(db, amountsQuery.parse(query));
          expect(cents(amounts.map(({ value }) => value))).toBe(cents([total]));
        }
      }
    });
  });
  await fc.assert(property, { seed: 7, numRuns: 12 });
});
