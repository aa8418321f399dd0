// Reads the cells of an XLSX workbook as text.

import { readFileSync } from 'node:fs';
import readXlsxFile from 'read-excel-file/node';
import type { Worksheet } from '../messages.ts';
import { withMergedCells } from './merged-cells.ts';
import { withNumbersAsShown } from './number-formats.ts';

export async function readWorkbook(file: Buffer): Promise<Worksheet[]> {
  const workbook = withNumbersAsShown(readFileSync(file));
  const sheets = await readXlsxFile(Buffer.from(workbook));
  return withMergedCells(
    workbook,
    sheets.map(({ sheet, data }) => ({ name: sheet, rows: data.map((row) => row.map(textOf)) })),
  );
}

function textOf(cell: unknown): string {
  return cell instanceof Date ? cell.toISOString().slice(0, 10) : String(cell ?? '');
}
