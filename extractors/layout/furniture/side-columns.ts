// Words of all pages → the column beside the text of each page that is none of it: a letterhead or form at the side.
//
//   Members      │ Approval of the minutes
//   in office: 11│ The chair asks whether there are remarks. Nobody
//                │ has any; the minutes are put to the vote.
//   Convened     │
//   5 June       │ Vote: unanimous            ← rows of both sides do not match; pages repeat what stands there

import type { PageModel, Rule, Word } from '#schemas/pages.ts';
import { beginsOf, crowded } from '../columns/begins.ts';
import { extentOf, rowsBy, rulesAcross, wordsOfLines } from '../geometry/measures.ts';
import { baselineOf, lineOf, sizeOf } from '../lines.ts';
import { type Line, right } from '../model.ts';
import { sideThresholds as t } from '../thresholds.ts';
import { isMisread, runningKey } from './running-keys.ts';

export interface SideColumn {
  readonly words: ReadonlySet<Word>;
  readonly lines: readonly Line[];
  /** True where most of its lines stood at the same place of a page before. */
  readonly running: boolean;
}

/** Given the pages and the words that are read on each, returns the side column of each page that has one, by page number. */
export function sideColumns(
  pages: readonly PageModel[],
  readWords: (page: PageModel) => readonly Word[],
): ReadonlyMap<number, SideColumn> {
  const found = pages.map((page) => ({ page, candidates: candidatesOn(page, readWords(page)) }));
  const columns = new Map<number, SideColumn>();
  for (const { page, candidates } of found) {
    const others = found
      .filter((other) => other.page !== page)
      .flatMap((other) => other.candidates.filter(({ lattice }) => !lattice));
    const best = candidates.find((candidate) => (candidate.ruled && !candidate.lattice) || repeats(candidate, others));
    if (!best) continue;
    const before = [...columns.values()];
    columns.set(page.number, {
      words: new Set(wordsOfLines(best.lines)),
      lines: best.lines,
      running: repeats(best, before),
    });
  }
  return columns;
}

/** The lines of a column that belong to a header or footer above or below it, which other pages show. */
export function runningLinesOf(side: SideColumn | undefined, running: readonly Line[]): Line[] {
  return side && !side.running ? side.lines.filter((line) => running.some((other) => isSame(line, other))) : [];
}

interface Candidate {
  readonly lines: readonly Line[];
  /** A printed line runs between the column and the text. */
  readonly ruled: boolean;
  /** Level lines part rows, as in a table: only what stands beside the text of other pages, too, tells a form. */
  readonly lattice: boolean;
}

/** True where more than half of the lines stand in another page's column, at the same place. */
function repeats({ lines }: Pick<Candidate, 'lines'>, others: readonly Pick<Candidate, 'lines'>[]): boolean {
  const known = others.flatMap((other) => other.lines);
  const again = lines.filter((line) => known.some((other) => isSame(line, other)));
  return again.length > t.repeatedShare * lines.length;
}

function isSame(line: Line, other: Line): boolean {
  if (Math.abs(line.baseline - other.baseline) > t.fallPt || Math.abs(line.box[0] - other.box[0]) > t.driftPt)
    return false;
  const [key, known] = [runningKey(line), runningKey(other)];
  return key === known || isMisread(key, known);
}

/** Columns that might be one, the fullest first: words beside the text, in rows of their own. Left of most edges stands nothing. */
function candidatesOn(page: PageModel, words: readonly Word[]): Candidate[] {
  const upright = words.filter(({ turned }) => !turned);
  const rules = page.rules.filter(({ x1, x2 }) => Math.abs(x1 - x2) < t.uprightPt);
  const least = upright.reduce((end, { box }) => Math.min(end, right(box)), Infinity);
  const gutters = guttersOf(upright, rules).filter((x) => x + t.roundingPt >= least);
  if (gutters.length === 0) return [];
  const byTop = upright.toSorted((a, b) => a.box[1] - b.box[1]);
  const stretches = gutters.flatMap((x) => {
    const open = openStretch(page, byTop, x);
    return open ? [{ x, open }] : [];
  });
  const found = stretches.flatMap(({ x, open }) => candidateAt(page, upright, rules, x, open) ?? []);
  return found.toSorted((a, b) => b.lines.length - a.lines.length);
}

/** Places (points from the left) where a column may end: printed lines, and edges at which many words begin. */
function guttersOf(words: readonly Word[], rules: readonly Rule[]): number[] {
  const edges = crowded(beginsOf(words, t.edgePt), t.textRows).map((at) => at * t.edgePt - t.edgePt);
  return [...new Set([...rules.map(({ x1 }) => Math.round(x1)), ...edges])];
}

/** Heights (points) between which no word crosses the gutter. */
interface Stretch {
  readonly from: number;
  readonly to: number;
}

interface Sides extends Stretch {
  readonly side: readonly Word[];
  readonly text: readonly Word[];
}

/** The column that ends at a place, if there is one. */
function candidateAt(
  page: PageModel,
  words: readonly Word[],
  rules: readonly Rule[],
  x: number,
  open: Stretch,
): Candidate | null {
  const sides = sidesOf(open, words, x);
  if (!sides) return null;
  const reach = (word: Word): number => t.sameRowEm * sizeOf(page, word);
  const [rows, beside] = [rowsBy(sides.side, reach), rowsBy(sides.text, reach)];
  if (rows.length < t.sideRows || beside.length < t.textRows) return null;
  const lines = rows.map((row) => lineOf(page, row));
  const text = beside.map(baselineOf);
  const apart = lines.filter(
    (line) => !text.some((baseline) => Math.abs(baseline - line.baseline) < t.alignedEm * line.size),
  );
  if (apart.length < t.apartShare * lines.length) return null;
  const crossing = rulesAcross(page.rules, x, t.edgePt, sides.from, sides.to);
  const lattice = new Set(crossing.map(({ y1 }) => Math.round(y1 / t.driftPt))).size > t.frameRules;
  return { lines, ruled: isRuled(rules, sides), lattice };
}

/** Words left and right of a place, in a stretch of the page that no word crosses; null where neither is narrow. */
function sidesOf({ from, to }: Stretch, words: readonly Word[], x: number): Sides | null {
  const inside = words.filter(({ box }) => box[1] > from && box[1] + box[3] <= to + box[3] && box[1] < to);
  const [left, beside] = [
    inside.filter(({ box }) => right(box) <= x + t.roundingPt),
    inside.filter(({ box }) => box[0] >= x),
  ];
  const [side, text] = extentOf(left).width < extentOf(beside).width ? [left, beside] : [beside, left];
  return extentOf(side).width > t.narrow * extentOf(inside).width || side.length === 0
    ? null
    : { side, text, from, to };
}

/** The longest stretch of a page that no word crosses at a place, words from the top down; null where it is short. */
function openStretch(page: PageModel, words: readonly Word[], x: number): Stretch | null {
  let [from, to, above] = [0, 0, 0];
  const foot = Math.max(page.height, words.at(-1)?.box[1] ?? 0);
  for (const { box } of words) {
    if (box[0] >= x || right(box) <= x + t.roundingPt) continue;
    if (box[1] - above > to - from) [from, to] = [above, box[1]];
    above = box[1];
    if (Math.max(foot - above, to - from) < t.reach * page.height) return null;
  }
  if (page.height - above > to - from) [from, to] = [above, page.height];
  return to - from < t.reach * page.height ? null : { from, to };
}

/** Upright printed lines between both sides, along most of the stretch. */
function isRuled(rules: readonly Rule[], { side, text, from, to }: Sides): boolean {
  const [one, other] = [extentOf(side), extentOf(text)];
  const [least, most] = one.from < other.from ? [one.to, other.from] : [other.to, one.from];
  const between = rules.filter(({ x1 }) => x1 >= least - t.edgePt && x1 <= most + t.edgePt);
  const length = between.reduce(
    (longest, { y1, y2 }) => Math.max(longest, Math.min(to, Math.max(y1, y2)) - Math.max(from, Math.min(y1, y2))),
    0,
  );
  return length > t.ruledShare * (to - from);
}
