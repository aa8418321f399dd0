// The keys that tell a reader of the store alone which record or failure is current, and failures in the change feed.
import * as fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { openChangeFeed } from '#exports/changes/feed.ts';
import { settleFault } from '#pipeline/jobs/workers/document.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { updateAllCurrentKeys, updateCurrentKeys, wrongCurrentKeys } from '#pipeline/store/records/current-keys.ts';
import { appendRequest } from '#pipeline/store/records/history.ts';
import { deleteFile } from '#pipeline/store/records/removal.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { requestImport } from '#pipeline/store/records/requests.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { assumeProtected } from '#tests/protected.ts';
import { importFile, keysIn, meetingsIn, runFile, single, volume } from './samples.ts';

const whole = resolveConfiguration({ split: false });
let store: Store;
beforeEach(() => {
  store = openMemoryStore();
});

const currentOf = async (id: string) =>
  JSON.parse(Buffer.from((await store.get(`current/${id}.json`)) ?? 'null').toString());
const allKeys = async () => (await keysIn(store)).filter((key) => key.startsWith('current/'));

async function fail(configuration = defaultConfiguration, attemptsBefore = 0) {
  const build = buildWith(configuration);
  await store.putIfAbsent(keys.original(single.id), single.bytes);
  await requestImport(store, single.id, build.version);
  const task = { original: single.original, attemptsBefore, deliver: false };
  await settleFault(task, { code: 'limit', message: 'Too long.', stage: 'read' }, { store, build });
  return keys.failure(single.id, build.version, attemptsBefore);
}

describe('the current key', () => {
  it('follows a volume that is split, read whole, split again and removed', async () => {
    await importFile(store);
    const meetings = await meetingsIn(store);
    const expected = meetings.map(({ id, ref }, at) => ({
      id,
      file: volume.id,
      record: ref.key,
      text: keys.text(id, ref.version),
      failure: null,
      laterMeetings: at === 0 ? meetings.slice(1).map((later) => later.id) : [],
    }));
    const found = () => Array.fromAsync(meetings, ({ id }) => currentOf(id));
    expect(await found()).toEqual(expected);
    await importFile(store, volume, whole);
    const record = keys.record(volume.id, buildWith(whole).version);
    expect(await found()).toMatchObject([{ record, laterMeetings: [] }, null, null]);
    expect(await importFile(store)).toBeNull();
    expect(await found()).toEqual(expected);
    await deleteFile(store, volume.id);
    expect(await allKeys()).toEqual([]);
  });

  it('names a failure, the record of its retry, and both if a later reading fails', async () => {
    const failure = await fail();
    expect(await currentOf(single.id)).toMatchObject({ record: null, text: null, failure });
    await runFile(store, single, { attemptsBefore: 1 });
    const record = keys.record(single.id, buildWith(defaultConfiguration).version);
    expect(await currentOf(single.id)).toMatchObject({ record, failure: null });
    const later = await fail(whole);
    expect(await currentOf(single.id)).toMatchObject({ record, failure: later });
  });

  it('is right after any interleaving of writers', async () => {
    const options = [whole, defaultConfiguration];
    for (const configuration of options) await importFile(store, volume, configuration);
    await fc.assert(
      fc.property(fc.scheduler(), async (scheduler) => {
        const slow = { ...store, replace: delayed(store.replace), delete: delayed(store.delete) };
        function delayed<Args extends unknown[]>(write: (...args: Args) => Promise<void>) {
          return (...args: Args) => scheduler.schedule(Promise.resolve()).then(() => write(...args));
        }
        const writers = [...options, ...options].map(async (configuration) => {
          await scheduler.schedule(Promise.resolve());
          await appendRequest(store, await documentState(store, volume.id), buildWith(configuration).version);
          await updateCurrentKeys(slow, volume.id);
        });
        let isDone = false;
        const all = Promise.all(writers).finally(() => {
          isDone = true;
        });
        while (!isDone) {
          await new Promise(setImmediate);
          if (scheduler.count() > 0) await scheduler.waitNext(1);
        }
        await all;
        expect(await wrongCurrentKeys(store)).toEqual([]);
      }),
      { seed: 1, numRuns: 40 },
    );
  });

  it('is written for a whole store where it is missing, stale or left over, once', async () => {
    await importFile(store);
    await importFile(store, single);
    const before = await Array.fromAsync(await allKeys(), (key) => store.get(key));
    const [, second] = await meetingsIn(store).then((all) => all.filter(({ file }) => file.sha256 === volume.id));
    await store.delete(`current/${second?.id}.json`);
    for (const id of [single.id, 'f'.repeat(64)]) await store.replace(`current/${id}.json`, Buffer.from('{'));
    expect([await updateAllCurrentKeys(store), await updateAllCurrentKeys(store)]).toEqual([3, 0]);
    expect(await Array.fromAsync(await allKeys(), (key) => store.get(key))).toEqual(before);
  });
});

it('has failures in the change feed only for a reader who asks', async () => {
  const feed = openChangeFeed(store);
  await fail();
  const start = await feed.head();
  const first = await feed.withFailures(start);
  expect(first.changes).toMatchObject([
    { op: 'failure', document: single.id, failure: { code: 'limit', attempts: 1, file: { name: 'trust.pdf' } } },
  ]);
  expect((await openChangeFeed(store).withFailures(first.cursor)).changes).toEqual([]);
  expect((await feed.since(null)).changes).toEqual([]);
  expect((await feed.since(null, undefined, await assumeProtected(store))).changes).toEqual([]);
  await fail(defaultConfiguration, 1);
  const second = await feed.withFailures(first.cursor);
  expect(second.changes).toMatchObject([{ op: 'failure', failure: { attempts: 2 } }]);
  await runFile(store, single, { attemptsBefore: 2 });
  for (const cursor of [second.cursor, null])
    expect((await feed.withFailures(cursor)).changes).toMatchObject([{ op: 'upsert' }, { op: 'resolved' }]);
  expect((await feed.since(second.cursor)).changes).toMatchObject([{ op: 'upsert' }]);
});
