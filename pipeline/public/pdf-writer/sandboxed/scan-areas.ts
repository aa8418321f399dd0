// Decides from the pixels of a scan which of its areas are public text, and which are masked.
import type { Ink } from '#pipeline/readers/ocr/preprocess/ink.ts';
import type { Quad, Scan, ScanLine } from '../messages.ts';
import { clipped, height, LineInk, type Range, stepOver } from './line-ink.ts';

export interface ScanAreas {
  readonly shown: Quad[];
  readonly masked: Quad[];
  /** Every line has ink where the text layer puts it. Otherwise a line may lie on the ink of another. */
  readonly isAligned: boolean;
}

/** In line heights. What lies further from an open line is not taken for its end. */
const maxOpenGap = 1.5;
/** The share of the lines whose writing must go beyond the text layer, to show that the layer is too narrow. */
const minLongerShare = 0.3;
/** In line heights. Shorter lines are numbers and marks, which are often placed loosely. */
const minLength = 3;
/** Of the spaces in a line, and of the lines on a page: with fewer right ones, those that fit may do so by chance. */
const [minFittingSpaces, minFittingLines] = [0.8, 0.6];

/** `scale` is in pixels per point. */
export function scanAreas(ink: Ink, scale: number, { lines, redacted }: Scan): ScanAreas {
  const stated = lines
    .filter(({ placement }) => placement !== 'measured')
    .map((line) => {
      const found = new LineInk(ink, scale, line);
      const steps = found.follow(maxOpenGap);
      return {
        line,
        found,
        steps,
        written: found.quadOf(steps),
        bars: line.placement === 'stated' ? verifiedBars(found, line) : null,
      };
    });
  const isTrusted = stated.filter(({ bars }) => bars).length >= minFittingLines * stated.length;
  const loose = stated.filter(
    ({ line, found, bars }) =>
      !(isTrusted && bars) && (isMasked(line) || redacted.some((quad) => found.isBeside(quad))),
  );
  const shown = lines.flatMap((line) => (line.placement === 'measured' && line.isOpen ? line.areas : []));
  const masked: Quad[] = [];
  for (const { line, found, steps, bars } of stated) {
    // The layer may have divided a row differently, so that the name is under the text beside it.
    if (loose.some((other) => other.line.part === line.part && other.found.isBeside(line.quad)))
      masked.push(found.quadOf([stepOver([0, found.length]), ...found.follow(Infinity)]));
    else if (line.isOpen && isTrusted && bars) {
      shown.push(...line.areas);
      masked.push(...bars);
    } else if (line.isOpen) {
      const column = columnOf(
        found,
        stated.filter((other) => other.line.part === line.part),
      );
      shown.push(...clipped(steps, column).map((step) => found.quadOf([step])));
    }
  }
  const isAligned = stated.every(
    ({ line, found }) => found.isOnWriting || (!isMasked(line) && found.length < minLength * height),
  );
  return { shown, masked, isAligned };
}

const isMasked = ({ words }: ScanLine): boolean => words.some((word) => word.isMasked);

/** The width of the page's text. A line that seems to go beyond it has run into a note or the facing page. */
function columnOf(found: LineInk, lines: readonly { line: ScanLine; written: Quad }[]): Range {
  const [left, right] = found.rangeOf(lines.flatMap(({ line }) => line.quad));
  const ranges = lines.map(({ written }) => found.rangeOf(written));
  const rank = Math.max(1, Math.floor(minLongerShare * lines.length));
  const from = ranges.map(([start]) => start).sort((a, b) => a - b)[rank] ?? left;
  const to = ranges.map(([, end]) => end).sort((a, b) => b - a)[rank] ?? right;
  return [Math.min(left, from) - height, Math.max(right, to) + height];
}

/** The masked words from space to space. Null unless the ink has its ends and spaces where the layer has them. */
function verifiedBars(found: LineInk, line: ScanLine): Quad[] | null {
  if (!found.endsWithBox) return null;
  const words = line.words
    .map((word) => ({ ...word, range: found.rangeOf(word.quad) }))
    .sort((a, b) => a.range[0] - b.range[0]);
  const edges = [0, ...words.flatMap(({ range }) => range), found.length];
  const spaces = Array.from({ length: words.length + 1 }, (_, i) =>
    found.spaceAt([edges[2 * i] ?? 0, edges[2 * i + 1] ?? 0]),
  );
  if (spaces.slice(1, -1).filter(Boolean).length < minFittingSpaces * (words.length - 1)) return null;
  const bars: Quad[] = [];
  for (const [i, word] of words.entries()) {
    if (!word.isMasked) continue;
    const [before, after] = [spaces[i], spaces[i + 1]];
    if (!before || !after) return null;
    bars.push(
      found.quadOf([stepOver([Math.min(before[1] - 2, word.range[0]), Math.max(after[0] + 2, word.range[1])])]),
    );
  }
  return bars;
}
