// Measures the right edge and the line spacing of a column.
import { type Line, right } from './model.ts';
import { layoutThresholds as t } from './thresholds.ts';

/** Right edge of a column: where its full lines end (points); ragged lines end earlier. */
export function rightEdgeOf(lines: readonly Line[]): number {
  const ends = new Float64Array(lines.map((line) => right(line.box))).sort();
  return ends[Math.max(0, Math.ceil(ends.length * t.fullLineRank) - 1)] ?? 0;
}

/**
 * Median distance between neighbouring baselines, per font size. Where most paragraphs have one line that is the space
 * between paragraphs, so sentences that wrap take precedence.
 */
export function usualPitch(lines: readonly Line[]): (size: number) => number {
  const steps = lines.flatMap((line, i) => {
    const above = lines[i - 1];
    if (!above || above.size !== line.size || above.page !== line.page) return [];
    const pitch = line.baseline - above.baseline;
    if (pitch <= t.leastPitchEm * line.size || pitch >= t.mostPitchEm * line.size) return [];
    return [{ size: line.size, pitch, wraps: isProse(above) && /^\p{Ll}{2}/u.test(line.text) }];
  });
  const medians = new Map<number, number>();
  for (const [size, own] of Map.groupBy(steps, (step) => step.size)) {
    if (own.length < t.pitchSample) continue;
    const samples = [own, own.filter(({ wraps }) => wraps)].filter(({ length }) => length > 0);
    medians.set(size, Math.min(...samples.map((sample) => lowMedian(sample.map(({ pitch }) => pitch)))));
  }
  return (size) => medians.get(size) ?? size * t.usualPitchEm;
}

export function lowMedian(values: number[]): number {
  values.sort((a, b) => a - b);
  return values[Math.floor((values.length - 1) * t.pitchRank)] ?? 0;
}

/** A wide line that ends within a sentence. */
export function isProse(line: Line): boolean {
  return line.box[2] > t.justifiedEm * line.size && !endsSentence(line.text);
}

export function endsSentence(text: string): boolean {
  return /[.!?:;]["”’)]?$/u.test(text.slice(-2));
}

/** The distances (points) at which a sentence goes on below a line that ends with a word in lower case. */
export function wrapDistances(lines: readonly Line[]): number[] {
  return lines.flatMap((line, i) => {
    const above = lines[i - 1];
    const wraps = above?.page === line.page && isProse(above) && / \p{Ll}{1,20}$/u.test(above.text.slice(-21));
    return wraps && /^\p{Ll}{2}/u.test(line.text) ? line.baseline - above.baseline : [];
  });
}

/**
 * The distance between the lines of a paragraph, by font size. Where most paragraphs have one line, the usual distance
 * includes a blank line. Unlike in double-spaced text, no sentence wraps at it, and some lines are half as far apart.
 */
export function linePitch(lines: readonly Line[], wrapped: readonly number[]): (size: number) => number {
  const usual = usualPitch(lines);
  const distances = new Set(lines.map((line, i) => Math.round(line.baseline - (lines[i - 1] ?? line).baseline)));
  const widestWrap = wrapped.reduce((a, b) => Math.max(a, b), 0);
  return (size) => {
    const half = usual(size) / 2;
    const hasBlankLine = half > size && distances.has(Math.round(half)) && widestWrap <= t.paragraphGap * half;
    return hasBlankLine ? half : usual(size);
  };
}

/** `1.`, `a)`, `•`, `–`, `§ 4`: the start of an entry of a list or an item. */
export function opensEntry(text: string): boolean {
  return /^(?:[•·●▪■◦○‣➢►\-–—*\u{F0B7}\u{F0A7}\u{F0D8}\u{F076}]|[*(]{0,2}(?:\d{1,3}(?:\.\d{1,2}){0,3}|\d{2,4}-\d{2,4}|[a-zæøå]|[ivx]{1,5})[.):]|§\.?)\s/iu.test(
    text,
  );
}
