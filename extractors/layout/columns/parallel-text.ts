// Finds minutes that are printed in two languages side by side. One column is read; the other becomes furniture.
//
//   2. Forslag om tagterrasse      2. Proposal for a roof terrace
//   Forslaget blev forkastet.      The proposal was rejected.

import { detectLanguage } from '#extractors/languages/detection.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import type { PageModel, Word } from '#schemas/pages.ts';
import { extentOf, rowsBy } from '../geometry/measures.ts';
import { sizeOf } from '../lines.ts';
import { type Furniture, right } from '../model.ts';
import { rowsOf } from '../rows.ts';
import type { PrintPart } from './print-columns.ts';

const t = {
  /** The second column begins between these shares of the page's width. */
  fromShare: 0.42,
  toShare: 0.62,
  /** Points to which that edge is measured. */
  edgePt: 3,
  /** Lines that begin at the edge: in the document, and on average on each page. */
  minLines: 6,
  minLinesPerPage: 2,
  /** The gap between the columns is wider (em) than a space in justified text. */
  gutterEm: 0.7,
  /** Baselines within this distance (em) are one row. */
  sameRowEm: 0.4,
  /** A translation is at most this many times as long as its original: in the document, and in a stretch of a page. */
  lengthRatio: 1.6,
  stretchRatio: 3,
  /** Different function words of its language alone that a column needs, and how many times as often as the other. */
  minFunctionWords: 4,
  dominance: 4,
  /** Beside a column in no known language: how many times as often it has any function word of its own. */
  foreignFactor: 2,
  /** Numbers and names that both columns print, and the share of the second column's numbers among them. */
  minShared: 3,
  sharedShare: 0.6,
  /** A column in a language without word lists shows that it is a translation by more of them. */
  minSharedUnknown: 6,
} as const;

export interface ParallelText {
  /** The parts to read, by page number. */
  readonly parts: ReadonlyMap<number, readonly PrintPart[]>;
  readonly translation: readonly Furniture[];
}

/** The words of a row or of a run of rows, on either side of the gutter. `isWide` if its text crosses the gutter. */
interface Stretch {
  readonly sides: readonly [Word[], Word[]];
  readonly isWide: boolean;
}

/** Null for any other document. The left column is read, unless only the right one is in a known language. */
export function parallelText(
  pages: readonly PageModel[],
  wordsOf: (page: PageModel) => readonly Word[],
): ParallelText | null {
  const gutter = gutterOf(pages, wordsOf);
  if (gutter === null) return null;
  const rows = pages.map((page) => rowsAround(page, wordsOf(page), gutter));
  const paired = rows.flatMap(stretchesOf).filter(isPaired);
  const columns = [paired.flatMap(({ sides }) => sides[0]), paired.flatMap(({ sides }) => sides[1])] as const;
  const read = columnToRead(columns);
  if (!read) return null;
  const other = read.side === 0 ? 1 : 0;
  const names = new Set(columns[read.side].map(bare));
  const translation: Furniture[] = [];
  const parts = pages.map((page, i): [number, PrintPart[]] => {
    const own = stretchesOf(withWideLists(rows[i] ?? [], names, other)).map((stretch): PrintPart => {
      const [kept, dropped] = [stretch.sides[read.side], stretch.sides[other]];
      const isOriginal = countIn(dropped, read.own) > Math.max(t.minFunctionWords, countIn(kept, read.own) / 2);
      if (!isPaired(stretch) || isOriginal) return { words: stretch.sides.flat(), column: null };
      const lines = rowsOf(page, dropped).flatMap((row) => row.lines);
      translation.push(...lines.map((line): Furniture => ({ kind: 'translation', line })));
      const { from, to } = extentOf(kept);
      return { words: kept, column: read.side === 0 ? null : { from, to, shift: from - extentOf(dropped).from } };
    });
    return [page.number, own];
  });
  return { parts: new Map(parts), translation };
}

/** Just left of the edge near the middle at which most lines begin. */
function gutterOf(pages: readonly PageModel[], wordsOf: (page: PageModel) => readonly Word[]): number | null {
  const counts = new Map<number, number>();
  for (const page of pages) {
    let before: Word | undefined;
    for (const word of wordsOf(page)) {
      const x = word.box[0];
      const isCentral = x > t.fromShare * page.width && x < t.toShare * page.width;
      if (isCentral && !(before && adjoins(page, before, word))) {
        const at = Math.round(x / t.edgePt);
        counts.set(at, (counts.get(at) ?? 0) + 1);
      }
      before = word;
    }
  }
  const near = (at: number): number => (counts.get(at) ?? 0) + (counts.get(at + 1) ?? 0);
  const most = Math.max(0, ...[...counts.keys()].map(near));
  if (most < Math.max(t.minLines, t.minLinesPerPage * pages.length)) return null;
  // Text may be indented below headings that begin further left.
  const edges = [...counts.keys()].filter((at) => near(at) >= Math.max(2, most / t.minLines));
  return (Math.min(...edges) - 1) * t.edgePt;
}

function adjoins(page: PageModel, before: Word, word: Word): boolean {
  const em = sizeOf(page, word);
  const isLevel = Math.abs(word.baseline - before.baseline) < t.sameRowEm * em;
  return isLevel && Math.abs(word.box[0] - right(before.box)) < t.gutterEm * em;
}

function rowsAround(page: PageModel, words: readonly Word[], gutter: number): Stretch[] {
  return rowsBy(words, (word) => t.sameRowEm * sizeOf(page, word)).map((row) => {
    const sides = [row.filter(({ box }) => box[0] < gutter), row.filter(({ box }) => box[0] >= gutter)] as const;
    const [last, first] = [sides[0].at(-1), sides[1][0]];
    const isWide = last !== undefined && (first ? adjoins(page, last, first) : right(last.box) > gutter + t.edgePt);
    return { sides, isWide };
  });
}

function stretchesOf(rows: readonly Stretch[]): Stretch[] {
  const stretches: Stretch[] = [];
  for (const { sides, isWide } of rows) {
    const last = stretches.at(-1);
    if (last?.isWide !== isWide) stretches.push({ sides: [[...sides[0]], [...sides[1]]], isWide });
    else for (const side of [0, 1] as const) last.sides[side].push(...sides[side]);
  }
  return stretches;
}

/** A list of people may be printed once, in two columns: consecutive rows of names that the read column lacks. */
function withWideLists(rows: readonly Stretch[], known: ReadonlySet<string>, side: 0 | 1): Stretch[] {
  const isName = (words: readonly Word[]): boolean =>
    words.length > 1 && words.slice(0, 2).every(({ text }) => /^\p{Lu}[\p{L}.'’-]{1,40},?$/u.test(text));
  const isListed = rows.map(
    ({ sides }) => sides.every(isName) && !sides[side].slice(0, 2).every((word) => known.has(bare(word))),
  );
  return rows.map((row, i) =>
    isListed[i] && (isListed[i - 1] || isListed[i + 1]) && !sharesWords(row) ? { ...row, isWide: true } : row,
  );
}

function sharesWords({ sides: [one, other] }: Stretch): boolean {
  return one.slice(0, 1).some((word) => other.some((own) => bare(own) === bare(word)));
}

function isPaired({ sides, isWide }: Stretch): boolean {
  return !isWide && lengthRatio(sides) <= t.stretchRatio;
}

function lengthRatio(sides: Stretch['sides']): number {
  const lengths = sides.map((words) => words.reduce((sum, { text }) => sum + text.length, 0));
  return Math.max(...lengths) / Math.min(...lengths);
}

/** Which column to read, and the function words that only its language has. Null unless one translates the other. */
function columnToRead(columns: Stretch['sides']): { side: 0 | 1; own: ReadonlySet<string> } | null {
  if (!(lengthRatio(columns) <= t.lengthRatio)) return null;
  const [first, second] = columns.map(languageOf);
  if (first === second) return null;
  const own = [ownWords(first, second), ownWords(second, first)] as const;
  const outweighs = (side: 0 | 1, words: ReadonlySet<string>, factor: number): boolean =>
    countIn(columns[side], words) >= factor * countIn(columns[side === 0 ? 1 : 0], words);
  const sides = ([0, 1] as const).filter(
    (side) =>
      own[side].intersection(new Set(columns[side].map(bare))).size >= t.minFunctionWords &&
      outweighs(side, own[side], t.dominance),
  );
  const [side] = sides;
  if (side === undefined) return null;
  // Half of a Norwegian text may pass for Danish, but it has as many Norwegian words as the other half.
  if (sides.length === 1 && !outweighs(side, ownWords(side === 0 ? first : second, undefined), t.foreignFactor))
    return null;
  return shareFacts(columns, sides.length > 1 ? t.minShared : t.minSharedUnknown) ? { side, own: own[side] } : null;
}

function languageOf(words: readonly Word[]): Lexicon | undefined {
  return detectLanguage(fold(words.map(({ text }) => text).join(' ')), lexicons)?.lexicon;
}

function ownWords(lexicon: Lexicon | undefined, other: Lexicon | undefined): Set<string> {
  return new Set(lexicon?.language.general.functionWords).difference(new Set(other?.language.general.functionWords));
}

function countIn(words: readonly Word[], set: ReadonlySet<string>): number {
  return words.filter((word) => set.has(bare(word))).length;
}

function bare({ text }: Word): string {
  return fold(text).replace(/^\P{L}{1,3}|\P{L}{1,3}$/gu, '');
}

/** A translation repeats the numbers and names of its original. */
function shareFacts([one, other]: Stretch['sides'], least: number): boolean {
  const tokensOf = (words: readonly Word[], pattern: RegExp): Set<string> =>
    new Set(words.flatMap(({ text }) => text.match(pattern) ?? []));
  const [digits, name] = [/\d{1,12}/gu, /^\p{Lu}\p{Ll}{2,30}/u];
  const numbers = tokensOf(other, digits);
  const shared = numbers.intersection(tokensOf(one, digits)).size;
  const names = tokensOf(other, name).intersection(tokensOf(one, name)).size;
  return shared >= t.sharedShare * numbers.size && shared + names >= least;
}
