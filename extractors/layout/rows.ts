// The words of a page → rows of lines, each line a run of words without a column or cell gap.
//
//   Mødested      Byrådssalen          ← one row, two lines
//   ────────────────────────

import type { PageModel, Word } from '#schemas/pages.ts';
import { splitAtMargins } from './columns/note-gaps.ts';
import { hasVerticalRule, wordsOfLines } from './geometry/measures.ts';
import { joinJustified } from './justified.ts';
import { baselineOf, lineOf, sizeOf } from './lines.ts';
import { type Line, right, typewriterFont } from './model.ts';
import { joinScannedGaps } from './scans/gaps.ts';
import { layoutThresholds as t } from './thresholds.ts';
import { joinWideGaps } from './wide-gaps.ts';

export interface Row {
  readonly baseline: number;
  readonly size: number;
  readonly lines: Line[];
  /** The last baseline, if it is a table row of several printed rows. */
  readonly foot?: number;
}

/** Given the visible upright words of a page, returns its rows from top to bottom, lines from left to right. */
export function rowsOf(page: PageModel, words: readonly Word[]): Row[] {
  const sorted = words.toSorted((a, b) => a.baseline - b.baseline || a.box[0] - b.box[0]);
  const groups: Word[][] = [];
  let base = 0;
  let size = 0;
  for (const word of sorted) {
    const group = groups.at(-1);
    const em = sizeOf(page, word);
    if (group && word.baseline - base <= rowReach(em, size) && !isBelow(page, group, word, size)) {
      group.push(word);
      if (em > size) [size, base] = [em, word.baseline];
    } else {
      groups.push([word]);
      size = em;
      base = word.baseline;
    }
  }
  const rows = groups.map((group) => rowOf(page, group));
  const found = withRaisedNumbers(page, rows);
  if (found.every(({ lines }) => lines.length < 2)) return splitAtMargins(page, found);
  const joined = joinScannedGaps(page, joinWideGaps(page, joinJustified(page, found)));
  return splitAtMargins(page, splitAtGutters(page, joined));
}

/**
 * Moves a number that is centred beside a wrapped title to the title's first line:
 *
 *        Repairs to the pier after the
 *   12
 *        storms of January
 */
function withRaisedNumbers(page: PageModel, rows: Row[]): Row[] {
  for (const [i, row] of rows.entries()) {
    const title = rows[i - 1]?.lines[0];
    if (!title || (row.lines[0]?.box[0] ?? 0) > title.box[0] - title.size) continue;
    const number = wordsOfLines(row.lines).filter((word) => right(word.box) < title.box[0]);
    if (!itemNumber.test(number.map(({ text }) => text).join(' '))) continue;
    const rest = wordsOfLines(row.lines).slice(number.length);
    const [above, below] = [titleRows(rows, i, -1, title), titleRows(rows, i, 1, title)];
    const top = above[Math.min(above.length, below.length) - 1];
    const foot = below[Math.min(above.length, below.length) - 1];
    if (!top || !foot || Math.abs(top.baseline + foot.baseline - 2 * row.baseline) > t.belowEm * title.size) continue;
    const isBetween = row.baseline - title.baseline < title.size;
    // On a line of the title it looks like the next entry of a list, unless no entry ends above it.
    const outer = rows[rows.indexOf(top) - 1];
    const wraps = !/[.:;!?]$/u.test(title.text) && (title.bold || /^\p{Ll}/u.test(rest[0]?.text ?? ''));
    const isApart = outer !== undefined && top.baseline - outer.baseline > t.linePitchEm * title.size;
    const isAligned = Math.abs((rest[0]?.box[0] ?? 0) - title.box[0]) < t.indentPt;
    const isFull = right(title.box) > right(row.lines.at(-1)?.box ?? title.box) - t.hangingGapEm * title.size;
    if (!isBetween && !(wraps && isApart && isAligned && isFull && above.length === below.length)) continue;
    rows[rows.indexOf(top)] = rowOf(page, [...number, ...wordsOfLines(top.lines)]);
    rows[i] = rowOf(page, rest);
  }
  return rows.filter(({ lines }) => lines.length > 0);
}

/** The rows that follow one closely, upwards or downwards, and begin where the title does and in its type. */
function titleRows(rows: readonly Row[], from: number, step: 1 | -1, title: Line): Row[] {
  const taken: Row[] = [];
  for (let row = rows[from + step]; row?.lines[0]; row = rows[from + step * (taken.length + 1)]) {
    const [{ box, bold, size }, last] = [row.lines[0], taken.at(-1) ?? rows[from] ?? row];
    if (Math.abs(box[0] - title.box[0]) > t.indentPt || bold !== title.bold || size !== title.size) break;
    if (Math.abs(row.baseline - last.baseline) > t.linePitchEm * size) break;
    taken.push(row);
  }
  return taken;
}

/**
 * Where the rows around a row part at a place, its own words part there too, however narrow the gap:
 *
 *   Several members asked      Approved for at most
 *   about the neighbours and to 27,000.
 */
function splitAtGutters(page: PageModel, rows: readonly Row[]): Row[] {
  const split = [...rows];
  const begins = rows.map(innerBegins);
  const headed = rows.flatMap(({ lines }) => (lines.length > 2 ? lines.slice(1).map((line) => line.box[0]) : []));
  rows.forEach((row, i) => {
    const near = [...begins.slice(Math.max(0, i - t.gutterRows), i), ...begins.slice(i + 1, i + 1 + t.gutterRows)];
    const gutters = near.flat();
    if (gutters.length === 0 && headed.length === 0) return;
    const lines = row.lines.flatMap((line) => partedAt(page, line, gutters, headed));
    if (lines.length === row.lines.length) return;
    split[i] = { ...row, lines };
    begins[i] = innerBegins({ lines });
  });
  return split;
}

/** Where (points) the lines of a row begin, but for the first. */
function innerBegins({ lines }: Pick<Row, 'lines'>): readonly number[] {
  return lines.length > 1 ? lines.slice(1).map((line) => line.box[0]) : [];
}

/** A number mark parts from its title only where a row of three cells or more has the same column. */
function partedAt(page: PageModel, line: Line, gutters: readonly number[], headed: readonly number[]): Line[] {
  const words = line.words.map(({ word }) => word);
  const gaps = words.slice(1).map((word, i) => word.box[0] - right(words[i]?.box ?? word.box));
  const usual = () => gaps.toSorted((a, b) => a - b)[Math.floor(gaps.length / 2)] ?? 0;
  const at = words.findIndex((word, i) => {
    const gap = gaps[i - 1] ?? 0;
    if (bullet.test(words[i - 1]?.text ?? '') || (i === 1 && /^[-–—*]$/u.test(words[0]?.text ?? ''))) return false;
    if (i === 1 && hangingMark.test(words[0]?.text ?? '') && !groupedNumber.test(line.text))
      return headed.some((x) => Math.abs(x - word.box[0]) < t.gutterPt);
    // On a typewriter's grid, the two spaces after a sentence often end where a column begins.
    if (line.typewritten && /[.!?,]$/u.test(words[i - 1]?.text ?? '')) return false;
    return (
      gap > t.gutterEm * line.size &&
      gutters.some((x) => Math.abs(x - word.box[0]) < t.gutterPt) &&
      gap > t.gutterGap * usual()
    );
  });
  return at > 0 ? [lineOf(page, words.slice(0, at)), lineOf(page, words.slice(at))] : [line];
}

/** `2  Title` over a line of small type: both stand beside a number far larger, but they are two rows. */
function isBelow(page: PageModel, group: readonly Word[], word: Word, size: number): boolean {
  const em = sizeOf(page, word);
  if (size <= t.largeEm * em) return false;
  return group.some(
    (other) => size > t.largeEm * sizeOf(page, other) && word.baseline - other.baseline > t.belowEm * em,
  );
}

/** How far apart two baselines of one row may lie: superscripts of a far smaller size are raised by a share of the larger. */
function rowReach(a: number, b: number): number {
  const small = Math.min(a, b);
  const large = Math.max(a, b);
  return t.sameRowEm * (small < t.superscriptSize * large ? large : small);
}

function rowOf(page: PageModel, words: Word[]): Row {
  words.sort((a, b) => a.box[0] - b.box[0]);
  const size = words.reduce((most, word) => Math.max(most, sizeOf(page, word)), -Infinity);
  const baseline = baselineOf(words);
  const runs: Word[][] = [];
  for (const word of words) {
    const run = runs.at(-1);
    const before = run?.at(-1);
    if (run && before && (!parted(page, before, word) || hangs(page, runs.length, run, word))) run.push(word);
    else runs.push([word]);
  }
  return { baseline, size, lines: runs.map((run) => lineOf(page, run)) };
}

/** `7.A.        Title`: a bullet, or a number at the beginning of a row, belongs to the text behind it. */
function hangs(page: PageModel, runCount: number, [mark, more]: readonly Word[], next: Word): boolean {
  if (!mark || more || next.box[0] - right(mark.box) >= t.hangingGapEm * sizeOf(page, mark)) return false;
  if (bullet.test(mark.text)) return /[\p{L}\d]/u.test(next.text);
  const isMark = hangingMark.test(mark.text) || /^[-–—*]$/u.test(mark.text);
  return runCount === 1 && isMark && /^[\p{L}"“„(*]/u.test(next.text);
}

/** With the private-use characters of Symbol and Wingdings, but without their ticks and boxes. */
const bullet = /^[•·●▪■◦○‣➢►\uF0B7\uF0A7\uF0D8\uF076]$/u;
const itemNumber = /^(?:(?:\p{Lu}\p{L}{1,8}\.?|§) ?)?\d{1,4}(?:[./]\d{1,4}){0,3}(?:[.):]| ?§)?$/u;
/** `2 800,00 €`: a space separates the thousands. */
const groupedNumber = /^\d{1,3}(?: \d{3}){1,3}(?:[.,]\d\d)?(?: ?\p{Sc}| \p{Ll}{1,6}\.?| \p{Lu}{3}|:-)?(?: \P{L}|$)/u;
const hangingMark = /^[*(]{0,2}(?:\d{1,3}(?:\.\d{1,3}){0,3}(?:\.[a-z])?|[a-z]|[ivxlc]{1,5}|§\d{1,4})[.):]{0,2}$/iu;

/** True where a cell gap or an upright printed line stands between two neighbours. */
function parted(page: PageModel, before: Word, after: Word): boolean {
  const gap = after.box[0] - right(before.box);
  const em = Math.min(sizeOf(page, before), sizeOf(page, after));
  const isTyped = page.styles[before.style]?.font === typewriterFont && /[.!?:]$/u.test(before.text);
  if (gap > (isTyped ? t.typedGapEm : t.cellGapEm) * em) return true;
  if (gap < t.touchingEm * em) return false;
  const middle = after.baseline - em * t.middleEm;
  return hasVerticalRule(page.rules, right(before.box) - t.straightPt, after.box[0] + t.straightPt, middle, middle);
}
