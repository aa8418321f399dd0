// The frozen store 0.11.0-lines (see fixtures/stores/README.md). These expectations must hold for every later release.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { publicView } from '#pipeline/public/view.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { readText } from '#pipeline/store/records/repository.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { cliFor, newFolder } from './frozen-store.ts';

const frozen = path.join(import.meta.dirname, '..', '..', 'fixtures', 'stores', '0.11.0-lines', 'store');

it('keeps a corrected line and a page that was read from its picture in a new extraction', async () => {
  const { store: folder, json, upgrade } = cliFor(newFolder());
  fs.cpSync(frozen, folder, { recursive: true });
  // The limit gives the record a new version even in the release that wrote it.
  const again = await upgrade('0.11.0-lines');
  expect(again).toMatchObject({ read: 1, failed: 0 });

  const store = await openFolderStore(folder, { create: false });
  const [found] = await meetingsIn(store);
  if (!found) throw new Error('The store has no record.');
  const { ref, ...record } = found;
  const text = Buffer.from(await readText(store, record, ref.version)).toString();
  expect(text).toMatch(/seat is unsafe.*Bob Hubbard.*bench be repaired/s);
  const published = JSON.stringify(publicView(record, text).record);
  expect(published).toContain('bench be repaired');
  expect(published).not.toMatch(/Hubbard|salary|Quillfeather/);
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
});
