// What one more document costs a server's datasets, indexes and website, in requests to the store and in files.
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Archive } from '#operations/archive/archive.ts';
import { openLocalResources } from '#operations/archive/local.ts';
import { doneEvent } from '#pipeline/jobs/workers/batch.ts';
import { blankResult } from '#pipeline/jobs/workers/result.ts';
import { completeArrivals } from '#pipeline/store/records/arrivals.ts';
import { openRunLog } from '#pipeline/store/records/run-log.ts';
import { board, meeting } from '../../catalogue/club.ts';
import { inventedVersion, item, keep, storeOf } from '../../catalogue/invented.ts';
import { scratchFolder } from '../../scratch.ts';
import { meilisearchKey, startMeilisearch } from '../../servers/meilisearch.ts';
import { jsonIn } from './reader.ts';

const sizes = [10, 100];

const minutes = (number: number) =>
  meeting(number, board, {
    name: `minutes-${number}`,
    date: new Date(Date.UTC(1960, 0, 7 * number + 1)).toISOString().slice(0, 10),
    items: [item(1, `Plot ${number}`)],
  });

async function costAmong(size: number, url: string, withOthers: boolean) {
  const store = await storeOf(...Array.from({ length: size }, (_, number) => minutes(number)));
  await completeArrivals(store);
  const [catalogue, out] = [`${size}.sqlite`, `data-${size}`].map((name) => path.join(scratchFolder(), name)) as [
    string,
    string,
  ];
  const spies = (['get', 'stat', 'open', 'putIfAbsent', 'replace', 'delete', 'list'] as const).map((verb) =>
    vi.spyOn(store, verb),
  );
  await using archive = new Archive(await openLocalResources({ store: '', catalogue, jobs: 1 }, store));
  await archive.run('export', { to: 'json', out });
  await archive.run('push', { to: 'meilisearch', url, index: `among-${size}-${withOthers}` });
  if (withOthers) {
    await archive.run('export', { to: 'json', out: `${out}-all`, all: true });
    await archive.run('push', { to: 'meilisearch', url, index: `all-among-${size}`, all: true });
    await archive.run('publish', { out: `${out}-site`, unreviewed: true, pdf: false });
  }
  await archive.run('updateOutputs', { logs: 'restart' });
  const [record, log] = [minutes(size), openRunLog(store)];
  await keep(store, record);
  log.write(doneEvent(record.file, inventedVersion, { ...blankResult, status: 'read' }));
  await log.flush();
  const before = new Set(jsonIn(out, 'datapackage.json').resources.map((each: object) => JSON.stringify(each)));
  for (const spy of spies) spy.mockClear();
  const { outputs } = await archive.run('updateOutputs', { logs: 'follow' });
  expect(outputs.map(({ kind, state, count }) => `${kind} ${state} ${count}`).sort()).toEqual([
    ...Array(withOthers ? 2 : 1).fill(`dataset updated ${size + 1}`),
    ...Array(withOthers ? 2 : 1).fill('index updated 1'),
    ...(withOthers ? [`site updated ${size + 1}`] : []),
  ]);
  const keys = spies.flatMap(({ mock }) => mock.calls.map(([key]) => key));
  expect(keys.filter((key) => /^(?:originals|records|history|publication|arrivals)\/$/.test(key))).toEqual([]);
  const files = jsonIn(out, 'datapackage.json').resources.filter((each: object) => !before.has(JSON.stringify(each)));
  return keys.length + files.length;
}

it.each([false, true])(
  'costs no more in a larger archive, and does not list it (other outputs: %s)',
  async (withOthers) => {
    const search = await startMeilisearch();
    onTestFinished(() => search.close());
    vi.stubEnv('MINUTEBOOK_MEILISEARCH_KEY', meilisearchKey);
    vi.stubEnv('XDG_CACHE_HOME', scratchFolder());
    const [small = 0, large] = await Array.fromAsync(sizes, (size) => costAmong(size, search.url, withOthers));
    expect(large).toBeLessThanOrEqual(1.1 * small);
  },
);
