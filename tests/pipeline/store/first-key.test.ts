// The short way to the current key of a new file must give what the long one does, or say that it may not.
import { expect, it } from 'vitest';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { updateCurrentKeys, writeFirstKey } from '#pipeline/store/records/current-keys.ts';
import { requestImport } from '#pipeline/store/records/requests.ts';
import { writeRecord } from '#pipeline/store/records/write.ts';
import { inventedRecord, version } from '#tests/exports/invented.ts';

const record = inventedRecord('first');
const { id } = record;

async function storeWithRecord() {
  const store = openMemoryStore();
  await requestImport(store, id, version);
  await writeRecord(store, version, record, 'text');
  return store;
}

it('writes the key that resolving the document gives', async () => {
  const store = await storeWithRecord();
  expect([await writeFirstKey(store, id, version), await updateCurrentKeys(store, id)]).toEqual([true, 0]);
});

it.each([
  ['an input', keys.history(id, 'input.000001.json')],
  ['a request for another version', keys.history(id, '000002.request.0.0.1-later')],
  ['a profile', keys.history(id, 'pin.000001.force.abc')],
  ['a key of another job', keys.current(id)],
])('is not enough after %s', async (_, key) => {
  const store = await storeWithRecord();
  await store.putIfAbsent(key, new Uint8Array());
  expect(await writeFirstKey(store, id, version)).toBe(false);
});
