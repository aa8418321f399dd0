// Reads the rows at the front of a file that may be its table of contents. Only the pages can confirm that they are.
//
//   Approval of the agenda ................... 3
//   § 67   Sale of the ferry   2031/5     4 - 6
//   A title that is cut off at the right marg 7
import { runsOf } from '#extractors/text/runs.ts';
import type { Span } from '#extractors/text/span.ts';
import { pageWords } from '../furniture/page-labels.ts';
import { type Block, type Layout, type Line, right } from '../model.ts';

const t = {
  /** Pages on which a list may start: after a cover, the attendance and a notice. */
  frontPages: 5,
  /** Pages that a list may fill. */
  listPages: 12,
  /** Rows between two entries: a title that wraps, or the name of a part. */
  rowsBetween: 4,
  /** Points by which the page numbers of one list may be out of line. */
  alignmentPt: 8,
  /** Share of the page's width that a row fills if nothing parts its title from its page number. */
  fullRow: 0.8,
  /** Share of the page's width beyond which the first line of a title ends that wraps. */
  wrappedRow: 0.6,
  /** A title without leaders that ends within this many font sizes of its page number may be cut off. */
  cutGapEm: 3,
} as const;

export interface RowReading {
  readonly title: Span;
  /** The cells in front of the title, such as its number. */
  readonly lead: Span | null;
  /** Its left edge in points. */
  readonly indent: number;
}

export interface ContentsRow {
  /** The longest first: the rows above it may be the beginning of its title. */
  readonly readings: readonly RowReading[];
  /** The one to take if no heading confirms any. */
  readonly likeliest: RowReading;
  /** The page that it gives. */
  readonly target: number;
  readonly hasLeaders: boolean;
  readonly mayBeCut: boolean;
  /** The page that it is on. */
  readonly page: number;
  readonly blocks: readonly Block[];
}

interface Cell extends Span {
  readonly line: Line;
  readonly block: Block;
}

interface Numbered {
  readonly cells: readonly Cell[];
  readonly last: Cell;
  /** Its place among all rows. */
  readonly at: number;
  readonly target: number;
  /** The offset of its page number. */
  readonly end: number;
}

/** Each run of rows with page numbers that are in line and do not fall. */
export function contentsLists(layout: Layout): ContentsRow[][] {
  const rows = frontRows(layout);
  const numbered = rows.flatMap((cells, at) => numberedRow(cells, at, layout) ?? []);
  return runsOf(numbered, continues)
    .filter(([first]) => first && first.last.line.page <= t.frontPages)
    .map((run) =>
      run.flatMap((row, i) => {
        const above = rows.slice((run[i - 1]?.at ?? Math.max(0, row.at - 2) - 1) + 1, row.at);
        return entryOf(row, above, run, layout) ?? [];
      }),
    );
}

function frontRows({ blocks }: Layout): Cell[][] {
  const cells = blocks
    .filter(({ lines }) => (lines[0]?.page ?? Infinity) < t.frontPages + t.listPages)
    .flatMap((block) =>
      block.lines.map((line) => ({ line, block, start: line.words[0]?.start ?? 0, end: line.words.at(-1)?.end ?? 0 })),
    )
    .sort((a, b) => a.line.page - b.line.page || a.line.baseline - b.line.baseline);
  return runsOf(cells, ({ line: a }, { line: b }) => a.page === b.page && b.baseline - a.baseline < a.size / 2).map(
    (row) => row.sort((a, b) => a.line.box[0] - b.line.box[0]),
  );
}

const pageAtEnd = /(?:(\p{L}{1,6}\.?) )?(?<!\d)(\d{1,4})(?: ?[-–] ?\d{1,4})?$/u;
const leadersAtEnd = /(?:[.·…_] ?){4}$/u;

function numberedRow(cells: readonly Cell[], at: number, { text, pages }: Layout): Numbered | null {
  const last = cells.at(-1);
  const found = last && pageAtEnd.exec(text.slice(Math.max(last.start, last.end - 20), last.end));
  if (!found) return null;
  const [whole, word, number] = found;
  const isLabelled = word === undefined || pageWords.has(word.toLowerCase());
  const end = last.end - whole.length + (isLabelled ? 0 : word.length + 1);
  const isApart = end === last.start ? cells.length > 1 : leadersAtEnd.test(text.slice(end - 9, end));
  const isFull = right(last.line.box) > t.fullRow * (pages[last.line.page - 1]?.width ?? Infinity);
  const target = Number(number);
  return isApart || (isFull && target <= pages.length + 1) ? { cells, last, at, target, end } : null;
}

function continues(above: Numbered, below: Numbered): boolean {
  const [a, b] = [above.last.line.box, below.last.line.box];
  const areCells = above.end === above.last.start && below.end === below.last.start;
  const isInLine = Math.abs(right(a) - right(b)) < t.alignmentPt || (areCells && Math.abs(a[0] - b[0]) < t.alignmentPt);
  return isInLine && below.at - above.at <= t.rowsBetween + 1 && below.target >= above.target;
}

function entryOf(
  row: Numbered,
  above: readonly Cell[][],
  run: readonly Numbered[],
  layout: Layout,
): ContentsRow | null {
  const { text } = layout;
  const { cells, last, target } = row;
  const own = cells.map((cell) => (cell === last ? { ...cell, end: row.end } : cell));
  const cell = wordiest(own, text);
  const [first] = cells;
  if (!cell || !first) return null;
  const { block, line } = cell;
  const isShared = run.some((other) => other !== row && other.cells.some((each) => each.block === block));
  const wrapped = above.flat().find((each) => each.block === block);
  const start = isShared ? (wrapped ?? cell).start : block.start;
  const whole = text.slice(start, isShared || block === last.block ? cell.end : block.end);
  const printed = whole.replace(/(?:[.·…_] ?){2,400} ?$|[… ]{1,3}$/u, '');
  const end = start + printed.length;
  const readingFrom = (from: number, { start, line }: Cell): RowReading => ({
    title: { start: from, end },
    lead: start < from ? { start, end: from } : null,
    indent: Math.min(line.box[0], block.lines[0]?.box[0] ?? Infinity),
  });
  const earlier = above.flatMap((cells) => {
    const [opening, words] = [cells[0], wordiest(cells, text)];
    if (!opening || !words || words.end > start || words.line.page !== line.page || first.end <= start) return [];
    const isFull = right(words.line.box) > t.wrappedRow * (layout.pages[line.page - 1]?.width ?? Infinity);
    return { reading: readingFrom(words.start, opening), isFull };
  });
  const alone = readingFrom(start, above.find((cells) => wrapped && cells.includes(wrapped))?.[0] ?? first);
  const hasLeaders = own.some((each) => leadersAtEnd.test(text.slice(Math.max(each.start, each.end - 9), each.end)));
  return {
    readings: [...earlier.map(({ reading }) => reading), alone],
    likeliest: earlier[earlier.findLastIndex(({ isFull }) => !isFull) + 1]?.reading ?? alone,
    target,
    hasLeaders,
    mayBeCut: !hasLeaders && (line === last.line || last.line.box[0] - right(line.box) < t.cutGapEm * line.size),
    page: line.page,
    blocks: cells.map((each) => each.block),
  };
}

/** The cell with the title. */
function wordiest(cells: readonly Cell[], text: string): Cell | undefined {
  const letters = ({ start, end }: Span): number => text.slice(start, end).replaceAll(/\P{L}/gu, '').length;
  return cells.filter((cell) => letters(cell) > 1).sort((a, b) => letters(b) - letters(a))[0];
}
