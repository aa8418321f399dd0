// A repeated export deletes only its own files, and shows no more than the one before it.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import type { Selection } from '#exports/export.ts';
import { exportStore } from '#exports/export.ts';
import { exportFormats } from '#exports/formats.ts';
import { exportWorkbookFile } from '#exports/office/workbook-file.ts';
import { hashesBelow } from '../apps/command.ts';
import { withBoundary } from '../protected.ts';
import { emptyFolder, newCatalogue, removeFolders, selection } from './exporting.ts';
import { inventedRecord, storeOf } from './invented.ts';

afterAll(removeFolders);

const store = await storeOf([inventedRecord('first')]);

function exportTo(out: string, name: string, more: Partial<Selection> = {}, from = store) {
  const format = exportFormats.find((each) => each.name === name);
  if (format === undefined) throw new Error(`There is no format ${name}.`);
  return (out.endsWith('.xlsx') ? exportWorkbookFile : exportStore)({
    ...{ ...withBoundary(from), catalogue: newCatalogue(), format, out, selection: { ...selection, ...more } },
    ...{ settings: { baseUrl: 'https://example.org/' }, signal: new AbortController().signal },
  });
}

function add(folder: string, name: string): void {
  fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
  fs.writeFileSync(path.join(folder, name), 'mine');
}

it('keeps the added files, also inside its own folders', async () => {
  const out = emptyFolder();
  await exportTo(out, 'popolo');
  const shard = inventedRecord('first').id.slice(0, 2);
  const mine = ['notes.txt', 'decisions.csv', 'analysis/count.sql', '.git/HEAD', 'data/a.csv', `${shard}/notes.json`];
  for (const name of mine) add(out, name);
  const before = hashesBelow(out);
  await exportTo(out, 'popolo');
  expect(hashesBelow(out)).toEqual(before);
  await expect(exportTo(out, 'csv')).rejects.toThrow(/decisions\.csv is in the way/);
  expect(hashesBelow(out)).toEqual(before);
});

it.each(exportFormats.map(({ name }) => name).filter((name) => !['pdf', 'page', 'bagit'].includes(name)))(
  'deletes every file of an earlier export to %s',
  async (format) => {
    const out = emptyFolder();
    await exportTo(out, format);
    const emptied = await storeOf([]);
    await emptied.putIfAbsent('changes/feed.json', (await store.get('changes/feed.json')) ?? Buffer.alloc(0));
    await exportTo(out, 'akoma-ntoso', {}, emptied);
    expect(fs.readdirSync(out)).toEqual(['export.json']);
  },
);

it('gives the added files back after an export that was killed while it moved them', async () => {
  const parent = emptyFolder();
  const [out, old] = [path.join(parent, 'out'), path.join(parent, `.out.${2 ** 30}.0123abcd.old`)];
  await exportTo(out, 'ndjson');
  fs.cpSync(out, old, { recursive: true });
  add(old, 'analysis/count.sql');
  await exportTo(out, 'ndjson');
  expect(fs.readFileSync(path.join(out, 'analysis/count.sql'), 'utf8')).toBe('mine');
  expect(fs.readdirSync(parent)).toEqual(['out']);
});

it("does not take another program's export.json for its own", async () => {
  const out = emptyFolder();
  fs.writeFileSync(path.join(out, 'export.json'), '{"format": "csv"}');
  await expect(exportTo(out, 'csv')).rejects.toThrow(/not an export/);
});

it.each([
  ['in its place', '', 'csv', { onlyPublic: true }, {}, /Leave out --all/],
  ['in a folder inside it', 'more/tables', 'csv', { onlyPublic: true }, {}, /Leave out --all/],
  ['as a workbook inside it', 'all.xlsx', 'xlsx', { onlyPublic: true }, {}, /Leave out --all/],
  ['without approval', '', 'csv', { onlyPublic: true, onlyCleared: true }, { onlyPublic: true }, /Add --cleared/],
])('adds nothing to a public export %s', async (_, place, format, first, second, advice) => {
  const out = emptyFolder();
  await exportTo(out, 'csv', first);
  const before = hashesBelow(out);
  await expect(exportTo(path.join(out, place), format, second)).rejects.toThrow(advice);
  expect(hashesBelow(out)).toEqual(before);
  await exportTo(path.join(out, place), format, first);
});

it('replaces a public workbook only by a public one', async () => {
  const file = path.join(emptyFolder(), 'minutes.xlsx');
  for (const onlyPublic of [false, false, true, true]) await exportTo(file, 'xlsx', { onlyPublic });
  await expect(exportTo(file, 'xlsx')).rejects.toThrow(/is a public export/);
});
