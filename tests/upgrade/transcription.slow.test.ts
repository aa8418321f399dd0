// The frozen store of 0.6.0 (see fixtures/stores/README.md). These expectations must hold for every later release.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { readSettings } from '#operations/services/builds/settings.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { publicDocumentOf } from '#pipeline/public/document.ts';
import { publicView } from '#pipeline/public/view.ts';
import { readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { readText } from '#pipeline/store/records/repository.ts';
import { hashesBelow } from '../apps/command.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { cliFor, newFolder } from './frozen-store.ts';

const frozen = path.join(import.meta.dirname, '..', '..', 'fixtures', 'stores', '0.6.0', 'store');
const name = 'Dexter Garland';

async function meetingOf(store: Store, fileName: string) {
  const found = (await meetingsIn(store)).find(({ file }) => file.name === fileName);
  if (!found) throw new Error(`${fileName} has no record.`);
  const { ref, ...record } = found;
  return { record, version: ref.version, text: Buffer.from(await readText(store, record, ref.version)).toString() };
}

/** Returns the versions of the current records. */
async function expectEffects(store: Store) {
  const image = await meetingOf(store, '1.jpg');
  const cleared = await meetingOf(store, 'cleared.pdf');
  const reviewed = await meetingOf(store, 'reviewed.pdf');
  const all = [image, cleared, reviewed];
  expect(image.record.extraction.pages).toMatchObject([{ ocrConfidence: null, transcription: { format: 'page' } }]);
  const rejected = image.record.items.flatMap(({ decisions }) => decisions.filter((d) => d.outcome === 'rejected'));
  expect(rejected).toMatchObject([{ text: expect.stringContaining('£101') }]);
  expect(reviewed.record.review).toMatchObject({ status: 'reviewed', uncleared: true });
  expect(all.map(({ record }) => isCleared(record))).toEqual([false, true, false]);
  for (const { record, text } of all) {
    const view = publicView(record, text);
    const published = `${JSON.stringify(view.record)} ${publicDocumentOf(record, view, text)?.text}`;
    expect(record.review?.unanchored).toEqual([]);
    expect(text).toContain(name);
    expect(published).toContain('The Clerk read a letter');
    expect(published).not.toMatch(/Dexter|Garland/u);
  }
  expect(await readArchiveMasks(store)).toMatchObject([{ quote: name, applied: true }]);
  expect(await readSettings(store)).toEqual({ title: 'Hollowbrook minutes' });
  return all.map(({ version }) => version);
}

it('serves a store of 0.6.0, and applies its stored inputs in a new extraction', async () => {
  const { store: folder, json, upgrade } = cliFor(newFolder());
  const hashes = hashesBelow(frozen);
  fs.cpSync(frozen, folder, { recursive: true });
  const open = () => openFolderStore(folder, { create: false });
  const before = await expectEffects(await open());

  const again = await upgrade('0.6.0');
  expect(again).toMatchObject({ read: 3, failed: 0 });
  for (const version of await expectEffects(await open())) expect(before).not.toContain(version);
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
  expect(hashesBelow(folder)).toMatchObject(hashes);

  // The name was masked when the document was cleared, so it is not among the words of the clearance.
  await json('masks', 'remove', name, '--author', 'test', '--jobs', '1');
  const { record, text } = await meetingOf(await open(), 'cleared.pdf');
  expect(record.review?.clearance).toBe('lapsed');
  expect(record.review?.newText?.map(({ start, end }) => text.slice(start, end))).toEqual([name]);
  expect(hashesBelow(frozen)).toEqual(hashes);
});
