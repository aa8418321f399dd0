// Indexes that earlier releases filled are brought up to date. engines.integration.test.ts runs this for each engine.
import { expect, it } from 'vitest';
import { settings as meilisearchSettings } from '#exports/meilisearch/meilisearch.ts';
import { indexDefinition } from '#exports/opensearch/index-template.ts';
import { pushChanges } from '#exports/push/push.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { callEngine, indexContent } from '#tests/servers/search.ts';
import { inventedRecord, item, storeOf, vote } from '../invented.ts';
import { addedIn016, asReleased } from './samples.ts';

export function upgradeTests(
  engine: 'opensearch' | 'meilisearch',
  urlOf: () => string,
  order: (store: Store, index: string) => Promise<Parameters<typeof pushChanges>[0]>,
  expectFullExport: (store: Store, index: string) => Promise<number>,
): void {
  it.each(['new', 'integer'])('takes three billion votes into an index that is %s', async (name) => {
    const votes = [vote('i1.v1', { counts: { yes: 3e9, no: 12, abstain: 0, absent: null } })];
    const store = await storeOf([inventedRecord('shares', { items: [item('i1', 'Dividend', { votes })] })]);
    const earlier = JSON.stringify(indexDefinition()).replaceAll('"long"', '"integer"');
    if (engine === 'opensearch' && name === 'integer') await callEngine('PUT', `${urlOf()}/${name}`, earlier);
    await pushChanges(await order(store, name));
    expect(Object.values(await indexContent(engine, urlOf(), name))).toMatchObject([{ yes: 3e9, no: 12 }]);
    if (engine === 'opensearch' && name === 'new')
      expect((await callEngine('GET', `${urlOf()}/new/_count?q=yes:>2999999999`)).count).toBe(1);
  });

  it('brings an index that 0.15.0 filled up to date without a reset', async () => {
    const url = urlOf();
    const store = await storeOf([inventedRecord('full')]);
    const push = await order(store, 'released');
    const { settings, mappings } = indexDefinition();
    const definition = { settings, mappings: { ...mappings, properties: asReleased(mappings.properties) } };
    if (engine === 'opensearch') await callEngine('PUT', `${url}/released`, JSON.stringify(definition));
    const { cursor } = await pushChanges({
      ...push,
      index: { ...push.index, configure: async () => undefined, encode: (one) => push.index.encode(asReleased(one)) },
    });
    const { identity } = await push.index.open();
    await push.index.saveState({ format: 1, identity, version: '0.15.0-0123456789abcdef', public: true, cursor });
    expect(JSON.stringify(await indexContent(engine, url, 'released'))).not.toContain('dateNumber');
    await pushChanges(push);
    const count = await expectFullExport(store, 'released');
    const hits =
      engine === 'opensearch'
        ? (await callEngine('GET', `${url}/released/_search?q=dateNumber:>19000101`)).hits.hits
        : (await callEngine('GET', `${url}/indexes/released/search?filter=dateNumber>19000101`)).hits;
    expect([hits.length, (await push.index.open()).identity]).toEqual([count, identity]);
  });

  it("brings an index that 0.16.0 filled up to date without a reset, and keeps an administrator's settings", async () => {
    const url = urlOf();
    const store = await storeOf([inventedRecord('full')]);
    const push = await order(store, 'tuned');
    const as016 = <Fields extends object>(fields: Fields) => asReleased(fields, addedIn016);
    const send = (method: string, route: string, body: object) => callEngine(method, url + route, JSON.stringify(body));
    const { settings, mappings } = indexDefinition();
    if (engine === 'opensearch')
      await send('PUT', '/tuned', { settings, mappings: { ...mappings, properties: as016(mappings.properties) } });
    const { cursor } = await pushChanges({
      ...push,
      index: { ...push.index, configure: async () => undefined, encode: (one) => push.index.encode(as016(one)) },
    });
    const title = { type: 'text', analyzer: 'folded', copy_to: ['everything'], fields: { exact: { type: 'keyword' } } };
    const ownMapping = {
      dynamic: 'false',
      _meta: { owner: 'search team' },
      properties: { title, everything: { type: 'text' } },
    };
    const released = meilisearchSettings.filterableAttributes.filter((name) => name in as016({ [name]: 1 }));
    const ownSettings = {
      searchableAttributes: ['text', 'keywords', 'title'],
      filterableAttributes: [...released, 'approval'],
      sortableAttributes: ['date', 'dateNumber', 'order', 'pageStart'],
      synonyms: { bridge: ['footbridge'] },
    };
    if (engine === 'meilisearch') await send('PATCH', '/indexes/tuned/settings', ownSettings);
    else await send('PUT', '/tuned/_mapping', ownMapping);
    const { identity } = await push.index.open();
    await push.index.saveState({ format: 1, identity, version: '0.16.0-0123456789abcdef', public: true, cursor });
    expect(JSON.stringify(await indexContent(engine, url, 'tuned'))).not.toContain('kindOutcomes');

    await pushChanges(push);
    await expectFullExport(store, 'tuned');
    expect((await push.index.open()).identity).toBe(identity);
    if (engine === 'opensearch') {
      expect((await callEngine('GET', `${url}/tuned/_mapping`)).tuned.mappings).toMatchObject(ownMapping);
      expect(
        (await callEngine('GET', `${url}/tuned/_count?q=kindOutcomes:business.adopted-amended`)).count,
      ).toBeGreaterThan(0);
      return;
    }
    const expectKept = async (searchableAttributes: unknown) =>
      expect(await callEngine('GET', `${url}/indexes/tuned/settings`)).toMatchObject({
        ...ownSettings,
        searchableAttributes,
        filterableAttributes: expect.arrayContaining([...ownSettings.filterableAttributes, 'payees']),
        sortableAttributes: expect.arrayContaining([...ownSettings.sortableAttributes, 'expenditure']),
      });
    await expectKept(['text', 'keywords', 'title', 'payees', 'stems']);
    expect(
      (await callEngine('GET', `${url}/indexes/tuned/search?filter=kindOutcomes=business.adopted-amended`)).hits,
    ).not.toEqual([]);
    await pushChanges({ ...push, reset: true });
    await expectKept(expect.arrayContaining(ownSettings.searchableAttributes));
  });
}
