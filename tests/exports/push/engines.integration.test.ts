// Exports and `push` against real search engines. All tests that need one are here, so that each starts once.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { openChangeFeed } from '#exports/changes/feed.ts';
import { engines } from '#exports/push/engines.ts';
import { pushChanges } from '#exports/push/push.ts';
import { withBackoff } from '#exports/push/retry.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { end, fillFolder, minutebook, start } from '#tests/apps/command.ts';
import { sha256 } from '#tests/pipeline/samples.ts';
import { withBoundary } from '#tests/protected.ts';
import { until } from '#tests/servers/cluster.ts';
import { type MockRequest, startMock } from '#tests/servers/mock.ts';
import { byId, callEngine, indexContent, postExport, searchEnvironment, startEngine } from '#tests/servers/search.ts';
import { openArchive } from '../../../index.ts';
import { emptyFolder, exported, newCatalogue, removeFolders } from '../exporting.ts';
import { inventedRecord, item, keep, storeOf } from '../invented.ts';
import { followingTests } from './following.ts';
import { passageTests } from './passages.ts';
import { volumeOf } from './samples.ts';
import { searchPageTests } from './search-page.ts';
import { upgradeTests } from './upgrades.ts';

afterAll(removeFolders);

const plain = { issues: [], attendanceChanges: [] };
const isUpload = ({ body }: MockRequest): boolean => body.includes('"pageStart":') && body.endsWith('\n');

describe.each(['opensearch', 'meilisearch'] as const)('%s', (engine) => {
  let url: string;
  beforeAll(async () => {
    const server = await startEngine[engine]();
    url = server.url;
    return server.close;
  });

  const open = async (index: string, at = url) =>
    (await engines[engine]())(
      { url: new URL(at), index, environment: searchEnvironment },
      withBackoff({ retries: 3, minTimeout: 1 }, () => undefined),
    );
  const order = async (store: Store, index: string, at = url) => ({
    ...withBoundary(store),
    catalogue: newCatalogue(),
    feed: openChangeFeed(store),
    index: await open(index, at),
    onlyPublic: true,
  });

  /** Returns the number of items. */
  async function expectFullExport(store: Store, index: string, onlyPublic = true): Promise<number> {
    const { text } = await exported(store, engine, { onlyPublic });
    const lines = text(engine === 'opensearch' ? 'bulk-00001.ndjson' : 'documents-00001.ndjson')
      .trim()
      .split('\n');
    const documents = lines.map((line) => JSON.parse(line)).filter(({ id }) => id);
    expect(await indexContent(engine, url, index)).toEqual(byId(documents));
    return documents.length;
  }

  async function forward({ method, url: { pathname, search }, headers, body }: MockRequest) {
    const { authorization = '', 'content-type': type = 'application/json' } = headers;
    const response = await fetch(url + pathname + search, {
      method,
      body: body || null,
      headers: { authorization, 'content-type': type },
    });
    return { status: response.status, body: await response.text(), headers: { 'content-type': 'application/json' } };
  }

  passageTests(engine, () => url);
  followingTests(engine, () => url);
  searchPageTests(engine, () => url);
  upgradeTests(engine, () => url, order, expectFullExport);

  it('accepts the exported files, and push replaces them only with --reset', async () => {
    const store = await storeOf([
      inventedRecord('full'),
      inventedRecord('dansk', { ...plain, language: 'da', items: [item('i1', 'Kloakeringen i byen')] }),
      inventedRecord('hostile', { ...plain, items: [item('i1', '<script>"}\n{"delete":{}}')] }),
    ]);
    const search = async () =>
      engine === 'opensearch'
        ? (await callEngine('GET', `${url}/minutebook-items/_search?q=stemmed.da:kloakering`)).hits.hits
        : (await callEngine('GET', `${url}/indexes/minutebook-items/search?q=kloakering&filter=language=da`)).hits;
    await postExport(engine, url, (await exported(store, engine)).folder);
    expect(await expectFullExport(store, 'minutebook-items', false)).toBe(5);
    expect(await search()).toHaveLength(1);
    const push = await order(store, 'minutebook-items');
    await expect(pushChanges(push)).rejects.toThrow(/did not write.*--reset/);
    await pushChanges({ ...push, reset: true });
    await expectFullExport(store, 'minutebook-items');
    expect(await search()).toHaveLength(1);
  });

  it.runIf(engine === 'meilisearch')('finds other forms of a word, and only the case that has a number', async () => {
    const titles = [
      'Nye bofællesskaber',
      'Salg af seniorbofællesskabet',
      'Køb af grund ved Nord-Syd.',
      'Støtte til hallen',
    ];
    const items = titles.map((title, at) => item(`i${at + 1}`, title, { caseNumber: `00.01.00-A00-${at + 1}-24` }));
    await pushChanges(
      await order(await storeOf([inventedRecord('dansk', { ...plain, language: 'da', items })]), 'words'),
    );
    const found = async (query: string) => {
      const { hits } = await callEngine('GET', `${url}/indexes/words/search?q=${encodeURIComponent(query)}`);
      return hits.map((hit: { item: string }) => hit.item).sort();
    };
    expect(await found('bofællesskab ')).toEqual(['i1', 'i2']);
    expect(await found('00.01.00-A00-3-24')).toEqual(['i3']);
    expect(await found('Hvad blev der besluttet om hal i byen?')).toEqual(['i4']);
    for (const query of ['syd ', 'nord-syd ', '"af grund"']) expect(await found(query)).toEqual(['i3']);
    expect(await found('støte til hallen')).toEqual(['i4']);
  });

  it('splits a batch that a proxy finds too large, and names an item that never fits', async () => {
    const store = await storeOf([inventedRecord('a'), inventedRecord('b')]);
    let maxItems = 0;
    const proxy = await startMock((request) =>
      isUpload(request) && request.body.split('"pageStart":').length - 1 > maxItems
        ? { status: 413, headers: { 'content-type': 'text/html' }, body: '<h1>Request Entity Too Large</h1>' }
        : forward(request),
    );
    const push = await order(store, 'split', proxy.url);
    await expect(pushChanges(push)).rejects.toThrow(/_i\d is too large \(413\)/);
    maxItems = 1;
    await pushChanges(push);
    expect(await expectFullExport(store, 'split')).toBeGreaterThan(1);
  });

  it('is kept up to date by the library', async () => {
    const [folder, files] = [emptyFolder(), emptyFolder()];
    await fillFolder(files, 2);
    vi.stubEnv('MINUTEBOOK_MEILISEARCH_KEY', searchEnvironment.MINUTEBOOK_MEILISEARCH_KEY);
    const archive = await openArchive(folder).finally(vi.unstubAllEnvs);
    onTestFinished(archive.close);
    await archive.import(files, { jobs: 1 });
    const store = await openStore(folder, { create: false });
    const options = { to: engine, url, index: 'library' };
    expect(await archive.push(options)).toMatchObject({ public: true, documents: 2 });
    expect(await expectFullExport(store, 'library')).toBeGreaterThan(1);
    expect(await archive.push(options)).toMatchObject({ documents: 0 });
  });

  if (engine === 'meilisearch')
    it('follows both indexes through a swap and back', async () => {
      const store = await storeOf([inventedRecord('a')]);
      const names = ['live', 'next'];
      for (const name of names) await pushChanges(await order(store, name));
      // On one date they would be versions of one meeting, and the superseded one would be sent too.
      for (const date of ['2024-04-02', '2024-05-07']) {
        const { taskUid } = await callEngine('POST', `${url}/swap-indexes`, JSON.stringify([{ indexes: names }]));
        await until(async () => (await callEngine('GET', `${url}/tasks/${taskUid}`)).status === 'succeeded');
        await keep(store, inventedRecord(date, { meeting: { ...inventedRecord(date).meeting, date } }));
        for (const name of names) {
          expect(await pushChanges(await order(store, name))).toMatchObject({ documents: 1 });
          await expectFullExport(store, name);
        }
      }
    });

  if (engine === 'opensearch') {
    const create = (index: string, definition: object) =>
      callEngine('PUT', `${url}/${index}`, JSON.stringify(definition));

    it('fills an empty index that an administrator made, and resets it through its alias', async () => {
      const settings = {
        number_of_shards: '2',
        number_of_replicas: '0',
        routing: { allocation: { exclude: { zone: 'b' } } },
      };
      await create('made-1', { settings, aliases: { made: {}, reader: {} } });
      await pushChanges(await order(await storeOf([inventedRecord('full')]), 'made'));
      expect((await callEngine('GET', `${url}/made-1`))['made-1'].settings.index).toMatchObject({
        number_of_replicas: '0',
        analysis: { analyzer: { folded: {} } },
      });
      const other = await storeOf([inventedRecord('other', { ...plain, items: [item('i1', 'Drains')] })]);
      await pushChanges({ ...(await order(other, 'made')), reset: true });
      for (const name of ['made', 'made-1', 'reader']) expect(await expectFullExport(other, name)).toBe(1);
      expect((await callEngine('GET', `${url}/made-1`))['made-1'].settings.index).toMatchObject(settings);
    });

    it('leaves no closed or outdated item in the older indexes of an alias after rollovers', async () => {
      await create('rolling-000001', { aliases: { rolling: { is_write_index: true } } });
      const store = await storeOf([inventedRecord('a')]);
      const push = await order(store, 'rolling');
      await pushChanges(push);
      for (const [round, title] of ['Roads', 'Bridges'].entries()) {
        await callEngine('POST', `${url}/rolling/_rollover`);
        const items = [item('i1', 'Staff', { public: false }), item('i2', title)];
        await keep(store, inventedRecord('a', { ...plain, items }), `0.0.${round + 1}-later`);
        await pushChanges(push);
        await expectFullExport(store, 'rolling');
        expect((await callEngine('GET', `${url}/rolling/_count`)).count).toBe(1);
      }
      expect((await callEngine('GET', `${url}/rolling-000003`))['rolling-000003'].mappings.dynamic).toBe('strict');
    });

    it('refuses to reset an alias of several indexes', async () => {
      for (const index of ['both-1', 'both-2']) await create(index, { aliases: { both: {} } });
      const push = await order(await storeOf([inventedRecord('full')]), 'both');
      await expect(pushChanges({ ...push, reset: true })).rejects.toThrow(/alias of several indexes/);
      expect(Object.keys(await callEngine('GET', `${url}/both`))).toHaveLength(2);
    });
  }

  it('equals a full export after imports, a re-extraction, a removal and kill -9', async () => {
    const folder = emptyFolder();
    const run = async (...args: string[]) => {
      const { code, stdout, stderr } = await minutebook(args, folder, searchEnvironment);
      expect(code, stderr).toBe(0);
      return stdout;
    };
    const push = ['push', '--to', engine, '--index', 'lifecycle', '--json', '--url'];
    await fillFolder(path.join(folder, 'in'), 2);
    fs.writeFileSync(path.join(folder, 'in', 'volume.pdf'), await volumeOf('en-parish', 'us-board'));
    await run('import', 'in', '--jobs', '1');
    const store = await openStore(path.join(folder, 'minutes-store'), { create: false });
    expect(JSON.parse(await run(...push, url))).toMatchObject({ documents: 4 });
    await expectFullExport(store, 'lifecycle');

    await run('reextract', '--apply', '--jobs', '1', '--no-split');
    await fillFolder(path.join(folder, 'more'), 3);
    await run('import', 'more/002.pdf');
    // Killed when the engine has the items and the cursor is not yet saved.
    const proxy = await startMock(async (request) => {
      const response = await forward(request);
      if (isUpload(request)) killed.kill('SIGKILL');
      return response;
    });
    const killed = start([...push, proxy.url], folder, searchEnvironment);
    expect((await end(killed)).signal).toBe('SIGKILL');
    await run('remove', sha256(fs.readFileSync(path.join(folder, 'more/002.pdf'))), '--yes');

    const following = start([...push, url, '--follow', '--interval', '0.2'], folder, searchEnvironment);
    onTestFinished(() => void following.kill('SIGKILL'));
    const summaries: { deleted: number }[] = [];
    following.stdout.on('data', (line) => summaries.push(JSON.parse(line)));
    await until(() => summaries.length === 1);
    expect(summaries[0]?.deleted).toBeGreaterThan(3);
    const before = await expectFullExport(store, 'lifecycle');
    await run('remove', sha256(fs.readFileSync(path.join(folder, 'in/000.pdf'))), '--yes');
    await until(() => summaries.length === 2);
    expect(await expectFullExport(store, 'lifecycle')).toBe(before - 3);
    following.kill('SIGTERM');
    expect((await end(following)).code).toBe(0);
    expect(JSON.parse(await run(...push, url))).toMatchObject({ documents: 0, public: true });
  });

  it('deletes items that become closed or vanish, and refills a deleted index', async () => {
    const store = await storeOf([inventedRecord('a')]);
    const push = await order(store, 'closing');
    await pushChanges(push);
    const items = [item('i1', 'Staff', { public: false }), item('i2', 'Roads')];
    await keep(store, inventedRecord('a', { ...plain, items }), '0.0.1-later');
    await pushChanges(push);
    expect(await expectFullExport(store, 'closing')).toBe(1);
    await push.index.drop();
    await pushChanges({ ...push, onlyPublic: false });
    expect(await expectFullExport(store, 'closing', false)).toBe(2);
  });

  it('backs off while the engine is overloaded or behind a failing proxy', async () => {
    const store = await storeOf([inventedRecord('a')]);
    const failures = [
      { status: 429, body: {} },
      { status: 502, body: '<html>Bad Gateway</html>' },
    ];
    const proxy = await startMock((request) => (isUpload(request) && failures.pop()) || forward(request));
    await pushChanges(await order(store, 'overloaded', proxy.url));
    expect(failures).toEqual([]);
    await expectFullExport(store, 'overloaded');
  });

  it('reports an item that is rejected after a 2xx response, and sends it again next time', async () => {
    const store = await storeOf([inventedRecord('a')]);
    const push = { ...(await order(store, 'rejecting')), batchBytes: 1 };
    // OpenSearch rejects the date, and Meilisearch the id.
    const encode: typeof push.index.encode = (one) =>
      push.index.encode(one.item === 'i1' ? { ...one, id: 'bad id', date: 'x' } : one);
    await expect(pushChanges({ ...push, index: { ...push.index, encode } })).rejects.toThrow(/rejected.*bad id/);
    expect(Object.keys(await indexContent(engine, url, 'rejecting'))).toHaveLength(2);
    await pushChanges(push);
    expect(await expectFullExport(store, 'rejecting')).toBe(3);
  });
});
