// Completes a motion with what only the end of its item shows.

import { detailWords, hasCue } from '../../../assemble/details/words.ts';
import type { Segmented } from '../../../outline/model.ts';
import type { Span } from '../../../text/span.ts';
import { fateOf, type Motion } from './motion.ts';
import { refersBack } from './settlements.ts';

/** "~Ek proposed a truck.~ Holm's amendment was lost. The main proposal passed." */
export function matterOf(
  motion: Motion,
  all: readonly Motion[],
  suggested: readonly Span[],
  segmented: Segmented,
): Span | undefined {
  const { form, settlements } = motion;
  // Otherwise the decision on the motion in between would get these words, and their sums.
  if (form === 'moved' && all.some(({ parent }) => parent === motion)) return motion.words;
  const [first, more] = suggested;
  const [subsidiary] = all;
  if (form !== 'stated' || more || !first || all.find((each) => each.rank === 'main') !== motion) return undefined;
  const isAmendedAtOnce =
    subsidiary?.rank === 'amendment' && subsidiary.words?.start === first.end + 1 && fateOf(subsidiary) === 'lost';
  const isNamed = settlements.some(
    (each) => (each.namedRank === 'main' || isAmendedAtOnce) && !each.hasOwnMatter && refersBack(each, segmented),
  );
  const isAdvice = settlements.some((each) =>
    hasCue(detailWords(segmented.lexicon).recommendations, segmented.folded, each),
  );
  const from = subsidiary && subsidiary !== motion ? (subsidiary.words ?? subsidiary.settlements[0]) : undefined;
  return isNamed && !isAdvice && from && first.end <= from.start ? first : undefined;
}

/** "Ek moved to sell. Holm suggested an amendment. Motion carried.": the only result is that of the main motion. */
export function returnResult(motion: Motion): void {
  const { parent, settlements, decisions, form, rank } = motion;
  if (!parent || parent.settlements.length > 0 || parent.form === 'stated' || rank === 'undoing') return;
  const isOwn = settlements.some(({ namedRank, start }) => namedRank || start < (motion.words?.end ?? 0));
  if (!isOwn && (form === 'suggested' || (rank === 'amendment' && decisions.length === 0)))
    parent.settlements.push(...settlements.splice(0));
}
