// Measures the font style of the body text, against which headings are detected.
import type { Layout, Line } from '#extractors/layout/model.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import type { BodyStyle } from './heading.ts';

/**
 * Returns the body style for a 1-based page. A page in larger type throughout, such as minutes before an
 * annex in small print, uses its own size.
 */
export function bodyStyles(layout: Layout): (page: number) => BodyStyle {
  const lines = layout.blocks.flatMap((block) => block.lines);
  const shifts = new Map(
    layout.blocks.flatMap(({ print, lines: own }) => (print ? own.map((line) => [line, print.shift] as const) : [])),
  );
  const body = bodyStyle(lines, layout.pages[0]?.width ?? 595, shifts);
  const pages = Map.groupBy(lines, ({ page }) => page);
  const styles = new Map([...pages].map(([page, own]) => [page, styleOnPage(own, body)]));
  return (page) => styles.get(page) ?? body;
}

function styleOnPage(lines: readonly Line[], body: BodyStyle): BodyStyle {
  const size = commonest(lines, (line) => line.size);
  const letters = lettersIn(lines);
  const own = lettersIn(lines.filter((line) => line.size === size));
  if (size <= body.size || own < t.pageLetters || own < t.pageShare * letters) return body;
  return { ...body, size, large: Math.max(body.large, size) };
}

/** The commonest size, weight and left edge of the text; lines in columns are shifted to the first one. */
function bodyStyle(lines: readonly Line[], width: number, shifts: ReadonlyMap<Line, number>): BodyStyle {
  return {
    size: commonest(lines, (line) => line.size),
    large: largeSize(lines),
    bold: commonest(lines, (line) => Number(line.bold)) === 1,
    left: commonest(lines, (line) => Math.round((line.box[0] - (shifts.get(line) ?? 0)) / 4) * 4),
    width,
  };
}

/** The mode, weighted by character count. */
function commonest(lines: readonly Line[], key: (line: Line) => number): number {
  const weights = new Map<number, number>();
  for (const line of lines) {
    const value = key(line);
    weights.set(value, (weights.get(value) ?? 0) + line.text.length);
  }
  return [...weights].reduce((best, entry) => (entry[1] > best[1] ? entry : best), [0, 0] as [number, number])[0];
}

function lettersIn(lines: readonly Line[]): number {
  return lines.reduce((sum, { text }) => sum + text.length, 0);
}

/** The smallest size (points) that stands out: headings take up less than a share of all letters. */
function largeSize(lines: readonly Line[]): number {
  const letters = new Map<number, number>();
  for (const line of lines) letters.set(line.size, (letters.get(line.size) ?? 0) + line.text.length);
  const all = lettersIn(lines);
  let above = 0;
  let large = Infinity;
  for (const [size, count] of [...letters].sort(([a], [b]) => b - a)) {
    above += count;
    if (above > t.largeShare * all) break;
    large = size;
  }
  return large;
}
