// Two releases rebuild the same public catalogue, perhaps between an update and its use.
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, it } from 'vitest';
import { nothingChecked } from '#catalogue/protection/boundary.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { selectTables } from '#exports/tabular/selected-tables.ts';
import { sql } from '#operations/tasks/sql.ts';
import { testFolder } from '../catalogue/archive.ts';
import { storeOf } from '../catalogue/invented.ts';

it('refuses SQL and tables from a public catalogue that was made by another release', async () => {
  const [store, file] = [await storeOf(), path.join(testFolder(), 'catalogue.public.sqlite')];
  const context = { catalogue: { currentFile: async () => file } } as never;
  const input = sql.input.parse({ sql: 'SELECT count(*) AS n FROM items', public: true });
  const query = async () => Array.fromAsync(await sql.run(context, input, { signal: new AbortController().signal }));
  const tables = () => selectTables(file, [], { publicStore: { ...store, checked: nothingChecked } }).close();

  await updateCatalogue({ store, file, public: nothingChecked });
  expect(await query()).toEqual([{ columns: ['n'] }, { rows: [[0]] }]);
  expect(tables).not.toThrow();

  using db = new DatabaseSync(file);
  db.exec("UPDATE catalogue_info SET value = 'other' WHERE key = 'version'");
  await expect(query()).rejects.toMatchObject({ code: 'conflict' });
  expect(tables).toThrow('Another program replaced the catalogue');
});
