// Completes the motions with what only the end of their item shows.

import { detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { isSubstitute } from '#extractors/parse/decisions/main-motions.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { fateOf, isSettled, type Motion } from './motion.ts';
import { refersBack } from './settlements.ts';

/** `suggested` are the sentences that have suggested a main motion without putting it. */
export function completeMotions(all: readonly Motion[], suggested: readonly Span[], segmented: Segmented): void {
  for (const motion of all) replaceBySubstitute(motion, all, segmented);
  for (const motion of all) returnResult(motion);
  for (const motion of all) carryAmendment(motion, all);
  const main = all.find(({ rank }) => rank === 'main');
  const [suggestion, other] = suggested;
  if (main && suggestion && !other && wasSuggested(main, suggestion, all, segmented)) main.suggestion = suggestion;
}

/** "Ek moved to sell. Holm suggested an amendment. Motion carried.": the only result is that of the main motion. */
function returnResult(motion: Motion): void {
  const { parent, settlements, decisions, form, rank } = motion;
  if (!parent || parent.settlements.length > 0 || parent.form === 'stated' || rank === 'undoing') return;
  const isOwn = settlements.some(({ namedRank, start }) => namedRank || start < (motion.words?.end ?? 0));
  if (!isOwn && (form === 'suggested' || (rank === 'amendment' && decisions.length === 0)))
    parent.settlements.push(...settlements.splice(0));
}

/** "Holm moved to amend it. The motion carried as amended.": that is also the result of its only amendment. */
function carryAmendment(motion: Motion, all: readonly Motion[]): void {
  const said = motion.settlements.find(({ isAmended, namedRank }) => isAmended && namedRank === 'main');
  if (!said || fateOf(motion) !== 'carried') return;
  motion.isAmended = true;
  const [only, other] = all.filter(({ parent, rank }) => parent === motion && rank === 'amendment');
  if (only?.form !== 'moved' || other || isSettled(only) || only.decisions.length === 0) return;
  only.settlements.push({ start: said.start, end: said.end, type: 'settlement', result: { fate: 'carried' } });
}

/** "Ek moved to spend $7,000. Holm offered a substitute motion to spend $4,000. It carried.": that is now the main motion. */
function replaceBySubstitute(motion: Motion, all: readonly Motion[], { folded, lexicon }: Segmented): void {
  const { parent, words, rank, form } = motion;
  if (rank !== 'amendment' || form !== 'moved' || !words || fateOf(motion) !== 'carried') return;
  if (parent?.form !== 'moved' || parent.isReplaced || !isSubstitute(sliceOf(folded, words), lexicon)) return;
  // A vote on the motion as substituted is the deciding one.
  if (fateOf(parent))
    motion.earlierSettlements.push(...motion.settlements.splice(0, Infinity, ...parent.settlements.splice(0)));
  parent.isReplaced = true;
  for (const each of all) if (each.parent === parent) each.parent = motion;
  Object.assign(motion, { rank: 'main', parent: undefined, isSubstitute: true });
}

/** "~Ek proposed a truck.~ Holm's amendment was lost. The main proposal passed." */
function wasSuggested(main: Motion, suggestion: Span, [first]: readonly Motion[], segmented: Segmented): boolean {
  const { form, settlements } = main;
  const next = first && first !== main ? (first.words ?? first.settlements[0]) : undefined;
  if (form !== 'stated' || !first || !next || suggestion.end > next.start) return false;
  const isAmendedAtOnce =
    first.rank === 'amendment' && first.words?.start === suggestion.end + 1 && fateOf(first) === 'lost';
  const { recommendations } = detailWords(segmented.lexicon);
  return (
    settlements.some(
      (each) => (each.namedRank === 'main' || isAmendedAtOnce) && !each.hasOwnMatter && refersBack(each, segmented),
    ) && !settlements.some((each) => hasCue(recommendations, segmented.folded, each))
  );
}
