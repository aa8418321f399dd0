// The frozen store 0.20.0 and its dataset (see fixtures/stores/README.md).
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { ask, countsIn, entriesIn, follower, inFolder, jsonIn, textIn } from '../exports/dataset/reader.ts';
import { cliFor, copyFrozen, edit, frozen, newFolder } from './frozen-store.ts';

/** As if the store had been written here, without its source. */
function parish() {
  const root = fs.realpathSync(newFolder());
  fs.cpSync(path.join(frozen, '..', '..', '0.20.0'), root, { recursive: true });
  const [store, data] = [path.join(root, 'store'), path.join(root, 'dataset')];
  fs.rmSync(path.join(store, 'updates', 'places', '34a3cae6'), { recursive: true });
  edit(store, 'updates/places/a419ee71/000000003.json', (place) =>
    place.replace('"/tmp/parish/store"', JSON.stringify(store)).replace('"/tmp/parish/dataset"', JSON.stringify(data)),
  );
  return { ...cliFor(store), data };
}

it.each(['update', 'upgrade'])('moves a remembered dataset to the new layout with `%s`', async (command) => {
  const { json, upgrade, data } = parish();
  const [catchUp, names] = [follower(inFolder(data)), [...entriesIn(data).keys()]];
  await catchUp();
  await (command === 'update' ? json('update') : upgrade('0.20.0'));
  expect(fs.readdirSync(path.join(data, 'tables')).filter((name) => name.includes('.'))).toEqual([]);
  expect(await countsIn(data)).toEqual({ meetings: 2, decisions: (await json('decisions')).total });
  expect([...entriesIn(data).keys()]).toEqual(names);
  expect(await catchUp()).toEqual(entriesIn(data));
  expect(jsonIn(data, 'datapackage.json')).toMatchObject({ version: '2.0.0', minutebook: { firstChange: 1 } });
  expect(await textIn(data)).not.toMatch(/Hester|Quill/);
  expect(await ask(data, "SELECT id[65:] FROM 'tables/decisions/*.parquet' WHERE title = 'Bus shelter'")).toEqual([
    ['.i2.d1'],
  ]);
});

it('does not let another store write that dataset', async () => {
  const { data } = parish();
  const before = entriesIn(data);
  const { code, stderr } = await cliFor(copyFrozen('0.19.0')).run('export', '--to', 'json', '--out', data);
  expect([code, stderr]).toEqual([1, expect.stringContaining('another store')]);
  expect(entriesIn(data)).toEqual(before);
});
