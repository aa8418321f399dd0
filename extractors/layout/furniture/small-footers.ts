// Completes a footer in small type that changes within a file, as it does from one meeting to the next.
//
//   Special meeting          ← on this run of pages only, which may be a single page
//   Harbour Board      1     ← on all pages
//   4 May 2021
import { mostCommon } from '../lines.ts';
import type { FurnitureKind, Line } from '../model.ts';
import type { Row } from '../rows.ts';
import { layoutThresholds as t } from '../thresholds.ts';
import { endsSentence } from '../transcriptions/transcriptions.ts';
import type { PageRows } from './page-labels.ts';

/** The rows at the foot of a page that follow each other directly in one size, smaller than the text above. */
export function smallFooter({ rows, height }: PageRows): Row[] {
  const last = rows.findLast(({ lines }) => lines.some(({ text }) => /\p{L}/u.test(text)));
  // The sizes on a scan are estimates.
  if (!last || last.baseline < (1 - t.furnitureZone) * height || last.lines.some(({ scanned }) => scanned)) return [];
  const sizeOf = ({ lines }: Row): number => sizeOfText(lines);
  const size = sizeOf(last);
  const end = rows.indexOf(last);
  const above = rows.findLastIndex(
    (row, i) =>
      i < end &&
      (Math.abs(sizeOf(row) - size) > t.sameSizePt ||
        (rows[i + 1]?.baseline ?? 0) - row.baseline > t.linePitchEm * size),
  );
  if (above < 0 || end - above > t.smallFooterRows) return [];
  const footer = rows.slice(above + 1);
  const isProse = footer.some(({ lines }) => lines.some(({ text }) => endsSentence(text)));
  const textSize = sizeOfText(rows.slice(0, above + 1).flatMap(({ lines }) => lines));
  return !isProse && size < textSize - t.sameSizePt ? footer : [];
}

/** Given the furniture found so far, returns the other lines of the small footers that hold a running line. */
export function restOfFooters(pages: readonly PageRows[], found: ReadonlyMap<Line, FurnitureKind>): Line[] {
  const isRunning = (line: Line): boolean => found.get(line) === 'running-line' && /\p{L}/u.test(line.text);
  const footers = pages.map((page) => {
    if (!page.rows.slice(-t.smallFooterRows).some(({ lines }) => lines.some(isRunning))) return [];
    const lines = smallFooter(page).flatMap((row) => row.lines);
    return lines.some(isRunning) ? lines : [];
  });
  return pages.flatMap((page, i) => {
    const own = footers[i] ?? [];
    if (own.every((line) => found.has(line))) return [];
    const nearby = [-2, -1, 1, 2].flatMap((step) => footers[i + step] ?? []);
    const known = new Set([...nearby, ...titleLines(page)].flatMap(({ text }) => wordsIn(text)));
    // A note, a decision or a signature directly above the footer has words of its own.
    const start = own.findIndex(
      (line) => isRunning(line) || (/\p{L}/u.test(line.text) && isMostlyIn(known, wordsIn(line.text))),
    );
    return own.slice(start).filter((line) => !found.has(line));
  });
}

/** The lines at the top of a page, above the first sentence or label, so without the names of attendees. */
export function titleLines({ rows, height }: PageRows): Line[] {
  const lines = rows.flatMap((row) => (row.baseline < t.titleZone * height ? row.lines : []));
  const end = lines.findIndex(({ text }, i) => i > 0 && /\p{L}:|\p{Ll}{3}\.$/u.test(text));
  return end < 0 ? lines : lines.slice(0, end);
}

export function wordsIn(text: string): string[] {
  return text.toLowerCase().match(/[\p{L}\p{N}]{1,60}/gu) ?? [];
}

/** Counted in letters, as any two texts share short words. */
export function isMostlyIn(known: ReadonlySet<string>, words: readonly string[]): boolean {
  return words.filter((word) => known.has(word)).join('').length >= t.titleShare * words.join('').length;
}

export function sizeOfText(lines: readonly Line[]): number {
  return mostCommon(
    lines,
    ({ size }) => size,
    ({ text }) => text.length,
  );
}
