import { beforeEach, describe, expect, it } from 'vitest';
import { inventoryOf } from '#catalogue/inventory.ts';
import { openChangeFeed } from '#exports/changes/feed.ts';
import { verifyStore } from '#operations/verify.ts';
import { differencesInFile } from '#pipeline/jobs/reextract/differences.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import { planMeetings } from '#pipeline/stages/edits/plan.ts';
import { optionsOfVersion, storeOptions } from '#pipeline/stages/edits/stored-options.ts';
import { offerToDocument } from '#pipeline/stages/profiles/assignment.ts';
import { addProfiles } from '#pipeline/stages/profiles/repository.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { takeBacklog } from '#pipeline/store/records/backlog.ts';
import { documentState, findDocument } from '#pipeline/store/records/repository.ts';
import { selectForRetry } from '#pipeline/store/records/retry-selection.ts';
import { statusOf } from '#pipeline/store/records/status.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { clubProfile } from '../profiles/samples.ts';
import { importFile, keysIn, killedAfter, meetingsIn, runFile, volume } from './samples.ts';

const { version } = buildWith(defaultConfiguration);
const allDates = ['2020-05-04', '2021-05-04', '2022-05-04'];
let store: Store;

const dates = async (from = store) => (await meetingsIn(from)).map(({ meeting }) => meeting.date);
const faults = async (repair = false) =>
  (await Array.fromAsync(verifyStore(store, { repair }))).filter(({ fault }) => fault);
const editBoundary = (data: object) => appendInput(store, volume.id, () => ({ kind: 'boundary', at: null, data }));
const startOfLast = async () => (await readMeeting(store, (await meetingsIn(store))[2]?.id ?? '')).range?.from;

const recordKeys = async () => (await keysIn(store)).filter((key) => key.startsWith('records/'));

/** Replaces the store with one that has only the PDF. */
async function withOriginal(): Promise<Store> {
  store = openMemoryStore();
  await store.putIfAbsent(keys.original(volume.id), volume.bytes);
  return store;
}

beforeEach(async () => {
  store = openMemoryStore();
  await importFile(store);
});

describe('a volume', () => {
  it('gives one record per meeting, with the page numbers of the PDF', async () => {
    const meetings = await meetingsIn(store);
    expect(await dates()).toEqual(allDates);
    expect(meetings.map(({ id }) => id === volume.id)).toEqual([true, false, false]);
    expect(meetings.map(({ file, items }) => [file.sha256, file.part, items[0]?.pageStart])).toEqual(
      [1, 2, 3].map((page) => [volume.id, { firstPage: page, lastPage: page }, page]),
    );
    expect(await statusOf(store, version)).toMatchObject({ documents: 3, read: 3, bytes: volume.bytes.length });
    expect(await faults()).toEqual([]);
    expect(await importFile(store)).toBeNull();
  });

  it('is stored alike by the jobs of a cluster', async () => {
    const cluster = openMemoryStore();
    await cluster.putIfAbsent(keys.original(volume.id), volume.bytes);
    for (const kind of ['read', 'extract', 'emit'] as const) await runFile(cluster, volume, { part: { kind } });
    expect(await meetingsIn(cluster)).toEqual(await meetingsIn(store));
  });

  it('shows no meeting after a kill before its manifest, and all after a rerun', async () => {
    const complete = await keysIn(store);
    let writes = 0;
    for (; ; writes++) {
      const fresh = openMemoryStore();
      const result = await importFile(killedAfter(fresh, writes)).catch(() => undefined);
      if (result?.summary) break;
      const isListed = (await keysIn(fresh)).some((key) => key.includes('/manifest.'));
      expect(await dates(fresh)).toEqual(isListed ? allDates : []);
      await importFile(fresh);
      expect(await keysIn(fresh)).toEqual(complete);
    }
    expect(writes).toBeGreaterThanOrEqual(complete.length);
  });

  it('stores each later meeting before the next is extracted, and the first one last', async () => {
    const fresh = openMemoryStore();
    const written: string[] = [];
    const putIfAbsent: Store['putIfAbsent'] = (key, body) => {
      written.push(key);
      return fresh.putIfAbsent(key, body);
    };
    await importFile({ ...fresh, putIfAbsent });
    const [first, second, third] = await meetingsIn(fresh);
    expect(written.filter((key) => key.startsWith('records/'))).toEqual(
      [second, third, first].map((one) => one?.ref.key),
    );
    expect(written.indexOf(second?.ref.key ?? '')).toBeLessThan(
      written.findIndex((key) => key.includes(`${third?.id}`)),
    );
    expect(written.at(-1)).toContain('/manifest.');
  });

  it('has the same summary whether its records are stored early, staged or delivered', async () => {
    const { summary, delivered } = await runFile(store, volume, { deliver: true });
    expect(summary?.meetings).toBe(3);
    expect(delivered?.later).toHaveLength(2);
    expect((await runFile(store)).summary).toEqual(summary);
    await runFile(await withOriginal(), volume, { part: { kind: 'extract' } });
    expect((await runFile(store, volume, { part: { kind: 'emit' } })).summary).toEqual(summary);
  });

  it('is one unfinished document while it is half stored', async () => {
    await runFile(await withOriginal(), volume, { part: { kind: 'extract' } });
    expect(await recordKeys()).toHaveLength(2);
    expect(await statusOf(store, version)).toMatchObject({ documents: 1, read: 0, unfinished: 1 });
    expect([...(await inventoryOf(store)).values()]).toMatchObject([{ id: volume.id, record: null }]);
    expect((await openChangeFeed(store).since(null)).changes).toEqual([]);
    expect(await faults()).toEqual([]);
    expect(await Array.fromAsync(takeBacklog(store, version))).toMatchObject([{ id: volume.id }]);
    for (const kind of ['extract', 'emit', 'emit'] as const) await runFile(store, volume, { part: { kind } });
    expect(await dates()).toEqual(allDates);
  });

  it('stores nothing early if a page failed, because the run after a kill may read it', async () => {
    const pages = volume.document.pages.map((page) =>
      page.number === 2 ? { ...page, words: page.words.slice(0, -5), failed: 'reader_timeout' as const } : page,
    );
    const timedOut = { ...volume, document: { ...volume.document, pages } };
    expect((await runFile(await withOriginal(), timedOut, { part: { kind: 'extract' } })).fault).toBeNull();
    expect(await recordKeys()).toEqual([]);
    expect(await runFile(store)).toMatchObject({ status: 'read', summary: { meetings: 3 } });
  });

  it('becomes one record with splitting turned off, and the feed follows both ways', async () => {
    const before = await meetingsIn(store);
    const feed = openChangeFeed(store);
    const start = await feed.head();
    await importFile(store, volume, resolveConfiguration({ split: false }));
    const after = await meetingsIn(store);
    expect(after.map(({ issues }) => issues.some(({ code }) => code === 'SEVERAL_MEETINGS'))).toEqual([true]);
    expect(await findDocument(store, before[1]?.id ?? '')).toBeNull();
    expect(differencesInFile(before, after).at(-1)).toMatchObject({ change: 'removed', what: '2022-05-04, page 3' });
    const { changes, cursor } = await feed.since(start);
    expect(changes.map(({ op }) => op)).toEqual(['upsert', 'delete', 'delete']);
    expect(await importFile(store)).toBeNull();
    expect((await feed.since(cursor)).changes.map(({ op }) => op)).toEqual(['upsert', 'upsert', 'upsert']);
  });

  it('is unchanged by the warm-up of a worker, even if a new profile matches', async () => {
    await addProfiles(store, [clubProfile]);
    const before = await keysIn(store);
    const { passages } = await runFile(store, volume, { changedOnly: true, warmUp: true });
    expect(passages.at(-1)?.stage).toBe('validate');
    expect(await keysIn(store)).toEqual(before);
  });

  it('gives the suggestions of one meeting', async () => {
    const [, second] = await meetingsIn(store);
    const { suggestions } = await runFile(store, volume, { changedOnly: true, warmUp: true, only: second?.id });
    expect(suggestions?.textSha256).toBe(second?.extraction.textSha256);
  });

  it('applies a profile to each meeting', async () => {
    await addProfiles(store, [clubProfile]);
    await offerToDocument(store, volume.id, version, { profiles: [clubProfile], force: false });
    await importFile(store);
    expect((await meetingsIn(store)).map(({ extraction }) => extraction.profile?.name)).toEqual([
      'club',
      'club',
      'club',
    ]);
  });

  it.each(['record', 'manifest'])('is repaired after damage to a %s', async (kind) => {
    const manifest = (await keysIn(store)).find((key) => key.includes('/manifest.'));
    const key = (kind === 'record' ? (await meetingsIn(store))[1]?.ref.key : manifest) ?? '';
    await store.delete(key);
    await store.putIfAbsent(key, Buffer.from('{'));
    expect(await faults(true)).toMatchObject([{ key }]);
    expect((await selectForRetry(store, version)).map(({ id }) => id)).toEqual([volume.id]);
    await importFile(store);
    expect(await dates()).toEqual(allDates);
  });
});

describe('stored inputs', () => {
  it('leave the records current and the file pending until it is extracted again', async () => {
    const before = await meetingsIn(store);
    const start = await startOfLast();
    await editBoundary({ remove: [start] });
    expect(await dates()).toEqual(allDates);
    expect(await Array.fromAsync(takeBacklog(store, version))).toMatchObject([{ id: volume.id }]);
    const { delivered } = await runFile(store, volume, { changedOnly: true, deliver: true });
    expect(JSON.parse(delivered?.json ?? '').file.part).toEqual({ firstPage: 2, lastPage: 3 });
    expect(await dates()).toHaveLength(2);
    await editBoundary({ add: [start] });
    await importFile(store);
    expect(await meetingsIn(store)).toEqual(before);
  });

  it('reach the record if they arrive between two jobs', async () => {
    await editBoundary({});
    await runFile(store, volume, { part: { kind: 'extract' } });
    await editBoundary({ remove: [await startOfLast()] });
    await runFile(store, volume, { part: { kind: 'emit' } });
    expect(await dates()).toHaveLength(2);
    expect((await documentState(store, volume.id)).pending).toBeNull();
  });

  it('are all kept when written at the same time', async () => {
    await Promise.all([1, 2, 3].map((writer) => editBoundary({ writer })));
    expect(new Set((await readInputs(store, volume.id)).map(({ data }) => JSON.stringify(data))).size).toBe(3);
  });

  it('go to the meeting at their position, whose id does not depend on other boundaries', () => {
    const at = (page: number, y = 0) => ({ page, side: 0, y });
    const inputs = [null, at(5, 0.7)].map((at, index) => ({ number: index + 1, kind: 'model' as const, at, data: {} }));
    const planned = planMeetings(volume.id, [at(3), at(5), at(5, 0.5)], inputs);
    expect(planned.map((meeting) => meeting.inputs.length)).toEqual([1, 1, 1, 2]);
    expect(new Set(planned.map(({ id }) => id)).size).toBe(4);
    expect(planMeetings(volume.id, [at(5), at(5, 0.5)], inputs).slice(1)).toEqual(planned.slice(2));
  });

  it.each([{ ocr: 'force' }, { split: false, ocrLanguages: ['swe'], limits: { pages: 9 } }] as const)(
    'are applied with the options of the import: %j',
    async (options) => {
      const configuration = resolveConfiguration(options);
      await storeOptions(store, buildWith(configuration), configuration);
      expect(await optionsOfVersion(store, `${buildWith(configuration).version}-i0123456789ab`)).toEqual(configuration);
    },
  );
});
