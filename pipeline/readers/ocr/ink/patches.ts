// Places leftover ink among the words of its page, and judges whether it is text.
import { boundsOf, type HocrLine, type HocrWord, type PixelBounds, textOf } from '../engine/hocr.ts';
import { isPrint, standsOnBaseline } from '../lines/page-lines.ts';
import { isMark } from '../lines/read-lines.ts';
import { baselineAt, type TextLine } from '../lines/text-lines.ts';
import { meanConfidence } from '../ocr-page.ts';
import { secondReading, leftover as t } from './thresholds.ts';

export interface Patch {
  readonly ink: TextLine;
  /** What is read: the ink, its punctuation and the touched words. */
  readonly bounds: PixelBounds;
  /** The words of which it is a part. */
  readonly touched: readonly HocrWord[];
  /** `first` and `within` are on the baseline of a line that has been read: before its words, or anywhere else. */
  readonly place: 'first' | 'within' | 'apart';
  readonly size: 'word' | 'digit' | 'speck';
  readonly isPale: boolean;
}

export function patchOf(ink: TextLine, isPale: boolean, lines: readonly HocrLine[], capital: number): Patch {
  const [left, , right] = ink.bounds;
  const gapTo = ({ bounds }: HocrWord): number => Math.max(bounds[0] - right, left - bounds[2]) / capital;
  const near = lines
    .filter((line) => Math.abs(baselineAt(line, left) - ink.baseline[0]) < t.footing * capital)
    .flatMap(({ words }) => words.filter((word) => gapTo(word) < t.beside));
  const touched = near.filter((word) => gapTo(word) < t.touching);
  const [from, top, to, bottom] = boundsOf([ink, ...touched]);
  const next = Math.min(...near.map(({ bounds }) => bounds[0]).filter((start) => start > to));
  const { above, below, after } = secondReading;
  const end = Math.max(to, Math.min(to + after * capital, next - t.touching * capital));
  const isWord =
    right - left >= t.wordWidth * capital && (ink.letters.length > 1 || right - left > t.oblong * ink.size);
  return {
    ink,
    bounds: [from, top - above * capital, end, Math.max(bottom, ink.baseline[0] + below * capital)],
    touched,
    place: near.length === 0 ? 'apart' : near.every(({ bounds }) => bounds[0] > left) ? 'first' : 'within',
    size: isWord ? 'word' : ink.size > t.digit * capital ? 'digit' : 'speck',
    isPale,
  };
}

/** Spots and stains are pale too. */
export function isWorthReading({ ink, place, size, isPale }: Patch): boolean {
  // A heavy full stop would be read as a letter.
  if (place !== 'apart') return size !== 'speck' || (!isPale && place === 'first');
  return (
    size === 'word' &&
    (!isPale ||
      (Math.max(ink.letters.length, (ink.bounds[2] - ink.bounds[0]) / ink.size) >= t.paleLetters &&
        standsOnBaseline(ink)))
  );
}

/** Words within lines first, and then the longest. */
export function byImportance(one: Patch, other: Patch): number {
  const isGap = ({ place, size }: Patch): number => Number(place !== 'apart' && size === 'word');
  return isGap(other) - isGap(one) || other.ink.letters.length - one.ink.letters.length;
}

const letterCount = (words: readonly HocrWord[]): number => textOf(words).match(/[\p{L}\p{N}]/gu)?.length ?? 0;

/** Specks, signatures and mirrored text are read with little confidence, or as no word. */
export function isReadAs(
  words: readonly HocrWord[],
  { ink, place, size, touched }: Patch,
  isListed: (text: string) => boolean,
): boolean {
  const text = textOf(words);
  const listed = words.filter((word) => /\p{L}{2}/u.test(word.text) && isListed(word.text));
  if (meanConfidence(words) < (2 * listed.length > words.length ? secondReading.listed : secondReading.other))
    return false;
  if (touched.length > 0) {
    const middle = (ink.bounds[0] + ink.bounds[2]) / 2;
    const isCovered = words.some(({ bounds }) => bounds[0] < middle && middle < bounds[2]);
    const added = letterCount(words) - letterCount(touched);
    return (added > 0 || (added === 0 && isCovered)) && (size === 'word' || words.length === touched.length);
  }
  if (size !== 'word') return place === 'first' ? isMark(words) && /\d|[.)]/u.test(text) : /^\d[.,]?$/u.test(text);
  if (place !== 'apart' || isPrint(ink)) return listed.length > 0 || /\d|\p{L}{3}/u.test(text);
  return listed.some((word) => word.text.length > 2) || /\d\d/u.test(text);
}

/** For ink that stays unread. One letter counts only as a part of a number, and pale ink only if it lies like print. */
export function mayBeText({ ink, place, size, touched, isPale }: Patch): boolean {
  if (size !== 'word') return size === 'digit' && /\d/u.test(textOf(touched));
  return !isPale || place !== 'apart' || isPrint(ink);
}
