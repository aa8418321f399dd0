// Corrects for rules that were developed on the series: they are right more often there than on new minutes.
import { mean } from '../tally.ts';

/**
 * Precision by group, and mean F1 per record, of commit 36defdd on the 11 organisations, which its rules had not seen.
 * Replace these when the set changes.
 */
const untuned: Readonly<Record<string, number>> = {
  meeting: 0.793,
  attendance: 0.875,
  items: 0.802,
  decisions: 0.613,
  votes: 0.509,
  attachments: 0.688,
  quality: 0.511,
};

/** The factor, at most 1, that brings the rules' current results on the series back to that level. */
export function tuningDiscount(group: string, results: readonly number[]): number {
  const current = mean(results) ?? 0;
  const level = untuned[group] ?? current;
  return current > level ? level / current : 1;
}
