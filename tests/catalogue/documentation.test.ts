import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { catalogueDocumentation } from '#catalogue/documentation.ts';
import { tables, views } from '#catalogue/tables/tables.ts';
import { rowsOf, testFolder, updated } from './archive.ts';
import { storeOf } from './invented.ts';

const docs = path.join(import.meta.dirname, '..', '..', 'docs');

describe('the documentation of the catalogue', () => {
  it('is that of the tables as they are (node catalogue/documentation.ts --write)', async () => {
    expect(await readFile(path.join(docs, 'catalogue.md'), 'utf8')).toBe(await catalogueDocumentation());
  });

  it('names every column under its table', async () => {
    const sections = (await catalogueDocumentation()).split('\n### ');
    for (const { name, columns } of tables) {
      const section = sections.find((each) => each.startsWith(`${name}\n`));
      for (const column of Object.keys(columns)) expect(section).toContain(`\`${column}\``);
    }
  });

  it('stands in the file too, for every column and view', async () => {
    const file = path.join(testFolder(), 'catalogue.sqlite');
    await updated(await storeOf(), file);
    const notes = rowsOf(file, 'SELECT place, "column", note FROM column_notes');
    const columns = tables.reduce((sum, table) => sum + Object.keys(table.columns).length + 1, 0);
    expect(notes).toHaveLength(columns + views.length);
    expect(notes.filter(({ note }) => note === '')).toEqual([]);
  });
});
