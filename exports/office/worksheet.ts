// Lays out one sheet of a workbook, in which text stays text.
import type { Cell } from 'write-excel-file/node';
import type { OfficeLanguage } from '../format.ts';
import { filterButtons } from './filters.ts';
import type { Column, Value } from './sheets.ts';

/** Excel calls a file with a longer cell damaged. */
const maxCellLength = 32_767;

export type Heading = Readonly<Record<OfficeLanguage, string>> & { readonly columns: readonly Column[] };

export function worksheet({ columns, ...names }: Heading, rows: readonly Value[][], language: OfficeLanguage) {
  const header = columns.map((column): Cell => ({ value: column[language], fontWeight: 'bold' }));
  return {
    sheet: names[language],
    data: [header, ...rows.map((row) => row.map(cellOf))],
    columns: columns.map(({ width }) => ({ width })),
    stickyRowsCount: 1,
    orientation: 'landscape' as const,
  };
}

export function workbookOptions(sheets: Parameters<typeof filterButtons>[0]) {
  return { fontFamily: 'Calibri', fontSize: 11, features: [filterButtons(sheets)] };
}

/** The text format keeps a string from becoming a number, date or formula, even when the cell is edited. */
function cellOf(value: Value): Cell {
  if (typeof value === 'number') return { value, type: Number, align: 'left', alignVertical: 'top' };
  if (!value) return null;
  const text = value.length > maxCellLength ? `${value.slice(0, maxCellLength - 1)}…` : value;
  return { value: text, type: String, format: '@', wrap: true, alignVertical: 'top' };
}
