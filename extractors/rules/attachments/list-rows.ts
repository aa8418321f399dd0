// Divides the text of a list into its rows, each with the lines that it wraps to.

import { hull } from '#extractors/annotations/spans.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { type Block, type Layout, type Line, sameRow } from '#extractors/layout/model.ts';
import { columnAt, rowAt, tableAt } from '#extractors/layout/tables/table-view.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { leadingEdge, trailingEdge } from '#extractors/parse/attachments/edges.ts';
import { labelOf, runningNumber, wordingOf } from '#extractors/parse/attachments/fields.ts';
import { bullet, cellsOf, type Row, rowOf, textOf } from '#extractors/parse/attachments/rows.ts';
import { attachmentThresholds as t } from '#extractors/parse/attachments/thresholds.ts';
import { fileNameOf } from '#extractors/text/file-names.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';

/** A line, or a row of a table. */
export interface PrintedRow extends Row {
  /** The last one that it has. */
  readonly block: Block;
}

export function* rowsIn(segmented: Segmented, region: Span): Generator<PrintedRow> {
  let open: PrintedRow | undefined;
  let above: PrintedRow | undefined;
  for (const row of printedRows(segmented.layout, region)) {
    const longer =
      open &&
      (wrappedInCell(segmented, open, row) ?? centred(segmented, open, row) ?? wrapped(segmented, open, row, above));
    if (open && !longer) yield open;
    [above, open] = longer ? [above, longer] : [open, row];
  }
  if (open) yield open;
}

function printedRows(layout: Layout, region: Span): PrintedRow[] {
  const rows: PrintedRow[] = [];
  for (const block of layout.blocks.filter(({ start, end }) => end > region.start && start < region.end)) {
    const add = ({ start, end }: Span, isBeside = false): void => {
      const row = rowOf(layout.text, { start: Math.max(start, region.start), end: Math.min(end, region.end) });
      if (!/[\p{L}\p{N}]/u.test(layout.text.slice(row.start, row.end))) return;
      const left = isBeside ? rows.pop() : undefined;
      rows.push({
        start: left?.start ?? row.start,
        end: row.end,
        cells: [...(left?.cells ?? []), ...row.cells],
        block,
      });
    };
    const last = rows.at(-1)?.block;
    const [one, other] = [last?.lines.at(-1), block.lines[0]];
    const isLevel = one && other && one.page === other.page && Math.abs(one.baseline - other.baseline) < 2;
    if (last && ((sameRow(last, block) && last.cell?.column !== block.cell?.column) || isLevel)) add(block, true);
    else if (block.cell && !isOnlyCell(layout, block, region)) add(block);
    else for (const { words } of block.lines) add(hull(words));
  }
  return rows;
}

/** True if no other cell of its row is in the list. The cell then stands beside the label, and holds the whole list. */
function isOnlyCell(layout: Layout, block: Block, region: Span): boolean {
  return rowAt(layout, block).every(
    ({ cell, start, end }) => end <= region.start || start >= region.end || cell?.column === block.cell?.column,
  );
}

/** The block is in the second of two columns, and the first has nothing but one label. */
function isBesideLabel(layout: Layout, block: Block): boolean {
  const [label, second] = tableAt(layout, block).filter(({ cell }) => cell?.column !== block.cell?.column);
  return label !== undefined && !second && label.start < block.start && layout.text[label.end - 1] === ':';
}

const rightOf = ({ box }: Line): number => box[0] + box[2];

const isClose = (above: Line, line: Line): boolean =>
  line.page === above.page && line.baseline - above.baseline <= t.lineSpacing * line.size;

/** The first word of a line would not have fitted on the line above. */
function isPushedDown(above: Line, line: Line, edge: number, slack: number): boolean {
  return rightOf(above) + (line.words[0]?.word.box[2] ?? 0) + slack * line.size > edge;
}

const lastLineOf = (layout: Layout, parts: readonly Span[]): Line | undefined => linesIn(layout, hull(parts)).at(-1);

/** The row with more lines in one of its cells. Lines that follow each other in the text are one part. */
function extended(row: Row, next: PrintedRow, at: number, more: readonly Span[]): PrintedRow {
  const [cell = [], [first, ...rest]] = [row.cells.at(at), more];
  const last = cell.at(-1);
  const parts =
    last && first && first.start - last.end <= 1
      ? [...cell.slice(0, -1), hull([last, first]), ...rest]
      : [...cell, ...more];
  return { ...next, start: row.start, cells: row.cells.with(at, parts) };
}

/** In a table without lines, the rest of a long title comes after the cells beside it. */
function wrappedInCell(segmented: Segmented, row: PrintedRow, next: PrintedRow): PrintedRow | null {
  const { layout } = segmented;
  const [line] = linesIn(layout, next);
  if (!line || row.cells.length < 2 || next.cells.length > 1 || isNextEntry(segmented, row, next)) return null;
  const lasts = row.cells.map((parts) => lastLineOf(layout, parts));
  const at = lasts.findLastIndex((each) => each && each.box[0] < line.box[0] + t.indentPt);
  const [above, beside] = [lasts[at], lasts[at + 1]];
  if (!above || !beside || line.bold !== above.bold || (line.page === above.page && !isClose(above, line))) return null;
  const wraps = /^\p{Ll}/u.test(line.text) || isPushedDown(above, line, beside.box[0], t.wrapSlack.cell);
  return wraps ? extended(row, next, at, next.cells.flat()) : null;
}

/** Where cells are centred, a long title begins above those beside it. */
function centred(segmented: Segmented, row: PrintedRow, next: PrintedRow): PrintedRow | null {
  const { layout } = segmented;
  const above = lastLineOf(layout, [row]);
  const lines = next.cells.flatMap((parts) => linesIn(layout, hull(parts)).slice(0, 1));
  const [first] = lines;
  if (!above || !first || row.cells.length > 1 || !isClose(above, first) || !hasFields(segmented, next)) return null;
  const at = lines.filter((line) => line.box[0] < above.box[0] - t.indentPt).length;
  const [line, beside] = lines.slice(at);
  if (!line || line.box[0] > rightOf(above))
    return { ...next, start: row.start, cells: next.cells.toSpliced(at, 0, ...row.cells) };
  if (!beside || line.bold !== above.bold || !isPushedDown(above, line, beside.box[0], t.wrapSlack.cell)) return null;
  return extended({ ...row, cells: next.cells.with(at, row.cells.flat()) }, next, at, next.cells[at] ?? []);
}

const hasFields = (segmented: Segmented, row: Row): boolean => cellsOf(segmented, row).some(({ fields }) => fields);

/** `previous` is the entry before `row`, which shows how entries end. */
function wrapped(segmented: Segmented, row: PrintedRow, next: PrintedRow, previous?: Row): PrintedRow | null {
  const inBrackets = /^(?:\([^()]{0,40}\) ?){1,3}$/u.test(sliceOf(segmented.layout.text, next));
  if (!inBrackets && isNextEntry(segmented, row, next)) return null;
  if (inBrackets || (next.cells.length === 1 && goesOn(segmented, row, next, previous)))
    return extended(row, next, -1, next.cells.flat());
  // Narrow cells put the fields of an entry on lines of their own, after its number or its title.
  const [own, more] = [row, next].map((each) => {
    const cells = cellsOf(segmented, each);
    return cells.every(({ fields }) => fields) ? cells[0]?.fields?.[0] : undefined;
  });
  const isPart = own
    ? own.kind === 'number' && own.shape !== 'label'
    : more && more.kind !== 'number' && (more.kind === 'file' || more.shape !== endingOf(segmented, row));
  return isPart ? { ...next, start: row.start, cells: [...row.cells, ...next.cells] } : null;
}

function goesOn(segmented: Segmented, row: PrintedRow, next: PrintedRow, previous?: Row): boolean {
  const { layout } = segmented;
  const text = sliceOf(layout.text, next);
  if (text.startsWith('(') && !openingOf(segmented, next)) return true;
  const ending = endingOf(segmented, row);
  if (ending === 'file' || (ending && [next, previous].some((each) => each && endingOf(segmented, each) === ending)))
    return false;
  const isDated = trailingEdge(sliceOf(layout.text, row), wordingOf(segmented, row))?.fields.at(-1)?.kind === 'date';
  if (isDated && /^\p{Lu}\p{Ll}/u.test(text)) return false;
  const [above, line] = [lastLineOf(layout, [row]), linesIn(layout, next)[0]];
  if (!above || !line || (leavesList(segmented, row, next) && !isClose(above, line))) return false;
  // A page that holds only the rest of the list does not show the width of the text.
  // Nor does the longest name of a list that stands beside its label.
  const beside =
    next.block.cell && !isBesideLabel(layout, next.block)
      ? columnAt(layout, next.block).flatMap(({ lines }) => lines)
      : layout.lines.filter(({ page }) => page === above.page || page === above.page - 1);
  const edge = beside.reduce((right, other) => Math.max(right, rightOf(other)), 0);
  const [isLong, isPushed] = [rightOf(above) >= t.fullLine * edge, isPushedDown(above, line, edge, t.wrapSlack.margin)];
  const isMarked = (openingOf(segmented, row) ?? 'label') !== 'label' && openingOf(segmented, next) === null;
  if (/^\p{Ll}/u.test(text))
    return row.block === next.block || (next.block.cell === null && (isPushed || isMarked || isClose(above, line)));
  if (isMarked) return (isLong || isPushed) && (row.block === next.block || line.page !== above.page);
  // Where no space parts the entries, a long word below a short line more likely begins the next one.
  const [last, [first]] = [previous && lastLineOf(layout, [previous]), linesIn(layout, row)];
  const isTight = last && first && first.baseline - last.baseline < line.baseline - above.baseline + 1;
  return row.block === next.block && isPushed && (isLong || !isTight);
}

/** Both rows begin with a field of one shape: `(a) Lease`, `(b) Map`. */
export function isNextEntry(segmented: Segmented, before: Row, row: Row): boolean {
  const opening = openingOf(segmented, row);
  return opening !== null && opening === openingOf(segmented, before) && row.end - row.start <= t.entryChars;
}

/** "d. Report from the centre" below "2031-10432 - Map" goes on with the item's own points. */
export function leavesList(segmented: Segmented, first: Row, row: Row): boolean {
  return /^[A0]/u.test(openingOf(segmented, first) ?? '') && openingOf(segmented, row)?.startsWith('#') === true;
}

function openingOf(segmented: Segmented, row: Row): string | null {
  const printed = textOf(segmented.layout.text, row.cells.flat());
  const [text, wording] = [printed.replace(bullet, ''), wordingOf(segmented, row)];
  const field = runningNumber(text) ?? leadingEdge(text, wording)?.fields.find(({ needs }) => needs < Infinity);
  return labelOf(text, wording) ? 'label' : (field?.shape ?? (/^[•●▪]/u.test(printed) ? 'bullet' : null));
}

/** The shape of the field that a row ends with; `file` also for the name of one. */
function endingOf(segmented: Segmented, row: Row): string | null {
  const text = textOf(segmented.layout.text, row.cells.flat());
  const field = trailingEdge(text, wordingOf(segmented, row))?.fields.at(-1);
  return fileNameOf(text) !== null || field?.shape === 'size' || field?.shape === 'file'
    ? 'file'
    : (field?.shape ?? null);
}
