// A filter for what was adopted finds it also if it was amended, and counts tell business from procedure.
import { expect, it } from 'vitest';
import { countTable } from '#apps/cli/views/decisions-view.ts';
import { facetsOf } from '#catalogue/browse/facets.ts';
import { listDecisions } from '#catalogue/decisions/list.ts';
import { decisionsQuery } from '#catalogue/decisions/options.ts';
import { search } from '#catalogue/search/search.ts';
import { catalogueOf, reading } from './archive.ts';
import { decision, inventedRecord, item } from './invented.ts';

const entries = [
  ['Grants policy', 'adopted', 'business'],
  ['Dog policy', 'adopted-amended', 'business'],
  ['Busking policy', 'rejected', 'business'],
  ['Adjournment', 'adopted', 'procedure'],
] as const;
const record = inventedRecord({
  ...{ name: 'march', language: 'en', organization: 'Wrenfield', body: 'Town Council', date: '2024-03-12' },
  items: entries.map(([title, outcome, kind], at) =>
    item(at + 1, title, { decisions: [decision(at + 1, `Motion on the ${title}.`, { outcome, kind })] }),
  ),
});
const list = async (query: object) =>
  reading(await catalogueOf(record), (db) => listDecisions(db, decisionsQuery.parse(query)));

it('lists and counts what was adopted as amended', async () => {
  const { decisions, facets } = await list({ outcome: 'adopted', kind: 'business', facets: true });
  expect(decisions.map(({ title }) => title)).toEqual(['Grants policy', 'Dog policy']);
  expect(facets?.outcome[0]).toEqual({ value: 'adopted', count: 2, selected: true });
  expect((await list({ outcome: 'adopted-amended' })).total).toBe(1);
});

it('searches it', async () => {
  reading(await catalogueOf(record), (db) => {
    for (const kind of [undefined, 'business'])
      expect(search(db, 'policy', { outcome: 'adopted', kind }, 10).total).toBe(2);
    expect(facetsOf(db, { q: 'policy' }).outcome).toEqual([
      { value: 'adopted', count: 2 },
      { value: 'adopted-amended', count: 1 },
      { value: 'rejected', count: 1 },
    ]);
  });
});

it('counts business beside the total, unless a kind is chosen', async () => {
  const page = await list({ countBy: 'year' });
  expect(page).toMatchObject({ total: 4, business: 3 });
  expect(countTable('year', page)).toEqual({ columns: ['year', 'decisions', 'business'], rows: [['2024', 4, 3]] });
  expect(countTable('year', await list({ countBy: 'year', kind: 'business' })).rows).toEqual([['2024', 3]]);
});
