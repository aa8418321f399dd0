// Finds the motion that a vote or a result belongs to, among those that have been put.
import { hull, overlap } from '#extractors/annotations/spans.ts';
import { hasCue } from '#extractors/assemble/details/words.ts';
import { maxLinkDistance } from '#extractors/assemble/placement.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { setsAside } from '#extractors/parse/decisions/main-motions.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import type { Span } from '#extractors/text/span.ts';
import { fateOf, type ItemState, type Motion, resultOf } from './motion.ts';
import type { Settlement } from './settlements.ts';

/** Characters between a tally and the sentence that states its result. */
const maxSettlementGap = 3;
/** The same, where that sentence names the motion, and a part of the tally may lie between. */
const maxNamedGap = 40;

/** The motion whose result this is, if that has been put. */
export function targetOf(settlement: Settlement, state: ItemState): Motion | undefined {
  const { open, settled, segmented } = state;
  const last = open.at(-1);
  if (
    settled?.settlements.length &&
    completes(settlement, settled, segmented) &&
    !(last?.words && overlap(last.words, settlement) > 0)
  )
    return settled;
  const { namedRank } = settlement;
  const isNamed = ({ rank }: Motion): boolean => rank === namedRank || (namedRank === 'procedural' && setsAside(rank));
  const motion = namedRank ? open.findLast(isNamed) : last;
  if (motion?.form === 'stated' && motion.interrupted && settlement.isOnMotion) return motion.interrupted;
  // "Ek moved to amend the agenda. The motion carried as amended."
  if (!motion && namedRank === 'main' && settlement.isAmended && last?.form === 'moved' && !last.parent) return last;
  if (!motion) return namedRank === 'amendment' ? amendmentMeant(settlement, state) : undefined;
  // A plain statement awaits no result, so only a vote next to it is its own.
  const end = Math.max(motion.words?.end ?? 0, ...motion.decisions.map((each) => each.end));
  return motion.form === 'stated' && !namedRank && settlement.start - end > maxLinkDistance ? undefined : motion;
}

/** While no amendment is open, "the amendment" is the one that was just voted on, or the matter of the open motion. */
function amendmentMeant(settlement: Settlement, { open, settled, segmented }: ItemState): Motion | undefined {
  const isJustVoted =
    settled?.rank === 'amendment' && settled.settlements.length > 0 && !resultOf(settled) && !settlement.vote;
  if (isJustVoted && settlement.start - hull(settled.settlements).end <= maxNamedGap) return settled;
  // "Ek moved to approve the amendment to the lease. The amendment was approved."
  const last = open.at(-1);
  const { amendments } = resultMatchers(segmented.lexicon);
  const isMatter = last?.form === 'moved' && last.words && hasCue(amendments, segmented.folded, last.words);
  return isMatter && settled?.parent !== last ? last : undefined;
}

/** "For: 1. Against: 3. The amendment was lost.": a motion has one vote and one sentence on its result. */
function completes(settlement: Settlement, motion: Motion, { folded }: Segmented): boolean {
  const { start, end } = hull(motion.settlements);
  const isNear = isNextTo(motion, settlement, folded);
  const [before, now] = [fateOf(motion), fateOf({ settlements: [settlement] })];
  const isSecond = settlement.vote
    ? motion.settlements.some(({ vote, namesOnlyMovers }) => vote && !namesOnlyMovers)
    : settlement.start >= end && resultOf(motion);
  const isOther = settlement.namedRank && (settlement.namedRank === 'main') !== (motion.rank === 'main');
  return isNear && settlement.end > start && !isSecond && !isOther && (!before || !now || before === now);
}

export function isNextTo({ settlements }: Motion, { start }: Span, folded: string): boolean {
  return !/\p{L}/u.test(folded.slice(hull(settlements).end + maxSettlementGap, start));
}
