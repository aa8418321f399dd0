// The frozen store 0.11.0-links (see fixtures/stores/README.md).
import path from 'node:path';
import { expect, it } from 'vitest';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { testFolder, updated } from '../catalogue/archive.ts';
import { lines } from '../catalogue/club.ts';
import { cliFor, copyFrozen } from './frozen-store.ts';

async function expectEffects(folder: string) {
  const store = await openFolderStore(folder, { create: false });
  const { file } = await updated(store, path.join(testFolder(), 'catalogue.sqlite'));
  expect(lines(file, 'SELECT name FROM people ORDER BY 1')).toEqual(['Alma Quill', 'Bo Marlow', 'Cora Tennant']);
  expect(lines(file, 'SELECT name, office_key, first_date, last_date FROM offices ORDER BY 3')).toEqual([
    'Alma Quill | chair | 2021-03-04 | 2021-03-31',
    'Bo Marlow | chair | 2021-04-01 | 2021-04-04',
  ]);
  expect(lines(file, "SELECT count(*) FROM decisions WHERE outcome = 'postponed'")).toEqual(['2']);
  expect(lines(file, 'SELECT title FROM open_matters')).toEqual([]);
  expect(lines(file, 'SELECT i.title, n.title AS next FROM items i JOIN items n ON n.id = i.next_item')).toEqual([
    'The pier | Painting by the sea',
  ]);
}

it('keeps the edits of offices, names and matters, without those that were undone, also in a new extraction', async () => {
  const { store, upgrade } = cliFor(copyFrozen('0.11.0-links'));
  await expectEffects(store);
  await upgrade('0.11.0-links');
  await expectEffects(store);
});
