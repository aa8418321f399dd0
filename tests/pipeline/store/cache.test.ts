import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import * as z from 'zod';
import { gzipped, readCache } from '#pipeline/store/objects/cache.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';

const pages = Array.from({ length: 30 }, (_, number) => ({ number, text: 'blåbær 🫐 '.repeat(10_000) }));

it.each([
  ['an empty object', {}],
  ['undefined, null and empty values', { skipped: undefined, failed: null, words: [], info: { list: [1, 2] } }],
  ['a document of several pieces', { info: {}, pages, glyphsRecovered: true }],
])('caches %s as its JSON and reads it back', async (_, content) => {
  const store = openMemoryStore();
  await store.putIfAbsent('pages/one', gzipped(content));
  expect(gunzipSync((await store.get('pages/one')) ?? '').toString()).toBe(JSON.stringify(content));
  expect(await readCache('pages/one', z.unknown(), { store, note: () => undefined })).toEqual(content);
});

it('drops an entry that is cut short', async () => {
  const store = openMemoryStore();
  await store.putIfAbsent('pages/one', (await gzipped({ pages })()).subarray(0, -4));
  expect(await readCache('pages/one', z.unknown(), { store, note: () => undefined })).toBeNull();
  expect(await store.get('pages/one')).toBeNull();
});
