// The body rows of all pages → blocks in reading order: regions, their paragraphs, and sentences that cross a break.
import type { PageModel } from '#schemas/pages.ts';
import { withMarginNotes } from './columns/margin-notes.ts';
import { marginalia, withNotes, withWrappedLines } from './columns/marginalia.ts';
import { bothColumnsOf, gutterOf, type Matter, stretchesOf } from './columns/matter-columns.ts';
import { isProse, lowMedian, rightEdgeOf } from './line-measures.ts';
import type { Block, CellPlace, Line, PrintColumn } from './model.ts';
import { goesOnOverBreak, paragraphsOf } from './paragraphs.ts';
import { type Region, regionsOf } from './regions.ts';
import type { Row } from './rows.ts';
import { isWrappedCell } from './tables/figure-rows.ts';
import { layoutThresholds as t } from './thresholds.ts';
import { goesOnTranscribed, transcribedParagraphsOf } from './transcriptions/transcribed-paragraphs.ts';
import { isTranscribed, type TextColumn } from './transcriptions/transcriptions.ts';

/** The text of a page or of a column of print, without furniture. */
export interface BodyPart {
  readonly page: PageModel;
  readonly rows: readonly Row[];
  /** A column at the side, which is read first. */
  readonly side: readonly Line[];
  /** A column at the side that numbers the items. */
  readonly notes: readonly Line[] | null;
  /** All rows are one heading in the margin. */
  readonly isCaption: boolean;
  readonly print: PrintColumn | null;
  readonly followsBreak: boolean;
}

interface BodyColumn extends TextColumn {
  readonly cell: CellPlace | null;
  /** It begins a matter or a decision in a two-column minute book, and so continues nothing. */
  readonly opensMatter?: boolean;
  /** It is a cell whose lines are one paragraph. */
  readonly isWrapped?: boolean;
}

/** Given pages and the rows of each, tells whether the text keeps the line breaks of a handwritten original. */
export function isTranscription(pages: readonly PageModel[], rows: readonly (readonly Row[])[]): boolean {
  const columns = pages.flatMap((page, i) => {
    const { columns, others } = bothColumnsOf(rows[i] ?? []);
    const edge = edgeOf(rows[i] ?? []);
    return [
      ...columns.map((lines) => ({ lines, edge: rightEdgeOf(lines) })),
      ...others.flatMap((own) => regionsOf(page, own)).flatMap((region) => columnsOf(region, edge, () => 0)),
    ];
  });
  return isTranscribed(columns, pages[0]?.width ?? 0);
}

function edgeOf(rows: readonly Row[]): number {
  return rightEdgeOf(rows.flatMap((row) => row.lines));
}

/** The right edge of each part. A page on which no sentence wraps does not show its own, and takes that of the others. */
function textEdges(parts: readonly BodyPart[]): number[] {
  const wraps = ({ rows }: BodyPart) =>
    rows.some(({ lines: [line] }, i) => line && isProse(line) && /^\p{Ll}{2}/u.test(rows[i + 1]?.lines[0]?.text ?? ''));
  const whole = parts.filter(({ print }) => !print);
  const usual = lowMedian(whole.filter(wraps).map(({ rows }) => edgeOf(rows)));
  return parts.map((part) => {
    const own = edgeOf(part.rows);
    return part.print || wraps(part) || usual - own < t.hangPt ? own : usual;
  });
}

export function blocksOf(printed: readonly BodyPart[], transcribed: boolean): Block[] {
  const margins = printed.map(({ rows }) => (transcribed ? { rows, notes: [], wrapped: [] } : marginalia(rows)));
  const parts = printed.map((part, i) => ({ ...part, rows: margins[i]?.rows ?? part.rows }));
  const wrapped = new Set(margins.flatMap((each) => each.wrapped));
  const paragraphsIn = ({ lines, edge, isWrapped }: BodyColumn): Line[][] => {
    if (isWrapped) return [[...lines]];
    return transcribed ? transcribedParagraphsOf(lines) : withWrappedLines(paragraphsOf(lines, edge), wrapped);
  };
  let tables = 0;
  const nextTable = () => tables++;
  const edges = textEdges(parts);
  const columns = transcribed
    ? transcribedColumns(parts, nextTable)
    : parts.map((part, i) => [...sideOf(part), ...plainColumns(part, part.rows, nextTable, edges[i])]);
  const blocks: Block[] = [];
  parts.forEach((part, i) => {
    const paragraphs = (columns[i] ?? []).flatMap((column) =>
      paragraphsIn(column).map(
        (own): Block => ({ lines: own, cell: column.cell, print: part.print, contents: false, start: 0, end: 0 }),
      ),
    );
    const own = part.isCaption ? oneBlock(part.rows) : paragraphs;
    if (part.followsBreak && !columns[i]?.[0]?.opensMatter) joinOverBreak(blocks, own, edges[i] ?? 0, transcribed);
    blocks.push(...(part.notes ? withMarginNotes(own, part.notes) : own));
  });
  const notesAt = Map.groupBy(
    margins.flatMap(({ notes }) => notes),
    ([, text]) => text,
  );
  return blocks.flatMap((block) => withNotes(block, notesAt));
}

function sideOf({ side }: BodyPart): BodyColumn[] {
  return side.length > 0 ? [{ lines: side, edge: rightEdgeOf(side), cell: null }] : [];
}

function plainColumns(
  part: BodyPart,
  rows: readonly Row[],
  nextTable: () => number,
  edge = edgeOf(part.rows),
): BodyColumn[] {
  if (part.isCaption) return [];
  return regionsOf(part.page, rows).flatMap((region) => columnsOf(region, edge, nextTable));
}

/** The columns of each part. What stands above the first new matter of a page is added to the last one of the page before. */
function transcribedColumns(parts: readonly BodyPart[], nextTable: () => number): BodyColumn[][] {
  let open: Matter | undefined;
  let gutter: number | null = null;
  return parts.map((part) => {
    const stretches = stretchesOf(part.rows, open ? gutter : null);
    gutter = gutterOf(part.rows) ?? gutter;
    const columns = stretches.flatMap(({ rows, matters }): BodyColumn[] => {
      if (!matters) {
        if (rows.length > 0) open = undefined;
        return plainColumns(part, rows, nextTable);
      }
      const [rest, ...fresh] = matters;
      if (open && rest) {
        open.matter.push(...rest.matter);
        open.decision.push(...rest.decision);
      }
      const own = open ? fresh : matters;
      open = own.at(-1) ?? open;
      return own
        .filter((matter) => matter === open || matter.matter.length + matter.decision.length > 0)
        .flatMap(({ matter, decision }) => [matter, decision])
        .map((lines) => ({ lines, edge: 0, cell: null, opensMatter: lines !== rest?.matter }));
    });
    return [...sideOf(part), ...columns];
  });
}

/** All lines of some rows as one block. */
function oneBlock(rows: readonly Row[]): Block[] {
  const lines = rows.flatMap((row) => row.lines);
  return lines.length > 0 ? [{ lines, cell: null, print: null, caption: true, contents: false, start: 0, end: 0 }] : [];
}

function columnsOf(region: Region, edge: number, nextTable: () => number): BodyColumn[] {
  if (region.kind === 'flow') {
    const own = rightEdgeOf(region.lines);
    return [{ lines: region.lines, edge: region.column ? own : Math.max(edge, own), cell: null }];
  }
  const table = nextTable();
  const edges = Array.from({ length: region.columns }, (_, c) =>
    rightEdgeOf(region.rows.flatMap((row) => row[c] ?? [])),
  );
  return region.rows.flatMap((cells, row) =>
    cells.map((lines, column) => ({
      lines,
      edge: edges[column] ?? edge,
      cell: { table, row, column, columns: region.columns },
      isWrapped: lines.length > 1 && isWrappedCell(lines, cells),
    })),
  );
}

/** Moves the head of a page's or column's first block into the last block of the one before, where a sentence runs on. */
function joinOverBreak(before: readonly Block[], page: Block[], edge: number, transcribed: boolean): void {
  const last = before.at(-1);
  const first = page[0];
  if (!last || !first || first.cell || last.cell) return;
  const goesOn = transcribed
    ? goesOnTranscribed(last.lines, first.lines, page[1]?.lines[0])
    : goesOnOverBreak(last.lines, first.lines, edge, last.print?.to ?? Math.max(edge, rightEdgeOf(last.lines)));
  if (!goesOn) return;
  last.lines.push(...first.lines);
  page.shift();
}
