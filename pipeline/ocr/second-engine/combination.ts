// Merges the second engine's lines into Tesseract's. Those keep their order.
import { boundsOf, type HocrLine, type HocrWord, type PixelBounds } from '../engine/hocr.ts';
import { meanConfidence } from '../ocr-page.ts';
import { cropped, type GreyImage, white } from '../preprocess/grey-image.ts';
import { type AlignedLine, aligned, byLeftEdge, type Pair } from './alignment.ts';
import { agree, chosen, type Frequency, isKnown, isShort, tokensOf } from './choice.ts';
import { choosing, unconfirmed as t } from './thresholds.ts';

/** `grey` is the image that the second engine read. */
export function combined(
  first: readonly HocrLine[],
  second: readonly HocrLine[],
  grey: GreyImage,
  frequency: Frequency,
): HocrLine[] {
  const minDarkness = t.darkness * usualDarkness(grey, [...first, ...second]);
  const isInk = ({ bounds }: HocrWord): boolean => darknessOf(grey, bounds) >= minDarkness;
  const printed = aligned(first, second).filter((line) => isPrint(line, isInk, frequency));
  const paired = new Set(printed.flatMap(({ pairs }) => pairs.flatMap((pair) => pair.first)));
  const lines = first.map((line) => ({
    ...line,
    words: line.words.filter((word) => !paired.has(word) && staysAlone(word, isInk(word), printed)),
  }));
  const added: HocrLine[] = [];
  for (const { line, pairs } of printed) {
    const words = pairs.flatMap((pair, at) =>
      pair.first.length > 0 ? chosen(pair, frequency) : unopposed(pair, at > 0 && at < pairs.length - 1).filter(isInk),
    );
    const host = lines[first.findIndex((candidate) => isSameLine(candidate, line, pairs))];
    if (host) host.words.push(...words);
    else added.push({ ...line, words });
  }
  return inserted(lines, added)
    .filter(({ words }) => words.length > 0)
    .map((line) => ({ ...line, bounds: boundsOf(line.words), words: line.words.toSorted(byLeftEdge) }));
}

/** Without Tesseract's support, a line must be as dark as the rest, and read with confidence. */
function isPrint(
  { line: { words }, pairs }: AlignedLine,
  isInk: (word: HocrWord) => boolean,
  frequency: Frequency,
): boolean {
  if (pairs.some((pair) => agree(pair) && tokensOf(pair.second).length > 0)) return true;
  const hasOnlyWords = words.every((word) => !isShort(word.text) && !/\d/.test(word.text) && isKnown(word, frequency));
  const rivals = pairs.flatMap((pair) => pair.first);
  const isClearer =
    meanConfidence(words) >= Math.min(hasOnlyWords ? t.lineOfWords : t.line, meanConfidence(rivals) || 1);
  return isClearer && 2 * words.filter(isInk).length > words.length;
}

/** A word that Tesseract missed. Ticks and specks stand at the ends of a line. */
function unopposed({ second }: Pair, isInside: boolean): HocrWord[] {
  const isWord = ({ text, confidence }: HocrWord): boolean =>
    !isShort(text) || (confidence >= t.line && (isInside || /\d|^\p{L}{1,2}[.):]$|^\p{L}\p{Ll}$/u.test(text)));
  return second
    .filter(isWord)
    .map((word) => ({ ...word, confidence: Math.min(word.confidence, choosing.unknownConfidence) }));
}

/** Whether a word of Tesseract's stays, though the second engine did not find it. That can skip one within a line. */
function staysAlone(word: HocrWord, isDark: boolean, second: readonly AlignedLine[]): boolean {
  const { text, confidence, bounds } = word;
  if (confidence >= t.sure) return true;
  const [x, y] = [(bounds[0] + bounds[2]) / 2, (bounds[1] + bounds[3]) / 2];
  const isInLine = second.some(
    ({
      line: {
        bounds: [left, top, right, bottom],
      },
    }) => x > left && x < right && y > top && y < bottom,
  );
  if (isInLine) return isDark && /[\p{L}\p{N}]/u.test(text);
  return isDark && confidence >= t.darkWord && (!isShort(text) || /[\d•]/u.test(text));
}

function isSameLine(first: HocrLine, second: HocrLine, pairs: readonly Pair[]): boolean {
  const level = ({ baseline }: HocrLine): number => (baseline[0] + baseline[1]) / 2;
  return (
    Math.abs(level(first) - level(second)) < t.baselineShift * (second.bounds[3] - second.bounds[1]) &&
    pairs.some((pair) => pair.first.some((word) => first.words.includes(word)))
  );
}

/** Each new line follows the last one above it in its column. */
function inserted(lines: readonly HocrLine[], added: readonly HocrLine[]): HocrLine[] {
  const all = [...lines];
  for (const line of added) {
    const [left, top, right] = line.bounds;
    all.splice(
      all.findLastIndex(({ bounds }) => bounds[1] <= top && bounds[0] < right && bounds[2] > left) + 1,
      0,
      line,
    );
  }
  return all;
}

/** The median of all words. */
function usualDarkness(grey: GreyImage, lines: readonly HocrLine[]): number {
  const all = Uint8Array.from(lines.flatMap(({ words }) => words.map(({ bounds }) => darknessOf(grey, bounds)))).sort();
  return all[all.length >> 1] ?? 0;
}

function darknessOf(grey: GreyImage, [left, top, right, bottom]: PixelBounds): number {
  const { pixels } = cropped(grey, [Math.floor(left), Math.floor(top), Math.ceil(right), Math.ceil(bottom)], 0);
  return white - (pixels.sort()[Math.floor(t.darkestShare * pixels.length)] ?? white);
}
