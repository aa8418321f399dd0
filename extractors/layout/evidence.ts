// Finds where a span of the canonical text is printed: its lines, pages and boxes.

import type { Evidence } from '../../schemas/evidence.ts';
import type { Span } from '../text/offsets.ts';
import { displayedBox, pdfPageOf } from './geometry/logical-pages.ts';
import { enclosing, firstLine, type Layout, type Line } from './model.ts';

/** Where a span is printed: one entry a line, each with the box of its words there, or of the page if that is unknown. */
export function evidenceOf(layout: Layout, span: Span, rule: string): Evidence[] {
  return linesIn(layout, span).flatMap((line) => {
    const words = line.words.filter((placed) => placed.start < span.end && placed.end > span.start);
    const first = words[0];
    const last = words.at(-1);
    if (!first || !last) return [];
    const page = pdfPageOf(layout, line.page);
    const unplaced =
      layout.pages[line.page - 1]?.machineTranscription?.placed === false &&
      layout.pdfPages.find(({ number }) => number === page);
    return [
      {
        page,
        box: unplaced
          ? [0, 0, unplaced.width, unplaced.height]
          : displayedBox(layout, line.page, enclosing(words.map((placed) => placed.word.box))),
        start: Math.max(first.start, span.start),
        end: Math.min(last.end, span.end),
        source: line.source,
        rule,
      },
    ];
  });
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

/** The lines that a span touches, found by bisection. */
export function linesIn(layout: Layout, span: Span): Line[] {
  const { lines } = layout;
  let low = 0;
  let high = lines.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((lines[middle]?.words.at(-1)?.end ?? 0) <= span.start) low = middle + 1;
    else high = middle;
  }
  const found: Line[] = [];
  for (let i = low; i < lines.length; i++) {
    const line = lines[i];
    if (!line || (line.words[0]?.start ?? Infinity) >= span.end) break;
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
