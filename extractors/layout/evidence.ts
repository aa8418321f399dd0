// Finds where a span of the canonical text is printed: its lines, pages and boxes.

import type { Evidence } from '#schemas/evidence.ts';
import { memoised } from '../text/memoised.ts';
import type { Span } from '../text/offsets.ts';
import { displayedBox, pdfPageOf } from './geometry/logical-pages.ts';
import { enclosing, firstLine, type Layout, type Line } from './model.ts';

/** Where a span is printed: one entry a line, each with the box of its words there, or of the page if that is unknown. */
export function evidenceOf(layout: Layout, span: Span, rule: string): Evidence[] {
  const { start, end } = span;
  const evidence: Evidence[] = [];
  for (const line of linesIn(layout, span)) {
    const words = line.words.filter((placed) => placed.start < end && placed.end > start);
    const first = words[0];
    const last = words.at(-1);
    if (!first || !last) continue;
    const page = pdfPageOf(layout, line.page);
    const unplaced =
      layout.pages[line.page - 1]?.machineTranscription?.placed === false &&
      layout.pdfPages.find(({ number }) => number === page);
    evidence.push({
      page,
      box: unplaced
        ? [0, 0, unplaced.width, unplaced.height]
        : displayedBox(layout, line.page, enclosing(words.map((placed) => placed.word.box))),
      start: Math.max(first.start, start),
      end: Math.min(last.end, end),
      source: line.source,
      rule,
    });
  }
  return evidence;
}

/**
 * The same, with one entry for each run of lines on a page, for long texts. A table row that continues on the next page
 * returns to the first page for each cell, so a page can have several entries; they never overlap.
 */
export function pageEvidenceOf(layout: Layout, span: Span, rule: string): Evidence[] {
  const runs: Evidence[] = [];
  for (const line of evidenceOf(layout, span, rule)) {
    const run = runs.at(-1);
    if (run?.page !== line.page) runs.push(line);
    else
      runs[runs.length - 1] = {
        ...run,
        box: enclosing([run.box, line.box]),
        end: line.end,
        source: run.source === 'ocr' ? run.source : line.source,
      };
  }
  return runs;
}

/** The offset at which each line ends. A search in them touches neither lines nor words. */
const endsOf = memoised((lines: readonly Line[]) => new Int32Array(lines.map(({ words }) => words.at(-1)?.end ?? 0)));

/** The lines that a span touches, found by bisection. */
export function linesIn({ lines }: Layout, { start, end }: Span): Line[] {
  const ends = endsOf(lines);
  let low = 0;
  let high = lines.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ends[middle] ?? 0) <= start) low = middle + 1;
    else high = middle;
  }
  const found: Line[] = [];
  for (let i = low; i < lines.length; i++) {
    const line = lines[i];
    if (!line || (line.words[0]?.start ?? Infinity) >= end) break;
    found.push(line);
  }
  return found;
}

/** The page on which a span begins; 1 for an empty document. */
export function pageAt(layout: Layout, offset: number): number {
  const block = layout.blocks.find((candidate) => candidate.end > offset);
  const line = block?.lines.findLast((candidate) => (candidate.words[0]?.start ?? 0) <= offset);
  return pdfPageOf(layout, line?.page ?? (block ? firstLine(block).page : 1));
}
