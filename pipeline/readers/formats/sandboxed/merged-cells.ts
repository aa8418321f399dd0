// Reads the merged cells of an XLSX workbook, which the workbook reader does not expose.
import { strFromU8, unzipSync } from 'fflate';
import type { Worksheet } from '../messages.ts';
import { attribute, tags } from './number-formats.ts';

/** Repeats a merged cell in each of its rows. `sheets` are those of the workbook, in its order. */
export function withMergedCells(workbook: Uint8Array, sheets: readonly Worksheet[]): Worksheet[] {
  const parts = unzipSync(workbook, { filter: ({ name }) => /\.(?:xml|rels)$/.test(name) });
  const textOf = (name: string): string => strFromU8(parts[name] ?? new Uint8Array());
  const relations = tags('Relationship', textOf('xl/_rels/workbook.xml.rels'));
  const listed = tags('sheet', textOf('xl/workbook.xml'));
  return sheets.map(({ name, rows }, index) => {
    const tag = listed.find((each) => attribute(each, 'name') === name) ?? listed[index] ?? '';
    const id = / \w{1,20}:id="([^"]{1,100})"/.exec(tag)?.[1];
    const target = attribute(relations.find((each) => attribute(each, 'Id') === id) ?? '', 'Target') ?? '';
    const wide: NonNullable<Worksheet['wide']> = [];
    for (const merged of tags('mergeCell', textOf(target.startsWith('/') ? target.slice(1) : `xl/${target}`))) {
      const [first, last] = (attribute(merged, 'ref') ?? '').split(':').map(placeOf);
      const value = first && rows[first.row]?.[first.column];
      if (!first || !last || !value) continue;
      for (const [offset, row] of rows.slice(first.row, last.row + 1).entries()) {
        row[first.column] = value;
        if (last.column > first.column) wide.push({ row: first.row + offset, from: first.column, to: last.column });
      }
    }
    return { name, rows, wide };
  });
}

/** "B3" is row 2 and column 1. */
function placeOf(reference: string): { row: number; column: number } {
  const [, letters = '', row] = /([A-Z]{1,3})\$?(\d{1,7})/.exec(reference) ?? [];
  return {
    row: Number(row) - 1,
    column: [...letters].reduce((sum, each) => sum * 26 + each.charCodeAt(0) - 64, 0) - 1,
  };
}
