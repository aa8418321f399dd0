// Reads each line of ink that has no sure words yet, and the letters that a reading of the whole page has skipped.
//
//    1.  Election of a chair       Tesseract takes a column of numbers for noise
//   ╶──╴ Bo Lund was elected.

import { type HocrLine, type HocrWord, textOf } from '../engine/hocr.ts';
import { meanConfidence } from '../ocr-page.ts';
import { sureLetters, voted } from '../postprocess/voting.ts';
import { confidenceOf } from '../preprocess/orientation.ts';
import { restoring } from '../restore-thresholds.ts';
import { isMostlyOutside, lettersOutside, liesOn, wordsNear } from './coverage.ts';
import type { LineReader } from './line-reader.ts';
import type { PageLines } from './page-lines.ts';
import { isBeforeLine, joined } from './placement.ts';
import { extended, type TextLine, textLinesOf } from './text-lines.ts';
import { rereading as t } from './thresholds.ts';

/** A line of ink to be read, and the words that a better reading replaces. */
interface Task {
  readonly line: TextLine;
  readonly known: readonly HocrWord[];
}

interface Page {
  /** The reading of the whole page; empty if reading by line is the only reading. */
  readonly whole: readonly HocrLine[];
  readonly isOnlyReading: boolean;
  readonly xHeight: number;
}

/** `known` is the reading of the whole page, or null if the page is read by line alone. */
export async function readLines(
  known: readonly HocrLine[] | null,
  inkLines: Omit<PageLines, 'aspect'>,
  read: LineReader,
): Promise<HocrLine[]> {
  const page = { whole: known ?? [], isOnlyReading: known === null, xHeight: inkLines.xHeight };
  const isPoor = known !== null && confidenceOf(known) < restoring.poor;
  const replaced = new Set<HocrWord>();
  const added: HocrLine[] = [];
  const tasks = inkLines.own
    .flatMap((line) => tasksOf(line, wordsNear(line, page.whole), isPoor ? t.sureOnPoorPage : t.sureLine))
    .sort((one, other) => other.line.letters.length - one.line.letters.length);
  let shortOnes = page.isOnlyReading ? t.maxShortLines.byLine : t.maxShortLines.skipped;
  for (const task of tasks) {
    const { line } = task;
    const mayBeMark = isBeforeLine(line, [...page.whole, ...added]);
    // A broken letter or an accent can form a chain of its own, which was read with the longer line.
    if (!isMostlyOutside(line, wordsNear(line, added)) || !(mayBeMark || mayBeWord(line, page))) continue;
    if (line.letters.length < t.lineLetters) shortOnes -= 1;
    if (shortOnes < 0) break;
    // The digits of a short number read better if they are not widened.
    const plain = mayBeMark && !page.isOnlyReading && task.known.length === 0 ? await read(line, 'plain') : [];
    const words = isMark(plain) ? plain : accepted(await bestReading(task, read), task, mayBeMark, page);
    if (words.length === 0) continue;
    for (const word of task.known) replaced.add(word);
    added.push({ bounds: line.bounds, baseline: line.baseline, words });
  }
  const kept = page.whole.map((line) => ({ ...line, words: line.words.filter((word) => !replaced.has(word)) }));
  return joined(
    kept.filter(({ words }) => words.length > 0),
    added,
  );
}

/** The words of a new reading that are kept: none, if the ink seems to be no text. */
function accepted(
  reading: readonly HocrWord[],
  { line, known }: Task,
  mayBeMark: boolean,
  page: Page,
): readonly HocrWord[] {
  if (mayBeMark && isMark(reading)) return reading;
  const beside = wordsNear(widened(line), page.whole).filter((word) => !known.includes(word));
  const words = reading.filter((word) => !beside.some((other) => repeats(word, other)));
  return known.length > 0 || isText(words, line, page.isOnlyReading) ? words : [];
}

/** An unsure line is read again as a whole. Of a sure one, only the letters that no word covers are read. */
function tasksOf(line: TextLine, near: readonly HocrWord[], sure: number): Task[] {
  const known = near.filter((word) => liesOn(line, word));
  const others = near.filter((word) => !known.includes(word));
  const isUnsure = line.letters.length >= t.rereadLetters && meanConfidence(known) < sure;
  if (isUnsure && isMostlyOutside(line, others)) return [{ line: withWords(line, known), known }];
  return textLinesOf(lettersOutside(line, near)).map((part) => {
    const later = known.map(({ bounds }) => bounds[0]).filter((left) => left > part.bounds[2]);
    return { line: { ...part, nextWord: Math.min(...later) }, known: [] };
  });
}

/** A letter that touches a rule or another line is not in the chain, but may be in a word. */
function withWords(line: TextLine, words: readonly HocrWord[]): TextLine {
  const all = [line, ...words].map(({ bounds }) => bounds);
  return extended(line, Math.min(...all.map(([left]) => left)), Math.max(...all.map(([, , right]) => right)));
}

function widened(line: TextLine): TextLine {
  return extended(line, line.bounds[0] - t.boxError * line.size, line.bounds[2] + t.boxError * line.size);
}

/** Tesseract's box can miss a part of its word, or reach into the next line. */
function repeats({ text, bounds }: HocrWord, other: HocrWord): boolean {
  const [x, y] = [(bounds[0] + bounds[2]) / 2, (bounds[1] + bounds[3]) / 2];
  const gap = Math.max(other.bounds[0] - bounds[2], bounds[0] - other.bounds[2]);
  if (y < other.bounds[1] || y > other.bounds[3]) return false;
  return (
    (x > other.bounds[0] && x < other.bounds[2]) || (gap < (bounds[3] - bounds[1]) / 2 && other.text.includes(text))
  );
}

/** Most lone blobs are specks. */
function mayBeWord({ letters, size }: TextLine, { isOnlyReading, xHeight }: Page): boolean {
  if (letters.length >= t.rereadLetters) return true;
  return isOnlyReading && size >= t.letterSize.min * xHeight && size <= t.letterSize.max * xHeight;
}

/** A second reading is needed if the first is unsure, or has a number, which no dictionary can confirm. */
async function bestReading({ line, known }: Task, read: LineReader): Promise<readonly HocrWord[]> {
  const first = await read(line, 'first');
  const isEnough =
    known.length > 0 ||
    (meanConfidence(first) >= t.sureLine && !first.some(({ text }) => /\d/u.test(text))) ||
    (line.letters.length < t.rereadLetters && meanConfidence(first) < t.minMark);
  const other = isEnough ? known : await read(line, 'second');
  return sureLetters(first) >= sureLetters(other) ? voted(first, other) : voted(other, first);
}

const mark = /^\(?(?:§\s?)?(?:\d{1,3}(?:[.-]\d{1,2}){0,2}(?:[.-]?[a-h])?|[a-h]|[ivx]{1,4})(?:\s?§)?[.):]{0,2}$/iu;

/** Whether the words are the number or letter of an item. */
export function isMark(words: readonly HocrWord[]): boolean {
  return mark.test(textOf(words)) && words.every(({ confidence }) => confidence >= t.minMark);
}

/** Signatures, stamps and specks are read with little confidence, or as no word. */
function isText(words: readonly HocrWord[], { letters }: TextLine, isOnlyReading: boolean): boolean {
  const [text, confidence] = [textOf(words), meanConfidence(words)];
  if (!/\p{L}{3}|\d[\d.,:/-]{1,20}\d/u.test(text))
    return isOnlyReading && /\d|\p{L}{2}|^[xX]$|^\p{Lu}\./u.test(text) && confidence >= t.minWord;
  if (isOnlyReading) return confidence >= t.minTypedLine;
  return confidence >= (letters.length >= t.lineLetters ? t.minLine : t.minWord);
}
