// Corrects for rules that were developed on the series: they are right more often there than on new minutes.
import { mean } from '../tally.ts';

/**
 * Precision by group, and mean F1 per record, with the rules of commit 36defdd, which had not seen the 11
 * organisations: alone, and below profiles from two examples. Replace these when the set changes.
 */
const untuned: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  series: {
    meeting: 0.793,
    attendance: 0.875,
    items: 0.802,
    decisions: 0.613,
    votes: 0.509,
    attachments: 0.688,
    quality: 0.511,
  },
  'series with profile': {
    meeting: 0.942,
    attendance: 0.939,
    items: 0.831,
    decisions: 0.752,
    votes: 0.661,
    attachments: 1,
    quality: 0.691,
  },
};

/** The factor, at most 1, that brings the current results on a set back to that level. */
export function tuningDiscount(set: string, group: string, results: readonly number[]): number {
  const current = mean(results) ?? 0;
  const level = untuned[set]?.[group] ?? current;
  return current > level ? level / current : 1;
}
