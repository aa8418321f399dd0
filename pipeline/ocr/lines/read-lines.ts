// Reads each line of ink that has no sure words yet, and the letters that a reading of the whole page has skipped.
//
//    1.  Election of a chair       Tesseract takes a column of numbers for noise
//   ╶──╴ Bo Lund was elected.

import type { HocrLine, HocrWord } from '../engine/hocr.ts';
import { meanConfidence } from '../ocr-page.ts';
import { sureLetters, voted } from '../postprocess/voting.ts';
import { lettersOutside, liesOn, wordsNear } from './coverage.ts';
import type { LineReader } from './line-reader.ts';
import type { PageLines } from './page-lines.ts';
import { baselineAt, extended, type TextLine, textLinesOf } from './text-lines.ts';
import { rereading as t } from './thresholds.ts';

/** A line of ink to be read, and the words that a better reading replaces. */
interface Task {
  readonly line: TextLine;
  readonly known: readonly HocrWord[];
}

/** `known` is the reading of the whole page, or null if the page is read by line alone. */
export async function readLines(
  known: readonly HocrLine[] | null,
  { own, showThrough, xHeight }: Omit<PageLines, 'aspect'>,
  read: LineReader,
): Promise<HocrLine[]> {
  const whole = known ?? [];
  const wordsOn = (line: TextLine): HocrWord[] => wordsNear(line, whole).filter((word) => liesOn(line, word));
  const ownWords = new Set(showThrough.length === 0 ? [] : own.flatMap(wordsOn));
  const replaced = new Set(showThrough.flatMap(wordsOn).filter((word) => !ownWords.has(word)));
  const added: HocrLine[] = [];
  const tasks = own
    .flatMap((line) => tasksOf(line, wordsNear(line, whole)))
    .sort((one, other) => other.line.letters.length - one.line.letters.length);
  let shortOnes = 0;
  for (const task of tasks) {
    const { line } = task;
    // A broken letter or an accent can form a chain of its own, which was read with the longer line.
    if (lettersOutside(line, wordsNear(line, added)).length <= line.letters.length / 2) continue;
    const mayBeMark = isBeforeLine(line, [...whole, ...added]);
    if (line.letters.length < t.lineLetters) {
      const mayBeWord = line.letters.length >= t.rereadLetters || (known === null && hasLetterSize(line, xHeight));
      if (!(mayBeMark || mayBeWord) || shortOnes >= t.maxShortLines) continue;
      shortOnes += 1;
    }
    const reading = await bestReading(task, read);
    const beside = wordsNear(widened(line), whole).filter((word) => !task.known.includes(word));
    const isNumber = mayBeMark && isMark(reading);
    const words = isNumber ? reading : reading.filter((word) => !beside.some((other) => repeats(word, other)));
    if (!(task.known.length > 0 ? words.length > 0 : isNumber || isText(words, line, known === null))) continue;
    for (const word of task.known) replaced.add(word);
    added.push({ bounds: line.bounds, baseline: line.baseline, words });
  }
  const kept = whole.map((line) => ({ ...line, words: line.words.filter((word) => !replaced.has(word)) }));
  return joined(
    kept.filter(({ words }) => words.length > 0),
    added,
  );
}

/** An unsure line is read again as a whole. Of a sure one, only the letters that no word covers are read. */
function tasksOf(line: TextLine, near: readonly HocrWord[]): Task[] {
  const known = near.filter((word) => liesOn(line, word));
  const isUnsure = line.letters.length >= t.rereadLetters && meanConfidence(known) < t.sureLine;
  if (
    isUnsure &&
    lettersOutside(
      line,
      near.filter((word) => !known.includes(word)),
    ).length >
      line.letters.length / 2
  )
    return [{ line: withWords(line, known), known }];
  return textLinesOf(lettersOutside(line, near)).map((part) => ({ line: part, known: [] }));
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

/** Whether some letters stand where the number of a line would. */
function isBeforeLine(line: TextLine, lines: readonly HocrLine[]): boolean {
  return lines.some((other) => {
    const gap = (other.words[0]?.bounds[0] ?? 0) - line.bounds[2];
    return gap > 0 && gap < t.hanging * line.size && isLevel(line, other, line.size);
  });
}

function isLevel(line: Pick<TextLine, 'bounds' | 'baseline'>, other: HocrLine, size: number): boolean {
  const x = Math.max(other.bounds[0], Math.min(other.bounds[2], line.bounds[0]));
  return Math.abs(baselineAt(other, x) - line.baseline[0]) < t.footing * size;
}

/** Most lone blobs are specks. */
function hasLetterSize({ size }: TextLine, xHeight: number): boolean {
  return size >= t.letterSize.min * xHeight && size <= t.letterSize.max * xHeight;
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

function isMark(words: readonly HocrWord[]): boolean {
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

function textOf(words: readonly HocrWord[]): string {
  return words.map(({ text }) => text).join(' ');
}

/** New words join the line that they continue, so that they share its baseline and size. */
function joined(lines: readonly HocrLine[], added: readonly HocrLine[]): HocrLine[] {
  const result = [...lines];
  for (const line of added) {
    const height = line.bounds[3] - line.bounds[1];
    const at = result.findIndex(
      (other) =>
        isLevel(line, other, height) &&
        Math.max(other.bounds[0] - line.bounds[2], line.bounds[0] - other.bounds[2]) < t.hanging * height &&
        line.bounds[2] - line.bounds[0] < t.longestPart * height,
    );
    const other = result[at];
    if (other) result[at] = { ...other, words: inserted(line, other.words) };
    else result.splice(indexFor(line, result), 0, line);
  }
  return result;
}

/** After the nearest line above it in its column. */
function indexFor({ bounds, baseline }: HocrLine, lines: readonly HocrLine[]): number {
  return lines.findLastIndex((other) => other.baseline[0] <= baseline[0] + t.edge && other.bounds[0] < bounds[2]) + 1;
}

function inserted({ bounds, words }: HocrLine, others: readonly HocrWord[]): HocrWord[] {
  return others.toSpliced(others.filter((other) => other.bounds[0] < bounds[0]).length, 0, ...words);
}
