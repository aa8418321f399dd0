// Writes `metadata.csv` as Archivematica reads it: UTF-8, one row per file, and a repeated column for each further value.
import { createReadStream } from 'node:fs';
import { rm } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { csvLine } from '../csv/csv.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { xmlCharacters } from '../xml/markup.ts';
import type { Row } from './dublin-core.ts';

/** Repeats of a column. Further values share the last one, because every empty cell becomes an element in the METS. */
const maxRepeats = 8;
/** Characters in a cell: Python's CSV reader rejects a file with more than 131,072. */
const maxCellLength = 100_000;

export interface MetadataCsv {
  add(row: Row): Promise<void>;
  /** Call once, after the last row. */
  lines(): AsyncIterable<string>;
}

/** The header depends on all rows, so they wait in a temporary file. */
export async function openMetadataCsv(folder: OutFolder): Promise<MetadataCsv> {
  const spoolName = 'rows.tmp';
  const spool = await folder.file(spoolName);
  const repeats = new Map([['filename', 1]]);
  return {
    async add(row) {
      const cells = Object.entries(row).map(([column, values]) => [column, cellsOf(values)] as const);
      for (const [column, { length }] of cells) repeats.set(column, Math.max(length, repeats.get(column) ?? 0));
      // readline also ends a line at U+2028 and U+2029, which JSON does not escape.
      await spool.write(`${Buffer.from(JSON.stringify(Object.fromEntries(cells))).toString('base64')}\n`);
    },
    async *lines() {
      await spool.close();
      const columns = [...repeats].flatMap(([name, length]) => Array.from({ length }, (_, index) => ({ name, index })));
      yield csvLine(columns.map(({ name }) => name));
      const file = await folder.filePath(spoolName);
      for await (const line of createInterface(createReadStream(file))) {
        const row: Record<string, string[]> = JSON.parse(Buffer.from(line, 'base64').toString());
        yield csvLine(columns.map(({ name, index }) => row[name]?.[index] ?? null));
      }
      await rm(file);
    },
  };
}

function cellsOf(values: Row[string]): string[] {
  const distinct = [...new Set(values)].flatMap((value) => value || []);
  if (distinct.length > maxRepeats) distinct.push(distinct.splice(maxRepeats - 1).join('; '));
  // Archivematica copies the cells into XML, and fails on characters that XML forbids.
  return distinct.map((text) => xmlCharacters(text.length > maxCellLength ? `${text.slice(0, maxCellLength)}…` : text));
}
