// A linear model that guesses an outcome from words and letters alone. It only doubts a reading, and never overrules it.
import type { Outcome } from '../../../schemas/record.ts';
import { textHash } from '../../text/hashing.ts';

/** `none`: the text decides nothing. */
export const opinions = [
  'none',
  'adopted',
  'noted',
  'rejected',
  'postponed',
  'withdrawn',
  'referred',
  'recommended',
  'no-decision',
] as const;
export type Opinion = (typeof opinions)[number];

/** Features share this many rows of weights by their hash, so the model holds no word. */
export const buckets = 8192;
/** Characters after a decision in which its result is usually reported. */
export const sequelLength = 120;
/** Words that are read at the start and at the end of a long decision. */
const maxWords = 40;
/** Letters of the runs that stand in for stems and parts of compounds. */
const runLength = 5;

/** Both are folded. */
export interface Wording {
  readonly text: string;
  readonly sequel: string;
}

/** One row for each bucket, with a column for each opinion. The stored integers are multiplied by `scale`. */
export interface OpinionWeights {
  readonly scale: number;
  readonly values: ArrayLike<number>;
}

/** Outcomes that an analyst counts together have the same opinion. */
export function opinionOf(outcome: Outcome): Opinion {
  if (outcome === 'adopted-amended' || outcome === 'elected') return 'adopted';
  if (outcome === 'returned') return 'referred';
  return outcome === 'unknown' ? 'none' : outcome;
}

/** The rows of the weights that apply, each once. */
export function bucketsOf({ text, sequel }: Wording): number[] {
  const all = wordsOf(text);
  const words = all.length > 2 * maxWords ? [...all.slice(0, maxWords), ...all.slice(-maxWords)] : all;
  const features = ['always', `first ${words[0]}`, `last ${words.at(-1)}`];
  for (const [i, word] of words.entries()) {
    features.push(word, `${words[i - 1]} ${word}`);
    const padded = `<${word}>`;
    for (let at = 0; at + runLength <= padded.length; at++) features.push(padded.slice(at, at + runLength));
  }
  for (const word of wordsOf(sequel)) features.push(`then ${word}`);
  return [...new Set(features.map((feature) => (textHash(feature) >>> 8) % buckets))];
}

const wordsOf = (folded: string): string[] => folded.replaceAll(/\d+/gu, '0').match(/[\p{L}0]{1,30}/gu) ?? [];

/** The probability of each of the `opinions`. */
export function secondOpinion(rows: readonly number[], { scale, values }: OpinionWeights): number[] {
  const scores = opinions.map((_, column) => {
    let sum = 0;
    for (const row of rows) sum += values[row * opinions.length + column] ?? 0;
    return (scale * sum) / Math.sqrt(rows.length);
  });
  const best = Math.max(...scores);
  const odds = scores.map((score) => Math.exp(score - best));
  const total = odds.reduce((a, b) => a + b, 0);
  return odds.map((each) => each / total);
}
