// The frozen store of 0.10.0 (see fixtures/stores/README.md). These expectations must hold for every later release.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { publicView } from '#pipeline/public/view.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { readText } from '#pipeline/store/records/repository.ts';
import { hashesBelow } from '../apps/command.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { cliFor, newFolder } from './frozen-store.ts';

const frozen = path.join(import.meta.dirname, '..', '..', 'fixtures', 'stores', '0.10.0', 'store');

/** Returns the version of the current record. */
async function expectEffects(folder: string) {
  const store = await openFolderStore(folder, { create: false });
  const [found] = await meetingsIn(store);
  if (!found) throw new Error('The store has no record.');
  const { ref, ...record } = found;
  const text = Buffer.from(await readText(store, record, ref.version)).toString();
  expect(record.meeting.title).toBe('Spring meeting');
  expect(text).not.toContain('Quillfeather');
  // Without its stored style sheet, the page would be withheld as unchecked.
  expect(JSON.stringify(publicView(record, text).record)).toContain('the wall be rebuilt');
  return ref.version;
}

it('keeps a corrected title and saved style sheets of 0.10.0 in a new extraction', async () => {
  const { store: folder, json, upgrade } = cliFor(newFolder());
  const hashes = hashesBelow(frozen);
  fs.cpSync(frozen, folder, { recursive: true });
  const before = await expectEffects(folder);

  // The limit gives the record a new version even in 0.10.0.
  const again = await upgrade('0.10.0');
  expect(again).toMatchObject({ read: 1, failed: 0 });
  expect(await expectEffects(folder)).not.toBe(before);
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
  expect(hashesBelow(folder)).toMatchObject(hashes);
});
