// Words of all pages → the numbers of lines in the margin, which are no part of the text.
//
//   1 │ Minutes of the student parliament
//   2 │                                       ← blank lines are counted as well
//   3 │ The minutes were approved, and the
//   4 │ chair thanked all who had come.       ← no entry of a list begins so
import type { PageModel, Word } from '#schemas/pages.ts';
import { sizeOf } from '../lines.ts';
import { right } from '../model.ts';
import { lineNumberThresholds as t } from '../thresholds.ts';

/** Given the pages and the words that are read on each, returns those that number lines, by page number. */
export function lineNumbers(
  pages: readonly PageModel[],
  readWords: (page: PageModel) => readonly Word[],
): ReadonlyMap<number, ReadonlySet<Word>> {
  const found = pages.flatMap((page) => {
    const margin = marginOn(page, readWords(page));
    return countsLines(margin) ? [{ page, margin }] : [];
  });
  const lines = found.reduce((sum, { margin }) => sum + margin.numbers.length * stepOf(margin.numbers), 0);
  const least = found.some(({ margin }) => margin.sure || stepOf(margin.numbers) > 1) ? t.lines : t.unbrokenLines;
  return new Map(lines < least ? [] : found.map(({ page, margin }) => [page.number, new Set(margin.numbers)]));
}

interface Margin {
  /** Bare numbers left of all other words of the page, from top to bottom. */
  readonly numbers: readonly Word[];
  /** Some stand beside an empty line, or beside one that goes on with a sentence: they number no list. */
  readonly sure: boolean;
  /** Baselines of the printed lines, in points, from top to bottom. */
  readonly rows: readonly number[];
}

/** `12`: asked of every word, so its length and first sign are looked at before the rest. */
function isBareNumber({ text }: Word): boolean {
  return text.length <= 4 && text.charCodeAt(0) <= 0x39 && /^\d{1,4}$/u.test(text);
}

function marginOn(page: PageModel, words: readonly Word[]): Margin {
  const bare: Word[] = [];
  const others: Word[] = [];
  for (const word of words) if (!word.turned) (isBareNumber(word) ? bare : others).push(word);
  const edge = others.reduce((left, { box }) => Math.min(left, box[0]), page.width);
  const isMargin = (word: Word) => right(word.box) < edge - t.apartEm * sizeOf(page, word);
  const numbers = bare.filter(isMargin).toSorted((a, b) => a.baseline - b.baseline);
  if (numbers.length === 0) return { numbers, sure: false, rows: [] };
  const rows = [...new Set(others.map(({ baseline }) => Math.round(baseline)))].toSorted((a, b) => a - b);
  const beside = numbers.map((number) => others.find((word) => isBeside(word, number)));
  const going = beside.filter((word) => /^\p{Ll}/u.test(word?.text ?? '')).length;
  const isText = going >= t.goingLines && going < t.goingShare * numbers.length;
  return { numbers, sure: isText || beside.includes(undefined), rows };
}

const isBeside = (word: Word, { baseline }: Word): boolean => Math.abs(word.baseline - baseline) <= t.besidePt;

/** Lines from one number to the next: every line is numbered, or every fifth. */
function stepOf([first, second]: readonly Word[]): number {
  return second ? Number(second.text) - Number(first?.text) : 1;
}

/** They rise by one step, and no more lines than that lie between most of them: an item takes up more. */
function countsLines({ numbers, rows }: Margin): boolean {
  const step = stepOf(numbers);
  const pairs = numbers.slice(1).map((word, i) => ({ word, before: numbers[i] ?? word }));
  if (numbers.length === 0 || step < 1 || step > t.mostStep) return false;
  if (!pairs.every(({ word, before }) => Number(word.text) - Number(before.text) === step)) return false;
  const near = pairs.filter(({ word, before }) => {
    const between = rows.filter((row) => row > before.baseline + t.besidePt && row < word.baseline - t.besidePt);
    return between.length < step;
  });
  return near.length >= t.nearShare * pairs.length;
}
