// Reads a metadata sheet into rows that each describe a file.

import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import type { Worksheet } from '#pipeline/readers/formats/messages.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import { type DateOrder, dateOrderOf } from './dates.ts';
import { findHeader, readTables } from './table.ts';
import { type Cell, cellFor, cleanText, valuesOf, type Warn } from './values.ts';
import { isAccessHeader } from './vocabulary.ts';

export interface SheetFile {
  readonly name: string;
  open(): AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

export interface SheetRow {
  /** For messages: "list.csv, row 7". */
  readonly place: string;
  /** A name, path or document id, as written. */
  readonly file: string;
  readonly values: Supplied;
}

/** Throws `bad_args` if the sheet as a whole cannot be used. */
export async function readSheet(sheet: SheetFile, order: DateOrder | undefined, warn: Warn): Promise<SheetRow[]> {
  const tables = await readTables(await sheetBytes(sheet), sheet.name);
  const usable = tables.filter(({ rows }) => findHeader(rows) >= 0);
  const problem = 'has no header row with a column "file" (or "path", "filnavn", "sti") and at least one other.';
  if (usable.length === 0) throw new MinutebookError('bad_args', `${sheet.name} ${problem}`);
  for (const table of tables) if (table.rows.length > 0 && !usable.includes(table)) warn(`${table.name} ${problem}`);
  return usable.flatMap((table) => rowsOf(table, order, warn));
}

export async function sheetBytes({ name, open }: SheetFile): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  try {
    for await (const chunk of open()) {
      size += chunk.length;
      if (size > sourceLimits.sheetBytes)
        throw new MinutebookError(
          'bad_args',
          `${name} is larger than ${sourceLimits.sheetBytes / 2 ** 20} MiB. Split it.`,
        );
      chunks.push(chunk);
    }
  } catch (error) {
    if (!Object(error).syscall) throw error;
    throw new MinutebookError('bad_args', `The metadata sheet ${name} cannot be read (${errnoOf(error)}).`);
  }
  return Buffer.concat(chunks);
}

function rowsOf({ name, rows: raw, wide = [] }: Worksheet, given: DateOrder | undefined, warn: Warn): SheetRow[] {
  const rows = raw.map((row) => row.map(cleanText));
  const start = findHeader(raw);
  const header = rows[start] ?? [];
  // A restriction also counts if it is merged with the cell to its left. A caption across a whole row names no file.
  const accessColumns = header.flatMap((label, i) => (isAccessHeader(label) ? i : []));
  for (const { row, from, to } of wide)
    for (const column of accessColumns) {
      const cells = rows[row];
      if (cells && row > start && from < column && column <= to && cells.slice(0, from).some(Boolean))
        cells[column] = cells[from] ?? '';
    }
  const labels = header.map((label, i) =>
    label && header.indexOf(label) === i ? label : `${label} (column ${i + 1})`.trim(),
  );
  const body = rows.flatMap((row, index) => {
    if (index <= start || !row.some(Boolean) || row.join() === header.join()) return [];
    const place = `${name}, row ${index + 1}`;
    // Shifted cells could move a restriction out of its column.
    if (row.slice(header.length).some(Boolean))
      throw new MinutebookError(
        'bad_args',
        `${place} has more cells than the header. Quote values that contain the delimiter.`,
      );
    return [{ place, cells: labels.map((label, i): Cell => [label, row[i] ?? '']) }];
  });
  if (body.length === 0) warn(`${name} has no rows below its header.`);
  const order = given ?? dateOrderOf(body.map(({ cells }) => cellFor('date', cells)?.[1] ?? ''));
  return body.flatMap(({ place, cells }) => {
    const [path, fileName] = [cellFor('path', cells), cellFor('file', cells)];
    const file = fileOf(path?.[1] ?? '', fileName?.[1] ?? '');
    if (file === '') warn(`${place} names no file.`);
    const others = cells.filter((cell) => cell !== path && cell !== fileName);
    return file === '' ? [] : [{ place, file, values: valuesOf(others, order, (text) => warn(`${place}: ${text}`)) }];
  });
}

/** Beside a column of names, the path may be just the folder. */
function fileOf(path: string, name: string): string {
  if (path === '') return name;
  return path.endsWith(name) || /\.[a-z]{3,4}$/i.test(path) ? path : `${path}/${name}`;
}
