// Every sum of a decision is in one figure of spending, or is listed as left out with its reason.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { listLargest } from '#catalogue/browse/largest-sums.ts';
import { amountsQuery, listAmounts, listLeftOut, listSpending } from '#catalogue/browse/spending.ts';
import { amountKind } from '#schemas/decision.ts';
import { type Amount, type Outcome, outcome } from '#schemas/record.ts';
import { catalogueOf, reading } from './archive.ts';
import { decision, inventedRecord, item } from './invented.ts';

type Case = readonly [Outcome, ...Partial<Amount>[]];

function meetingOf(cases: readonly Case[], name = 'a', date = '2024-03-04') {
  const items = cases.map(([outcome, ...sums], at) => {
    const amounts = sums.map(({ value = 900, ...sum }) => ({
      value,
      currency: 'DKK',
      verbatim: `${value} kr.`,
      confidence: 0.9,
      ...sum,
    }));
    return item(at + 1, `Sag ${at}`, {
      decisions: [decision(at + 1, 'Der bevilges penge til hallen.', { outcome, amounts })],
    });
  });
  return inventedRecord({ name, date, items });
}

const byPerson = { confidence: 1, confirmed: { kind: 'correction' } } as const;

it.each<[string, Case]>([
  ['not-adopted', ['referred', { kind: 'expenditure' }]],
  ['income', ['adopted', { kind: 'income' }]],
  ['fee', ['adopted', { kind: 'fee' }]],
  ['other', ['adopted', { kind: 'other' }]],
  ['part', ['adopted', { kind: 'other' }, { kind: 'expenditure', value: 400 }]],
  ['person', ['adopted', { kind: 'other', ...byPerson }]],
])('gives the reason %s, and offers the sum unless a person has left it out', async (reason, own) => {
  await reading(await catalogueOf(meetingOf([own])), (db) => {
    expect(listLeftOut(db, {})).toMatchObject([{ value: 900, reason }]);
    expect(listLargest(db, { currency: 'DKK', status: 'left-out', limit: 5 }).sums).toMatchObject(
      reason === 'person' ? [] : [{ value: 900, status: 'left-out', amount: { reason } }],
    );
  });
});

it('has every sum in exactly one figure or list, whatever its kind and outcome', async () => {
  const sum = fc
    .tuple(
      fc.record({
        value: fc.constantFrom(300, 1200.5, 3_200_000),
        currency: fc.constantFrom('DKK', 'EUR', null),
        kind: fc.constantFrom(...amountKind.options, 'expenditure' as const),
      }),
      fc.constantFrom<Partial<Amount>>({}, { confidence: 0.5 }, byPerson, { confirmed: { kind: 'model' } }),
    )
    .map(([own, more]) => ({ ...own, ...more }));
  const decided = fc
    .tuple(
      fc.oneof(fc.constant('adopted' as const), fc.constantFrom(...outcome.options)),
      fc.array(sum, { minLength: 1, maxLength: 3 }),
    )
    .map(([result, sums]): Case => [result, ...sums]);
  const meetings = fc.array(fc.array(decided, { minLength: 1, maxLength: 8 }), { minLength: 1, maxLength: 3 });
  const property = fc.property(meetings, async (all) => {
    const records = all.map((cases, at) => meetingOf(cases, `m${at}`, ['2024-03-04', '2024-04-08', '2025-01-06'][at]));
    await reading(await catalogueOf(...records), (db) => {
      const { years, leftOut } = listSpending(db);
      const listed = ({ bodyId, year, currency }: (typeof leftOut | typeof years)[number], status: string) =>
        listAmounts(
          db,
          amountsQuery.parse({ body: bodyId ?? undefined, year, currency: currency ?? undefined, status }),
        ).amounts;
      const inFigures = years.flatMap((row) => {
        const lists = [listed(row, 'counted'), listed(row, 'unknown')];
        expect(lists.map((list) => list.reduce((total, { value }) => total + value, 0))).toEqual([
          row.total,
          row.unknownTotal,
        ]);
        return lists.flat();
      });
      const omitted = leftOut.flatMap((row) => listed(row, 'left-out'));
      expect(omitted).toHaveLength(leftOut.reduce((count, { sums }) => count + sums, 0));
      expect([...inFigures.filter(({ reason }) => reason), ...omitted.filter(({ reason }) => !reason)]).toEqual([]);
      const ids = [...inFigures, ...omitted].map(({ id }) => id);
      const count = all.flat().reduce((total, own) => total + own.length - 1, 0);
      expect([ids.length, new Set(ids).size, listLeftOut(db, {}).length]).toEqual([count, count, omitted.length]);
    });
  });
  await fc.assert(property, { seed: 4, numRuns: 25 });
});
