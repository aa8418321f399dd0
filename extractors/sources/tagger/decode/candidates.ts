// Turns the network's scores for one window into candidate facts, each with the probability that it is right.
import { overlap } from '../../../annotations/spans.ts';
import type { Span } from '../../../text/span.ts';
import {
  type Attribute,
  attributeNames,
  attributes,
  columnOf,
  type Role,
  roles,
  scoresPerRole,
  scoresPerToken,
} from '../labels.ts';
import type { Verdict } from '../verdicts.ts';
import { tokenRange, type Window } from '../windows.ts';
import { type Chain, type LikelyRange, likelyRanges, type Range } from './crf.ts';
import { decoding, ruleBonus, tune } from './settings.ts';

/** `scores` has one row of `scoresPerToken` for each token. */
export interface ScoredWindow extends Window {
  readonly scores: Float32Array;
  /** A factor on the weight of the rules' verdicts, for scores that have learned when the rules are right. */
  readonly ruleShare?: number;
}

/** Candidates of one role never overlap. */
export interface Candidate extends Span {
  readonly role: Role;
  /** That a fact has about this span, by the network and the rules together. */
  readonly probability: number;
  /** The probability of each value of each attribute of the role. */
  readonly values: Readonly<Partial<Record<Attribute, readonly number[]>>>;
  /** The fact of the rules that has the most words in common with it. */
  readonly verdict?: Verdict;
  /** The share of their words that the two have in common, 0..1. */
  readonly agreement: number;
}

interface RuledRange extends Range {
  readonly verdict: Verdict;
}

/** Less likely candidates are not even listed as rejected. */
const minListed = 0.03;

export function candidatesIn(
  window: ScoredWindow,
  verdicts: readonly Verdict[],
  text: string,
  only: readonly Role[] = roles,
): Candidate[] {
  const { tokens, core } = window;
  const words = [0];
  for (const { start } of tokens)
    words.push((words.at(-1) ?? 0) + (/[\p{L}\p{N}]/u.test(text.charAt(start)) ? 1 : 0.01));
  const length = (first: number, last: number): number => Math.max(0, (words[last + 1] ?? 0) - (words[first] ?? 0));
  const similarity = (a: Range, b: Range): number =>
    (2 * length(Math.max(a.first, b.first), Math.min(a.last, b.last))) /
    (length(a.first, a.last) + length(b.first, b.last));
  const whole = { start: tokens[0]?.start ?? 0, end: tokens.at(-1)?.end ?? 0 };
  const near = verdicts.filter((verdict) => overlap(verdict, whole) > 0);
  return only.flatMap((role) => {
    const ruled = near.flatMap((verdict): RuledRange[] => {
      const range = verdict.role === role && tokenRange(tokens, verdict);
      return range ? [{ ...range, verdict }] : [];
    });
    const weight = decoding[role].rules * (window.ruleShare ?? 1);
    const ranges = [
      ...likelyRanges(chainOf(window, role, tune.temperature)).map((range) => ({
        ...range,
        probability: (1 - weight) * range.probability,
      })),
      ...ruled.map(({ first, last, verdict }) => ({
        first,
        last,
        probability: weight * (1 + tune.conf * (verdict.confidence - 0.8)),
      })),
    ];
    return bestRanges(ranges, decoding[role].sameFrom, similarity).flatMap((range): Candidate[] => {
      const [start = 0, end = 0] = [tokens[range.first]?.start, tokens[range.last]?.end];
      if (start < core.start || start >= core.end) return [];
      const [closest] = ruled
        .map((each) => ({ verdict: each.verdict, agreement: similarity(each, range) }))
        .filter(({ agreement }) => agreement > 0)
        .sort((a, b) => b.agreement - a.agreement);
      const own = attributeNames.filter((name) => attributes[name].role === role);
      const values = Object.fromEntries(own.map((name) => [name, valuesOf(window, range, name, closest?.verdict)]));
      return [{ role, start, end, probability: range.probability, values, agreement: 0, ...closest }];
    });
  });
}

export function chainOf({ tokens, scores }: ScoredWindow, role: Role, temperature = 1): Chain {
  const column = (offset: number): Float64Array => {
    const own = new Float64Array(tokens.length);
    const first = scoresPerRole * roles.indexOf(role) + offset;
    for (let i = 0; i < own.length; i++) own[i] = (scores[i * scoresPerToken + first] ?? 0) / temperature;
    return own;
  };
  return { start: column(0), inside: column(1), end: column(2) };
}

/**
 * Minimum Bayes risk decoding. The probability of a fact is spread over spans that differ by a few words, so each span
 * is credited with those that it resembles. The best is taken, and the search goes on beside it.
 */
function bestRanges(
  ranges: readonly LikelyRange[],
  sameFrom: number,
  similarity: (a: Range, b: Range) => number,
): LikelyRange[] {
  const touch = (a: Range, b: Range): boolean => a.first <= b.last && b.first <= a.last;
  const credited = ranges.map((range) => {
    let [probability, closeness] = [0, 0];
    for (const other of ranges) {
      if (!touch(range, other)) continue;
      const share = similarity(range, other);
      if (share >= sameFrom) probability += other.probability;
      closeness += other.probability * share ** 4;
    }
    return {
      first: range.first,
      last: range.last,
      probability: Math.min(1, probability),
      gain: (sameFrom < 0.5 ? 0 : Math.min(1, probability)) + closeness,
    };
  });
  const chosen: LikelyRange[] = [];
  for (const range of credited.sort((a, b) => b.gain - a.gain))
    if (range.probability >= minListed && !chosen.some((other) => touch(range, other))) chosen.push(range);
  return chosen.sort((a, b) => a.first - b.first);
}

function valuesOf({ scores }: ScoredWindow, { first, last }: Range, name: Attribute, verdict?: Verdict): number[] {
  const column = columnOf(name);
  const odds = attributes[name].values.map((value, k) => {
    let sum = 0;
    for (let i = first; i <= last; i++) sum += scores[i * scoresPerToken + column + k] ?? 0;
    return Math.exp(sum / (last - first + 1) + (verdict?.[name] === value ? ruleBonus[name] : 0));
  });
  const total = odds.reduce((a, b) => a + b, 0);
  return odds.map((each) => each / total);
}

/** The most likely value of an attribute. */
export function bestValue<Value>(
  values: readonly Value[],
  probabilities: readonly number[] = [],
): { value: Value | undefined; probability: number } {
  const probability = Math.max(0, ...probabilities);
  return { value: values[probabilities.indexOf(probability)], probability };
}
