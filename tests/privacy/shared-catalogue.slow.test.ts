// Programs with and without a stand-in answer rebuild the same public catalogue, perhaps between an update and its use.
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { nothingChecked } from '../../catalogue/protection/boundary.ts';
import { updateCatalogue } from '../../catalogue/update.ts';
import { selectTables } from '../../exports/tabular/selected-tables.ts';
import { sql } from '../../operations/tasks/search/sql.ts';
import { testFolder } from '../catalogue/archive.ts';
import { storeOf } from '../catalogue/invented.ts';

it('refuses SQL and tables from a public catalogue that was made with another stand-in answer', async () => {
  const [store, file] = [await storeOf(), path.join(testFolder(), 'catalogue.public.sqlite')];
  const context = { catalogue: { currentFile: async () => file } } as never;
  const input = sql.input.parse({ sql: 'SELECT count(*) AS n FROM items', public: true });
  const query = async () => Array.fromAsync(await sql.run(context, input, { signal: new AbortController().signal }));
  const tables = () => selectTables(file, [], { publicStore: { ...store, checked: nothingChecked } }).close();

  vi.stubEnv('MINUTEBOOK_PUBLICATION', 'by-wording');
  await updateCatalogue({ store, file, public: nothingChecked });
  expect(await query()).toEqual([{ columns: ['n'] }, { rows: [[0]] }]);
  expect(tables).not.toThrow();

  vi.stubEnv('MINUTEBOOK_PUBLICATION', '');
  await expect(query()).rejects.toMatchObject({ code: 'conflict' });
  expect(tables).toThrow('Another program replaced the catalogue');
});
