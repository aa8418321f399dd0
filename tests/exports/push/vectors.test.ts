// `--reset` keeps what a team has set up for vectors. The engines that other tests start have no vector search.
import { expect, it } from 'vitest';
import { indexDefinition } from '#exports/opensearch/index-template.ts';
import { openIndex } from '#exports/push/meilisearch.ts';
import { description, newIndexBody } from '#exports/push/opensearch-definition.ts';
import { withBackoff } from '#exports/push/retry.ts';
import { startMock } from '#tests/servers/mock.ts';

it('copies the vector field and its settings to a new OpenSearch index', () => {
  const embedding = { type: 'knn_vector', dimension: 384 };
  const kept = { knn: 'true', 'knn.algo_param': { ef_search: '100' } };
  const earlier = description.parse({
    settings: { index: { uuid: 'one', creation_date: '1', ...kept } },
    mappings: { properties: { embedding, foreign: { type: 'text' } } },
  });
  const { settings, mappings } = indexDefinition(true);
  expect(newIndexBody(indexDefinition(true), earlier)).toEqual({
    settings: { ...settings, ...kept },
    mappings: { ...mappings, properties: { ...mappings.properties, embedding } },
    aliases: {},
  });
});

it('copies the fields that a pipeline may fill, and the settings that kept fields and analysers need', () => {
  const added = { loaded: { type: 'date' }, summary: { type: 'text', similarity: 'short' } };
  const kept = { default_pipeline: 'embed', max_ngram_diff: '7', similarity: { short: { type: 'BM25', b: '0' } } };
  const earlier = description.parse({ settings: { index: { uuid: 'one', ...kept } }, mappings: { properties: added } });
  expect(newIndexBody(indexDefinition(), earlier)).toMatchObject({ settings: kept, mappings: { properties: added } });
});

it.each([
  [{ minutes: { source: 'ollama' } }, '/indexes/items/documents'],
  [{}, '/indexes/items/documents'],
])('resets a Meilisearch index with the embedders %j by deleting %s', async (embedders, expected) => {
  const deleted: string[] = [];
  const engine = await startMock(({ method, url: { pathname } }) => {
    if (method === 'DELETE') deleted.push(pathname);
    const others = { createdAt: '2024', primaryKey: 'id', taskUid: 1, status: 'succeeded' };
    return { status: 200, body: pathname.endsWith('/embedders') ? embedders : others };
  });
  const attempt = withBackoff({ retries: 0 }, () => undefined);
  await openIndex({ url: new URL(engine.url), index: 'items', environment: {} }, attempt).drop();
  expect(deleted).toEqual([expected]);
});
