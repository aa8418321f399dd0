// Reads the cells of a CSV or XLSX file, whatever its encoding and delimiter.
import { writeFile } from 'node:fs/promises';
import { CsvError, parse } from 'csv-parse/sync';
import { acquireConverter } from '#pipeline/readers/formats/converter.ts';
import { type Worksheet, worksheet } from '#pipeline/readers/formats/messages.ts';
import { decodeText } from '#pipeline/system/config/encoding.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { roleOf } from './vocabulary.ts';

/** Titles and notes may precede the header. */
const headerWithinRows = 50;

/** Throws `bad_args` for a file that is not a readable sheet. `scoreOf` tells how much a row is like the header. */
export async function readTables(bytes: Buffer, name: string, scoreOf = headerScore): Promise<Worksheet[]> {
  if (bytes.toString('hex', 0, 4) === '504b0304') return readWorkbook(bytes, name);
  const text = decodeText(bytes).replace(/\r\n?/g, '\n');
  if (text.includes('\0'))
    throw new MinutebookError('bad_args', `${name} is not CSV or XLSX. Save it as one of them, without a password.`);
  const lines = text.split('\n', headerWithinRows);
  const width = (delimiter: string): number => Math.max(...lines.map((line) => scoreOf(line.split(delimiter))));
  const delimiter = [',', ';', '\t', '|'].reduce((best, next) => (width(next) > width(best) ? next : best));
  return [{ name, rows: parseCsv(text, delimiter, name) }];
}

/** The index of the header row, or -1. */
export function findHeader(rows: readonly string[][], scoreOf = headerScore): number {
  const scores = rows.slice(0, headerWithinRows).map(scoreOf);
  return scores.indexOf(Math.max(1, ...scores));
}

/** A header has a column for the file, and another one. */
function headerScore(row: readonly string[]): number {
  const roles = row.flatMap((cell) => roleOf(cell)?.role ?? []);
  return row.filter(Boolean).length > 1 && (roles.includes('file') || roles.includes('path')) ? roles.length : 0;
}

function parseCsv(text: string, delimiter: string, name: string): string[][] {
  try {
    return parse(text, { delimiter, relax_column_count: true, relax_quotes: true, trim: true });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const place = `${name}, row ${Number(error.records) + 1}`;
    throw new MinutebookError('bad_args', `${place}: a quotation mark is not closed, or text follows it.`);
  }
}

async function readWorkbook(bytes: Buffer, name: string): Promise<Worksheet[]> {
  const converter = await acquireConverter();
  try {
    const file = converter.temporaryFile();
    await writeFile(file, bytes);
    const sheets = await converter.run(file, { kind: 'sheet' }, worksheet.array());
    return sheets.map((sheet) => ({ ...sheet, name: sheets.length > 1 ? `${name} (${sheet.name})` : name }));
  } catch (error) {
    if (!(error instanceof MinutebookError)) throw error;
    throw new MinutebookError('bad_args', `${name}: ${error.message} Save it again as XLSX or CSV.`);
  } finally {
    await converter.release();
  }
}
