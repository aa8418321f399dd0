// A search feed has the kinds and totals that the lists of decisions and spending have.
import { afterAll, expect, it } from 'vitest';
import type { SearchDocument } from '../../exports/search/item-document.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import type { Item, MinutesRecord } from '../../schemas/record.ts';
import { decision, inventedRecord, item, section, storeOf } from '../catalogue/invented.ts';
import { exported, removeFolders } from './exporting.ts';

afterAll(removeFolders);

const minutes = (name: string, date: string, items: Item[], more: Partial<MinutesRecord> = {}) =>
  inventedRecord({ name, language: 'en', organization: 'Wrenfield', body: 'Town Council', date, items, more });

async function hitsOf(store: Store): Promise<SearchDocument[]> {
  const { files } = await exported(store, 'meilisearch');
  const lines = [...files].flatMap(([name, bytes]) =>
    name.startsWith('documents-') ? bytes.toString().trim().split('\n') : [],
  );
  return lines.map((line) => JSON.parse(line));
}

it('counts a sum without a decision only in the version that counts', async () => {
  const fence = item(1, 'Fence', {
    sections: [section('The clerk has paid £450 for the repair of the fence by the pond.')],
    amounts: [{ value: 450, currency: 'GBP', verbatim: '£450', kind: 'expenditure', spent: true }],
  });
  const store = await storeOf(minutes('first', '2019-03-12', [fence]), minutes('second', '2019-03-12', [fence]));
  const hits = (await hitsOf(store)).toSorted((one, other) => Number(one.superseded) - Number(other.superseded));
  expect(hits).toMatchObject([
    { superseded: false, sums: [450], expenditure: 450 },
    { superseded: true, sums: [450], expenditure: null },
  ]);
});

it('has the earlier passage of a measure as a step', async () => {
  const passed = (date: string, reading: string) =>
    minutes(date, date, [
      item(1, `Ordinance 2019-14 on parking, ${reading} reading`, {
        decisions: [decision(1, 'Ordinance 2019-14 was passed.', { outcome: 'adopted' })],
      }),
    ]);
  const hits = await hitsOf(await storeOf(passed('2019-03-12', 'first'), passed('2019-04-09', 'second')));
  expect(Object.fromEntries(hits.map(({ date, kindOutcomes }) => [date, kindOutcomes]))).toEqual({
    '2019-03-12': ['step.adopted'],
    '2019-04-09': ['business.adopted'],
  });
});
