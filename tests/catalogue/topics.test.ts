// Filtering and counting decisions and spending by topic.
import { expect, it } from 'vitest';
import { decisionsText } from '#apps/cli/views/decisions-view.ts';
import { listPayees } from '#catalogue/browse/payees.ts';
import { amountsQuery, listAmounts, listSpending } from '#catalogue/browse/spending.ts';
import { listTopicSpending } from '#catalogue/browse/topic-spending.ts';
import { listDecisions } from '#catalogue/decisions/list.ts';
import { decisionsQuery } from '#catalogue/decisions/options.ts';
import type { Topic } from '#schemas/topic.ts';
import { catalogueOf, reading } from './archive.ts';
import { decision, inventedRecord, item } from './invented.ts';

const grants = [
  ['Harbour wall', 100],
  ['Skate park', 20],
  ['Bus shelter', 3],
] as const;

function archiveWith(...topics: Topic[]) {
  const items = grants.map(([title, value], at) => {
    const amounts = [{ value, currency: 'GBP', verbatim: `£${value}`, kind: 'expenditure' as const }];
    const own = { outcome: 'adopted' as const, amounts, ...(topics[at] && { topic: topics[at] }) };
    return item(at + 1, title, { decisions: [decision(at + 1, `Granted £${value}.`, own)] });
  });
  return catalogueOf(inventedRecord({ name: 'March', language: 'en', date: '2024-03-12', items }));
}

const pageOf = (file: string, query: object) => reading(file, (db) => listDecisions(db, decisionsQuery.parse(query)));

it('filters and counts decisions, and says how many have no topic', async () => {
  const file = await archiveWith('transport', 'recreation');
  const page = pageOf(file, { topic: 'transport', countBy: 'year', facets: true });
  expect(page).toMatchObject({ total: 1, decisions: [{ topic: 'transport' }], withoutTopic: 1, hasTopics: true });
  expect(page.facets?.topic.map(({ value }) => value)).toEqual(['none', 'recreation', 'transport']);
  expect(decisionsText(page)).toContain('Without a topic: 1 decision.');
  expect(pageOf(file, { topic: ['none', 'recreation'] }).decisions).toMatchObject([
    { topic: 'recreation' },
    { topic: null },
  ]);
  expect(pageOf(file, { query: 'harbour', countBy: 'topic' }).counts?.topic).toEqual([
    { value: 'transport', count: 1, business: 1 },
    { value: null, count: 0, business: 0 },
  ]);
});

it('offers no filter in an archive without topics, and says how to get them', async () => {
  const page = pageOf(await archiveWith(), { topic: 'transport', facets: true });
  expect(page).toMatchObject({ total: 0, withoutTopic: 3, hasTopics: false, facets: { topic: [] } });
  expect(decisionsText(page)).toMatch(/`minutebook assist`.*`minutebook assist --ask-again`/);
});

it('divides and filters spending', async () => {
  reading(await archiveWith('transport', 'recreation'), (db) => {
    expect(listTopicSpending(db, {})).toMatchObject({
      topics: [
        { topic: 'transport', total: 100 },
        { topic: 'recreation', total: 20 },
        { topic: null, total: 3 },
      ],
      withoutTopic: 1,
    });
    const topic = ['recreation', 'none'] as const;
    const { years } = listSpending(db, topic);
    expect(years).toMatchObject([{ total: 23, decisions: 2 }]);
    expect(listPayees(db, { topic })).toMatchObject([{ id: null, total: 23 }]);
    const query = amountsQuery.parse({ body: years[0]?.bodyId, year: '2024', currency: 'GBP', topic });
    expect(listAmounts(db, query).amounts.map(({ value }) => value)).toEqual([20, 3]);
  });
});
