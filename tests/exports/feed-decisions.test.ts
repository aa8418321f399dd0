// A search feed has the kinds and totals that the lists of decisions and spending have.
import { afterAll, expect, it } from 'vitest';
import type { SearchDocument } from '#exports/search/item-document.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Decision, Item, MinutesRecord } from '#schemas/record.ts';
import { decision, inventedRecord, item, section, storeOf, vote } from '../catalogue/invented.ts';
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
  expect(await hitsOf(store)).toMatchObject([{ superseded: false, sums: [450], expenditure: 450 }]);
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

type Motion = [kind: Decision['kind'], outcome: Decision['outcome'], yes?: number, no?: number];

async function hitOf(...motions: Motion[]): Promise<SearchDocument | undefined> {
  const decisions = motions.map(([kind, outcome, yes], at) =>
    decision(1, `Motion ${at + 1}.`, { id: `i1.d${at + 1}`, kind, outcome, votes: yes ? [`i1.v${at + 1}`] : [] }),
  );
  const votes = motions.flatMap(([, , yes, no = 0], at) =>
    yes ? vote(1, [], { id: `i1.v${at + 1}`, counts: { yes, no, abstain: null, absent: null } }) : [],
  );
  const [hit] = await hitsOf(await storeOf(minutes('budget', '2024-03-12', [item(1, 'Budget', { decisions, votes })])));
  return hit;
}

it.each<[string, number | null, ...Motion[]]>([
  ['a lost amendment', 4, ['step', 'rejected', 1, 4], ['business', 'adopted', 4, 1]],
  ['a carried amendment', 5, ['step', 'adopted', 3, 2], ['business', 'adopted-amended', 5, 0]],
  ['a lost rival motion', 4, ['business', 'adopted', 4, 1], ['business', 'rejected', 1, 4]],
  ['no count of the main motion', null, ['step', 'rejected', 1, 4], ['business', 'adopted']],
  ['a defeat', 2, ['business', 'rejected', 2, 3]],
])('has the deciding vote of an item with %s', async (_, yes, ...motions) => {
  expect((await hitOf(...motions))?.yes).toBe(yes);
});

it('lets a filter for `adopted` find what was adopted as amended', async () => {
  expect(await hitOf(['business', 'adopted-amended'])).toMatchObject({
    outcomes: ['adopted-amended', 'adopted'],
    kindOutcomes: ['business.adopted-amended', 'business.adopted'],
  });
});
