// Chooses the openings of a file together: they resemble each other, follow the same signatures, and their dates mostly rise.
import { diceCoefficient } from '#extractors/text/similarity.ts';
import { printedPageNumber } from '../cues.ts';
import type { RowText } from '../rows.ts';
import { bucketOf, type Feature, featureOf, probabilityOf, scoreOf, type Weights, withPairs } from './linear.ts';
import { isCandidate, openingFeatures, rowsAbove, stemsOf } from './opening-features.ts';
import { cuesAt, type RowDate } from './row-cues.ts';

export interface ScoredRow {
  readonly row: number;
  /** The log-odds that it opens a meeting, from the rows around it alone. */
  readonly score: number;
}

export interface Candidate extends ScoredRow {
  readonly isTop: boolean;
  readonly date: RowDate | undefined;
  readonly words: readonly string[];
  readonly wordsAbove: readonly string[];
  /** What does not depend on the opening before it. */
  readonly traits: readonly string[];
}

export interface Opening {
  readonly row: number;
  readonly probability: number;
  readonly isChosen: boolean;
}

/** Log-odds below which a row is not considered further. */
const minScore = -7;
/** Candidates that are at most so many rows apart compete for one opening. */
export const peakRows = 3;
/** From this share of common words, two openings or closings are alike. */
const minSimilarity = 0.45;
/** Rows from an opening on that may hold its date. */
const dateRows = 14;
/** Words by which openings, and the text above them, are compared. */
const comparedWords = 8;
/** Possible openings on either side with which a candidate is compared. This bound and the next keep the search linear. */
const neighbours = 12;
const beamWidth = 6;
const scoreSteps = [-6, -5, -4, -3, -2, -1, 0, 1, 2, 3, 4, 6];

export function scoreRows(text: RowText, first: number, weights: Weights): ScoredRow[] {
  const scored: ScoredRow[] = [];
  for (let row = Math.max(0, first + 1); row < text.rows.length; row++)
    if (isCandidate(text, row)) scored.push({ row, score: scoreOf(weights, openingFeatures(text, row)) });
  return scored;
}

/** The rows that score higher than those around them. The first is the row `first`, where the file's own text starts. */
export function candidatesOf(text: RowText, first: number, scored: readonly ScoredRow[]): Candidate[] {
  const around = <T>(list: readonly T[], at: number, count: number): T[] =>
    list.slice(Math.max(0, at - count), at + count + 1);
  const isPeak = (own: ScoredRow, at: number): boolean =>
    !around(scored, at, peakRows).some(({ row, score }) => score > own.score && Math.abs(row - own.row) <= peakRows);
  const peaks = scored.filter((own, at) => own.score > minScore && isPeak(own, at));
  const candidates = [{ row: first, score: Infinity }, ...peaks].map((each) => describe(text, each));
  const ending = describe(text, { row: text.rows.length, score: 0 });
  return candidates.map((candidate, at) => {
    const others = around(candidates, at, neighbours).filter((other) => other !== candidate);
    return { ...candidate, traits: [...candidate.traits, ...resemblance(candidate, others, ending)] };
  });
}

export function describe(text: RowText, { row, score }: ScoredRow): Candidate {
  const { rows } = text;
  const below = Array.from({ length: dateRows }, (_, i) => cuesAt(text, row + i));
  const date = below.flatMap(({ dates }) => dates).find(({ isOther }) => !isOther);
  const above = rowsAbove(text, row);
  const has = (cues: readonly { cues: string[] }[], ...names: string[]): boolean =>
    cues.some((each) => names.some((name) => each.cues.includes(name)));
  const isTop = rows[row]?.pageStart === row;
  const closing = above.map((i) => cuesAt(text, i));
  const traits = [
    `score ${bucketOf(score, [-3, 0, 3])}`,
    `top ${isTop}`,
    `signature ${[0, 1].map((i) => below[i]?.cues.includes('names')).join()}`,
    `held ${has(below.slice(0, 3), 'held', 'opened')}`,
    `date ${date ? bucketOf(date.row - row, [3]) : 'none'}`,
    `attended ${has(below, 'attendance', 'presence')}`,
    `closed ${has(closing, 'adjourned', 'signatures') || has(closing.slice(0, 2), 'names')}`,
  ];
  const wordsIn = (indices: readonly number[]): string[] =>
    indices.flatMap((i) => stemsOf(rows[i])).filter((stem) => stem !== '0');
  const words = wordsIn([row, row + 1, row + 2]).slice(0, comparedWords);
  return { row, score, isTop, date, words, wordsAbove: wordsIn(above.slice(0, 6)).slice(0, comparedWords), traits };
}

/** An unknown wording of the opening still shows by recurring, on rising dates and below the same signatures. */
function resemblance(candidate: Candidate, others: readonly Candidate[], ending: Candidate): string[] {
  const { row, date, words, wordsAbove } = candidate;
  const otherDays = others.filter((other) => orderOf(other.date, date) !== 'same');
  const likely = otherDays.filter(({ score }) => score > 0);
  const later = likely.filter(({ score }) => score < Infinity);
  const similarities = new Map(otherDays.map((other) => [other, diceCoefficient(words, other.words)]));
  const alike = otherDays.filter((other) => (similarities.get(other) ?? 0) >= minSimilarity);
  const isSignedAlike = (other: Candidate): boolean => diceCoefficient(wordsAbove, other.wordsAbove) >= minSimilarity;
  const days = new Set(likely.map((other) => (other.date ? `${other.date.month}-${other.date.day}` : other.row)));
  return [
    `like openings ${bucketOf(Math.max(0, ...likely.map((other) => similarities.get(other) ?? 0)), [0.25, 0.5, 0.7])}`,
    `recurs ${bucketOf(alike.length, [1, 2, 4])}`,
    `closing recurs ${bucketOf([...otherDays, ending].filter(isSignedAlike).length, [1, 2, 4])}`,
    `others start pages ${bucketOf(later.filter(({ isTop }) => isTop).length / later.length, [0, 0.7])}`,
    `others ${bucketOf(days.size, [2, 3, 5])}`,
    `next ${orderOf(date, [...alike, ...likely].find((other) => other.row > row)?.date)}`,
  ];
}

export function sequenceFeatures(text: RowText, candidate: Candidate, previous: Candidate): Feature[] {
  const { row, score, date, words, traits } = candidate;
  const names = [
    ...traits,
    `order ${orderOf(previous.date, date)}`,
    `rows ${bucketOf(row - previous.row, [6, 15, 40])}`,
    `like previous ${bucketOf(diceCoefficient(words, previous.words), [0.3, 0.6])}`,
    ...(continuesPages(text, row, previous.row) ? ['continues pages'] : []),
  ];
  return [...withPairs(names), ...scoreSteps.map((step) => featureOf(`${score > step ? '>' : '<'} ${step}`))];
}

/** The page has the number that it would have within the meeting before. */
function continuesPages({ rows, lexicon }: RowText, at: number, previous: number): boolean {
  const row = rows[at];
  if (row?.pageStart !== at) return false;
  const pages = row.lines[0].page - (rows[previous]?.lines[0].page ?? 0);
  return printedPageNumber(rows.slice(at, row.pageEnd), lexicon) === pages + 1;
}

/** Roughly. Without a year, a date up to eight months ahead counts as later. */
export function daysAfter(one: RowDate, other: RowDate): number {
  const dayOf = ({ month, day }: RowDate): number => 31 * month + day;
  const within = dayOf(other) - dayOf(one);
  const years = one.year === null || other.year === null ? null : (other.year - one.year) % 100;
  return years === null ? ((within + 372 + 124) % 372) - 124 : 372 * years + within;
}

function orderOf(one: RowDate | undefined, other: RowDate | undefined): string {
  if (!one || !other) return one ? 'undated' : other ? 'after undated' : 'both undated';
  const days = daysAfter(one, other);
  return (
    ['long before', 'before', 'same', 'after', 'months after', 'years after'][bucketOf(days, [-400, 0, 1, 100, 800])] ??
    ''
  );
}

interface Path {
  readonly last: Candidate;
  readonly before: Path | null;
  readonly logProbability: number;
}

/** Every later candidate, chosen or not. A Viterbi search, whose state is the latest opening. */
export function chooseOpenings(text: RowText, [first, ...later]: readonly Candidate[], weights: Weights): Opening[] {
  if (!first) return [];
  const given = (candidate: Candidate, previous: Candidate): number =>
    probabilityOf(scoreOf(weights, sequenceFeatures(text, candidate, previous)));
  const byProbability = (a: Path, b: Path): number => b.logProbability - a.logProbability;
  let paths: Path[] = [{ last: first, before: null, logProbability: 0 }];
  for (const candidate of later) {
    const steps = paths.map((path) => ({ path, probability: given(candidate, path.last) }));
    const opened = steps.map(({ path, probability }): Path => {
      return { last: candidate, before: path, logProbability: path.logProbability + Math.log(probability) };
    });
    const continued = steps.map(({ path, probability }) => ({
      ...path,
      logProbability: path.logProbability + Math.log1p(-probability),
    }));
    paths = [...continued, ...opened.sort(byProbability).slice(0, 1)].sort(byProbability).slice(0, beamWidth);
  }
  const chosen = new Set<Candidate>();
  for (let path = paths[0] ?? null; path; path = path.before) chosen.add(path.last);
  let previous = first;
  return later.map((candidate) => {
    const opening = { row: candidate.row, probability: given(candidate, previous), isChosen: chosen.has(candidate) };
    if (opening.isChosen) previous = candidate;
    return opening;
  });
}
