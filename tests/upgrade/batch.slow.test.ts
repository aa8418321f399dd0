// The frozen store 0.11.0-batch (see fixtures/stores/README.md). These expectations must hold for every later release.
import { expect, it } from 'vitest';
import { publicView } from '#pipeline/public/view.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { hashesBelow } from '../apps/command.ts';
import { decisionsOf } from '../assist/samples.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { cliFor, copyFrozen } from './frozen-store.ts';

const corrected = 'a764ecb2';
const batch = '64efcadd';
const profile = '97e274ecc1233ee03b9a78e4109cd54816f551369ffe2a18317853b8317509eb';

/** `noted` names the files whose first decision is corrected to that outcome. Returns the versions of the records. */
async function expectEffects(folder: string, noted: string[]) {
  const records = await meetingsIn(await openFolderStore(folder, { create: false }));
  const namesOf = (some: typeof records) => some.map(({ file }) => file.name).sort();
  expect(records).toHaveLength(6);
  expect(namesOf(records.filter(({ items }) => items[0]?.decisions[0]?.outcome === 'noted'))).toEqual(noted);
  expect(namesOf(records.filter(({ review }) => review?.status === 'reviewed'))).toEqual(['reviewed.pdf']);
  expect(namesOf(records.filter(({ ref: _ref, ...record }) => !publicView(record).record))).toEqual(['repaired.pdf']);
  for (const record of records) {
    expect(record.extraction.profile?.hash).toBe(profile);
    // Only the profile's weights find this decision.
    expect(decisionsOf(record)).toContain('The pond gets its railing before the winter.');
  }
  return records.map(({ ref }) => ref.version);
}

it('keeps a batch, a learned profile and a withheld file of 0.11.0 in a new extraction', async () => {
  const { store, json, upgrade } = cliFor(copyFrozen('0.11.0-batch'));
  const files = hashesBelow(store);
  const noted = ['batch-1.pdf', 'batch-2.pdf', 'corrected.pdf'];
  const before = await expectEffects(store, noted);
  expect(await upgrade('0.11.0-batch')).toMatchObject({
    read: 6,
    failed: 0,
  });
  for (const version of await expectEffects(store, noted)) expect(before).not.toContain(version);
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
  expect(hashesBelow(store)).toMatchObject(files);
});

it('remembers an unticked look-alike of 0.11.0, and undoes its batch', async () => {
  const { store, json } = cliFor(copyFrozen('0.11.0-batch'));
  expect(await json('corrections', 'look-alikes', corrected)).toMatchObject({
    lookAlikes: [{ name: 'unticked.pdf', sure: false }],
    batches: [{ id: batch }],
  });
  expect(await json('corrections', 'undo-look-alikes', batch)).toEqual({ places: 2, skipped: 0, failed: [] });
  await expectEffects(store, ['corrected.pdf']);
});
