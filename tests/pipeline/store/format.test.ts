// An earlier release must refuse a store from the moment that this one writes to it.
import { expect, it } from 'vitest';
import { withCurrentFormat } from '#pipeline/store/objects/format.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';

const bytes = Buffer.from('{}\n');
const markers = (store: Store) => Array.fromAsync(store.list('format/'), ({ key }) => key);

async function earlierStore(create = false) {
  const store = openMemoryStore();
  await store.putIfAbsent('format/9.json', Buffer.from('{"format":9}\n'));
  return withCurrentFormat(store, { create });
}

it.each<[string, (store: Store) => Promise<unknown>]>([
  ['putIfAbsent', (store) => store.putIfAbsent('masks/a.json', bytes)],
  ['replace', (store) => store.replace('masks/a.json', bytes)],
  ['delete', (store) => store.delete('masks/a.json')],
  ['append', (store) => store.append('runs/a.ndjson', bytes)],
  ['redact', (store) => store.redact('runs/a.ndjson', 'a')],
])('keeps the format of a store that is only read, and raises it with `%s`', async (_, write) => {
  const store = await earlierStore();
  expect(await store.get('masks/a.json')).toBeNull();
  expect(await markers(store)).toEqual(['format/9.json']);
  await write(store);
  expect(await markers(store)).toEqual(['format/10.json', 'format/9.json']);
});

it('marks a store at once that is opened to be filled', async () => {
  expect(await markers(await earlierStore(true))).toContain('format/10.json');
});
