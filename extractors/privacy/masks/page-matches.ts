// Finds a masked quote on the pages: also where it wraps in a table cell, and where OCR may have misread it.
import { hull } from '#extractors/annotations/spans.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { enclosing, type Layout, type Line, right } from '#extractors/layout/model.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { runsOf } from '#extractors/text/runs.ts';
import type { Span } from '#extractors/text/span.ts';
import { covers, matchesIn, type Searchable, searchable } from './matches.ts';
import type { Match } from './person-names.ts';
import { uncorrectedText } from './uncorrected-text.ts';

/** In font sizes: the least gap between two cells, and the greatest distance between the lines of one. */
const minCellGap = 0.8;
const maxLeading = 2.2;
/** Lines of a cell that a quote may take. */
const maxLines = 3;

/** A line of a cell at the offset `at` of the stacked text. `stack` is the first line of its stack. */
interface Piece extends Span {
  readonly at: number;
  readonly stack: Span;
}

const prepared = new WeakMap<Layout, { plain: Searchable; stacked: Searchable; pieces: Piece[] }>();

/** A wrapped match is one match for each of its lines. */
export function matchesOnPages(layout: Layout, quote: string, language: string, isNamed = false): Match[] {
  const { plain, stacked, pieces } = prepared.get(layout) ?? { plain: searchable(layout.text), ...stacksOf(layout) };
  prepared.set(layout, { plain, stacked, pieces });
  const judged = (match: Match): Match =>
    match.reason === 'similar-spelling' && mayBeMisread(layout, match) ? { ...match, isHidden: true } : match;
  const wrapped = matchesIn(stacked, quote, language).flatMap((match) => {
    const parts = pieces.filter(({ at, start, end }) => at < match.end && match.start < at + end - start);
    if (parts.length < 2 || parts[0]?.stack !== parts.at(-1)?.stack || match.reason === 'partial-name') return [];
    return parts
      .map(({ at, start, end }) =>
        judged({ ...match, start: start + Math.max(0, match.start - at), end: Math.min(end, start + match.end - at) }),
      )
      .filter(({ isHidden }) => isHidden);
  });
  const found = [...matchesIn(plain, quote, language, isNamed || wrapped.length > 0).map(judged), ...wrapped];
  const isFound = (match: Match): boolean => found.some((other) => other.isHidden && covers(other, match));
  const asRead = matchesAsRead(layout, quote, language, isNamed).map(judged);
  return [...found, ...asRead.filter((match) => match.isHidden && !isFound(match))];
}

const uncorrected = memoised((layout: Layout) => {
  const read = uncorrectedText(layout);
  return read && { ...read, source: searchable(read.text) };
});

function matchesAsRead(layout: Layout, quote: string, language: string, isNamed: boolean): Match[] {
  const read = uncorrected(layout);
  if (!read) return [];
  return matchesIn(read.source, quote, language, isNamed).map((match) => ({ ...match, ...read.placeOf(match) }));
}

/** The text of a searchable scan comes from OCR too, and so does a name with a digit. */
function mayBeMisread(layout: Layout, span: Span): boolean {
  const isScan = ({ source, page }: Line): boolean =>
    source !== 'text-layer' ||
    ['hidden-layer', 'poor-layer', 'broken-letters'].includes(layout.pages[page - 1]?.layerFinding ?? '');
  return /\d/u.test(layout.text.slice(span.start, span.end)) || linesIn(layout, span).some(isScan);
}

/** The lines that are printed below each other but are apart in the text, because a table is read row by row. */
function stacksOf(layout: Layout): { stacked: Searchable; pieces: Piece[] } {
  const pieces: Piece[] = [];
  let text = '';
  for (const lines of Map.groupBy(layout.lines, ({ page }) => page).values()) {
    const cells = lines.flatMap(cellsOf).sort((a, b) => a.line.baseline - b.line.baseline);
    const below = new Map(cells.map((cell, i) => [cell, cells.slice(i + 1).find((other) => isBelow(other, cell))]));
    for (const cell of cells) {
      const stack = [cell];
      for (let next = below.get(cell); next && stack.length < maxLines; next = below.get(next)) stack.push(next);
      if (stack.every(({ start }, i) => i === 0 || Math.abs(start - (stack[i - 1]?.end ?? 0)) <= 1)) continue;
      for (const { start, end } of stack) {
        pieces.push({ start, end, at: text.length, stack: cell });
        text += `${layout.text.slice(start, end)}\n`;
      }
      text += '\f';
    }
  }
  return { stacked: searchable(text), pieces };
}

type Cell = Span & Pick<Line, 'box'> & { readonly line: Line };

function cellsOf(line: Line): Cell[] {
  const runs = runsOf(line.words, (last, { word }) => word.box[0] - right(last.word.box) < minCellGap * line.size);
  return runs.map((words) => ({ ...hull(words), line, box: enclosing(words.map(({ word }) => word.box)) }));
}

function isBelow({ line, box }: Cell, upper: Cell): boolean {
  const leading = (line.baseline - upper.line.baseline) / upper.line.size;
  return leading > 0.5 && leading <= maxLeading && box[0] < right(upper.box) && upper.box[0] < right(box);
}
