// The review status that an assistant is given with each fact.
import { expect, it } from 'vitest';
import { facts } from '#catalogue/citations/facts.ts';
import type { Amount, MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, reading } from '../catalogue/archive.ts';
import { decision, inventedRecord, item } from '../catalogue/invented.ts';

it('calls only what a person has confirmed corrected', async () => {
  const sum: Amount = { value: 400, currency: 'DKK', verbatim: '400 kr.', kind: 'expenditure', confidence: 0.9 };
  const counted: Amount = { ...sum, value: 700, confidence: 1, confirmed: { kind: 'correction' } };
  const items = [
    item(1, 'Bænk', { decisions: [decision(1, 'Bevilget.', { confidence: 1, amounts: [sum, counted] })] }),
    item(2, 'Sti', { decisions: [decision(2, 'Godkendt.', { confirmed: { outcome: 'correction' } })] }),
  ];
  const record: MinutesRecord = {
    ...inventedRecord({ name: 'a', items }),
    review: { status: 'corrected', unanchored: [], openedItems: [], closedText: [], closedNames: [] },
  };
  const statuses = reading(await catalogueOf(record), (db) =>
    [
      facts(db, 'decisions', 'item = ?1', `${record.id}.i1`),
      facts(db, 'amounts', 'decision = ?1', `${record.id}.i1.d1`),
      facts(db, 'decisions', 'item = ?1', `${record.id}.i2`),
      facts(db, 'actions', 'item = ?1', `${record.id}.none`),
    ].map((rows) => rows.map(({ review }) => review)),
  );
  expect(statuses).toEqual([['offline'], ['offline', 'corrected'], ['corrected'], []]);
});
