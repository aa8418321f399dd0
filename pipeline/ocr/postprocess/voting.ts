// Combines several readings of a poor page word by word, and drops the noise beside its text.
import type { HocrLine, HocrWord, PixelBounds } from '../engine/hocr.ts';
import { voting as t } from '../restore-thresholds.ts';
import { noise } from '../thresholds.ts';
import { isConfident } from './missed-text.ts';

/** Keeps the lines and boxes of `lines`. A confident line that only another reading has is added. */
export function voted(lines: readonly HocrLine[], others: readonly (readonly HocrLine[])[]): HocrLine[] {
  const rivals = others.flat().flatMap(({ words }) => words);
  const result = lines.map((line) => ({ ...line, words: line.words.map((word) => elected(word, rivals)) }));
  for (const line of others.flat().filter(isConfident)) {
    const touches = ({ bounds }: HocrWord): boolean =>
      overlap(bounds, line.bounds, 0) > 0 && overlap(bounds, line.bounds, 1) > 0;
    if (!result.some(({ words }) => words.some(touches))) result.push({ ...line, words: [...line.words] });
  }
  return withoutMarginNoise(result);
}

const lettersOf = ({ text }: HocrWord): string => text.replaceAll(/[^\p{L}\p{N}]/gu, '');

function elected(word: HocrWord, rivals: readonly HocrWord[]): HocrWord {
  const isSame = ({ bounds }: HocrWord): boolean =>
    overlap(bounds, word.bounds, 0) >= t.sameWidth && overlap(bounds, word.bounds, 1) >= t.sameHeight;
  const readings = [word, ...rivals.filter(isSame)].sort((one, other) => other.confidence - one.confidence);
  const support = (group: readonly HocrWord[]): number =>
    group.reduce((sum, each) => sum + t.vote + each.confidence, 0);
  const groups = [...Map.groupBy(readings, lettersOf).values()].sort((one, other) => support(other) - support(one));
  const { text, confidence } = groups[0]?.[0] ?? word;
  // Tesseract is often sure of a wrong digit, since no dictionary contradicts it.
  const isDisputed = groups.length > 1 && /\d/u.test(text);
  // What is left of a row of faded dashes.
  const bare = text.replace(/^[-–—]{3,40}|[-–—]{3,40}$/gu, '') || text;
  return { ...word, text: bare, confidence: isDisputed ? Math.min(confidence, t.disputed) : confidence };
}

/** Intersection over union along one axis: 0 is x, and 1 is y. Negative if they are apart. */
function overlap(one: PixelBounds, other: PixelBounds, axis: 0 | 1): number {
  const end = axis === 0 ? 2 : 3;
  const shared = Math.min(one[end], other[end]) - Math.max(one[axis], other[axis]);
  return shared / (Math.max(one[end], other[end]) - Math.min(one[axis], other[axis]));
}

/** Binder rings and the edges of other sheets are read as short words. Item numbers and letters stay. */
function withoutMarginNoise(lines: readonly HocrLine[]): HocrLine[] {
  const sure = lines
    .flatMap(({ words }) => words)
    .filter(({ text, confidence }) => confidence >= noise.sure && text.length >= noise.longWord);
  const left = Math.min(...sure.map(({ bounds }) => bounds[0]));
  const right = Math.max(...sure.map(({ bounds }) => bounds[2]));
  const isNoise = ({ text, confidence, bounds }: HocrWord): boolean =>
    (bounds[2] < left || bounds[0] > right) &&
    confidence < noise.sure &&
    text.length < noise.longWord &&
    !/\d|^\p{L}[.)]$|^[IVXl]{1,3}[.)]$/u.test(text);
  // A speck after the end of a line is no bullet.
  const isStray = ({ text }: HocrWord, at: number, all: readonly HocrWord[]): boolean =>
    at === all.length - 1 && /^[•|]$/u.test(text);
  return lines
    .map((line) => ({
      ...line,
      words: line.words.filter((word, at, all) => !isStray(word, at, all) && (sure.length === 0 || !isNoise(word))),
    }))
    .filter(({ words }) => words.length > 0);
}
