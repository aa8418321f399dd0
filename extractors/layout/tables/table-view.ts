// The tables, rows, cells and columns that the blocks of a layout form. A cell can have several blocks, one per paragraph.
import { memoised } from '#extractors/text/memoised.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Block, type Layout, type Line, right } from '../model.ts';
import type { Extent } from './column-headers.ts';

/** Its extent is that of its text. Empty cells have no blocks, and are left out. */
export interface Cell extends Span, Extent {
  readonly blocks: readonly Block[];
}

/** A block, or something that was found in one. */
type InBlock = Block | { readonly block: Block } | { readonly zone: { readonly block: Block } };

const placeOf = (entry: InBlock): Block['cell'] =>
  'zone' in entry ? entry.zone.block.cell : 'block' in entry ? entry.block.cell : entry.cell;

/** Groups entries by their table. Those outside tables are left out. */
export function tablesOf<Entry extends InBlock>(entries: readonly Entry[]): Entry[][] {
  return [...Map.groupBy(entries.filter(placeOf), (entry) => placeOf(entry)?.table).values()];
}

/** Groups entries by their table row. An entry outside tables is a row of its own. */
export function rowsOf<Entry extends InBlock>(entries: readonly Entry[]): Entry[][] {
  const keyOf = (entry: Entry): string | Entry => {
    const place = placeOf(entry);
    return place ? `${place.table} ${place.row}` : entry;
  };
  return [...Map.groupBy(entries, keyOf).values()];
}

export function cellsOf(row: readonly Block[]): Cell[] {
  return Array.from(Map.groupBy(row, ({ cell }) => cell?.column).values(), (blocks) => ({
    ...boundsOf(blocks.flatMap(({ lines }) => lines)),
    blocks,
  }));
}

/** The text and the horizontal extent of consecutive lines. */
export function boundsOf(lines: readonly Line[]): Span & Extent {
  return {
    start: lines[0]?.words[0]?.start ?? 0,
    end: lines.at(-1)?.words.at(-1)?.end ?? 0,
    from: lines.reduce((min, { box }) => Math.min(min, box[0]), Infinity),
    to: lines.reduce((max, { box }) => Math.max(max, right(box)), -Infinity),
  };
}

const blocksByTable = memoised((blocks: readonly Block[]) => Map.groupBy(blocks, ({ cell }) => cell?.table));

/** All blocks of the table that holds a block; none if it is outside tables. */
export function tableAt({ blocks }: Layout, { cell }: Block): readonly Block[] {
  return (cell && blocksByTable(blocks).get(cell.table)) ?? [];
}

export function rowAt(layout: Layout, block: Block): Block[] {
  return tableAt(layout, block).filter(({ cell }) => cell?.row === block.cell?.row);
}

export function columnAt(layout: Layout, block: Block): Block[] {
  return tableAt(layout, block).filter(({ cell }) => cell?.column === block.cell?.column);
}
