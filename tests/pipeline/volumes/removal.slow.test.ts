import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, expect, it } from 'vitest';
import { localBoundary } from '#catalogue/protection/local.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { openChangeFeed } from '#exports/changes/feed.ts';
import { planRemoval } from '#operations/remove/plan.ts';
import { removeFiles } from '#operations/remove/remove.ts';
import { verifyStore } from '#operations/verify.ts';
import { addProfiles, currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { quarantine } from '#pipeline/store/records/quarantine.ts';
import { openRunLog, runEvents } from '#pipeline/store/records/run-log.ts';
import { assumeProtected } from '#tests/protected.ts';
import { clubProfile, trustProfile } from '../profiles/samples.ts';
import { importFile, keysIn, killedAfter, meetingsIn, runFile, single, volume } from './samples.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-removal-'));
afterAll(() => fs.rmSync(scratch, { recursive: true }));

const base = await openFolderStore(path.join(scratch, 'base'), { create: true });
await addProfiles(base, [{ ...clubProfile, roster: ['Ida Quillfeather'] }, trustProfile]);
const log = openRunLog(base);
for (const file of [volume, single]) {
  await importFile(base, file);
  log.write({ event: 'taken', id: file.id, name: file.original.name, path: '', size: 1, duplicateOf: null });
}
await log.close();
await quarantine(base, (await keysIn(base)).find((key) => key.startsWith(`pages/${volume.id}`)) ?? '');
await updateCatalogue({ store: base, file: path.join(base.place, 'catalogue.sqlite') });
await updateCatalogue({
  store: base,
  file: path.join(base.place, 'catalogue.public.sqlite'),
  public: (await assumeProtected(base)).checked,
});
const ids = (await meetingsIn(base)).map(({ id }) => id).filter((id) => id !== single.id);

function copyOfBase() {
  const folder = fs.mkdtempSync(path.join(scratch, 'copy-'));
  fs.cpSync(base.place, folder, { recursive: true });
  return openFolderStore(folder, { create: false });
}

/** By the id of the last meeting. */
async function remove(store: Store, options: object = { wholeFile: true }) {
  const plan = await planRemoval(store, ids.at(-1)?.slice(0, 12) ?? '');
  await removeFiles(store, plan ? [plan] : [], options, localBoundary(store));
}

/** Without their first letters, which a search index may share with a neighbouring word. */
const words = /illfeath|arkspur|ltmer|oathous|lipwa|agpol|egatt/i;

async function traces(store: Store) {
  return (await keysIn(store)).filter((key) => {
    const bytes = fs.readFileSync(path.join(store.place, key));
    return words.test((key.includes('.gz') ? gunzipSync(bytes) : bytes).toString('latin1'));
  });
}

const faults = async (store: Store) => (await Array.fromAsync(verifyStore(store))).flatMap(({ fault }) => fault ?? []);
const profileNames = async (store: Store) => (await currentProfiles(store)).profiles.map(({ name }) => name);

it('leaves none of the text in the store or the catalogues, and keeps other documents', async () => {
  const store = await copyOfBase();
  expect([...new Set((await traces(store)).map((key) => key.split('/')[0]))].join(' ')).toBe(
    'catalogue.public.sqlite catalogue.sqlite originals profiles quarantine records runs text',
  );
  await remove(store);
  expect(await traces(store)).toEqual([]);
  expect(await meetingsIn(store)).toMatchObject([{ id: single.id }]);
  expect(await Array.fromAsync(runEvents(store))).toMatchObject([{ name: 'trust.pdf' }]);
  expect(await profileNames(store)).toEqual(['trust']);
  expect(await faults(store)).toEqual([]);
  const deleted = (await openChangeFeed(store).since(null)).changes.filter(({ op }) => op === 'delete');
  expect(deleted).toMatchObject(ids.toSorted().map((document) => ({ document, removed: ['i1', 'i2', 'i3'] })));
});

it('is finished by a rerun after a kill', async () => {
  const complete = await copyOfBase();
  await remove(complete);
  const contents = async (store: Store) => (await keysIn(store)).filter((key) => !key.startsWith('changes/'));
  let kills = 0;
  for (; ; kills++) {
    const store = await copyOfBase();
    const outcome = await remove(killedAfter(store, 3 + 3 * kills)).catch((error: Error) => error.message);
    if (outcome === undefined) break;
    expect(await faults(store)).toContain('A removal was interrupted.');
    await remove(store);
    expect(await contents(store)).toEqual(await contents(complete));
    expect(await traces(store)).toEqual([]);
  }
  expect(kills).toBeGreaterThan(8);
}, 120_000);

it('changes nothing unless the other meetings of the file are confirmed', async () => {
  const store = await copyOfBase();
  await expect(remove(store, {})).rejects.toThrow(/3 meetings.*--whole-file/);
  expect(await keysIn(store)).toEqual(await keysIn(base));
});

it('keeps profiles on request', async () => {
  const store = await copyOfBase();
  await remove(store, { wholeFile: true, keepProfiles: true });
  expect(await profileNames(store)).toEqual(['club', 'trust']);
});

it('is not undone by a late job, but by a new import', async () => {
  const store = await copyOfBase();
  await remove(store);
  const left = await keysIn(store);
  for (const task of [{}, { part: { kind: 'emit' } }] as const) {
    expect((await runFile(store, volume, task)).fault?.message).toMatch(/removed/);
    expect(await keysIn(store)).toEqual(left);
  }
  await importFile(store);
  expect(await meetingsIn(store)).toHaveLength(4);
});

it('stops a running job at its next meeting, and leaves nothing that the job stored', async () => {
  const store = await copyOfBase();
  const [, second, third] = ids;
  let isRemoved = false;
  const afterRemoval: string[] = [];
  const putIfAbsent: Store['putIfAbsent'] = async (key, body) => {
    if (isRemoved) afterRemoval.push(key);
    const outcome = await store.putIfAbsent(key, body);
    if (!isRemoved && key.startsWith(`history/${second}/assign.`)) isRemoved = await remove(store).then(() => true);
    return outcome;
  };
  expect((await runFile({ ...store, putIfAbsent })).fault?.message).toMatch(/removed/);
  expect(afterRemoval.filter((key) => key.includes(`${third}`))).toEqual([]);
  expect(await traces(store)).toEqual([]);
});
