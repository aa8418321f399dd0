// Importing a scan that an older decoder has converted.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { openSource } from '#pipeline/jobs/intake/files/open.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { sha256 } from '../samples.ts';
import { folderWith, image } from './folder.ts';

const scan = image('deflate-padded-strip.tif');
const closed = { kind: 'metadata', at: null, data: { access: 'closed' } } as const;

async function imported(store: Store) {
  const path = `${folderWith({ 'a.tif': scan })}/a.tif`;
  const source = { path, name: 'a.tif', relative: 'a.tif', size: scan.length, kind: 'scan' } as const;
  const { original, replaces, release } = await openSource(source, { maxBytes: 1e6, store });
  if (!original.stored) await store.putIfAbsent(keys.original(original.sha256), fs.readFileSync(original.path));
  await release();
  return { ...original, replaces };
}

async function storeWithOldConversion(pdf: Uint8Array): Promise<Store> {
  const store = openMemoryStore();
  await store.putIfAbsent(keys.original(sha256(pdf)), pdf);
  await store.putIfAbsent(keys.scan(sha256(scan), sha256(pdf)), new Uint8Array());
  await appendInput(store, sha256(pdf), () => closed);
  return store;
}

it('replaces a bad conversion once, and keeps its inputs', async () => {
  const right = await imported(openMemoryStore());
  const bad = Buffer.from('%PDF-1.7 with a black last strip');
  const store = await storeWithOldConversion(bad);
  expect(await imported(store)).toMatchObject({ sha256: right.sha256, replaces: [sha256(bad)] });
  expect(await readInputs(store, right.sha256)).toEqual([{ number: 1, ...closed }]);
  expect(await imported(store)).toMatchObject({ sha256: right.sha256, stored: true });
});

it('keeps the id of a good conversion', async () => {
  const fresh = openMemoryStore();
  const { sha256: id } = await imported(fresh);
  const store = await storeWithOldConversion((await fresh.get(keys.original(id))) ?? new Uint8Array());
  expect((await imported(store)).sha256).toBe(id);
  expect(await Array.fromAsync(store.list('originals/'))).toHaveLength(1);
  expect(await readInputs(store, id)).toHaveLength(1);
});
