// Follows the motions of an item in order. A vote or a result belongs to the motion that is open at that point.
//
//   Ek moved to buy a truck.        open: buy
//   Holm moved to table it.         open: buy, table
//   The motion failed 2-5.          open: buy             table: lost
//   The motion carried 5-2.                               buy: carried

import { hull, overlap, united } from '#extractors/annotations/spans.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { asksToReconsider, type Rank, rankNamedIn, rankOfMotion } from '#extractors/parse/decisions/main-motions.ts';
import { rulingIn } from '#extractors/parse/decisions/rulings.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { outside, type Span, sliceOf } from '#extractors/text/span.ts';
import { isMotion, isMoved } from '../context.ts';
import { completeMotions } from './completion.ts';
import type { DecisionEvent, Event, MotionEvent } from './events.ts';
import { fateOf, type ItemState, isSettled, leavesMainOpen, type Motion } from './motion.ts';
import { isPrintedResolution, movesResolution, namesResolution } from './resolutions.ts';
import { refersBack, type Settlement } from './settlements.ts';
import { isNextTo, targetOf } from './targets.ts';

/** Characters before the words of a motion in which it is said to be moved. */
export const moverReach = 30;

/** The share of a motion's words that its amended wording keeps. */
const minRepeated = 0.85;
/** The first letters of each longer word, which its forms have in common. */
const stems = /(?<!\p{L})\p{L}{5}/gu;

export function followMotions(events: readonly Event[], segmented: Segmented): Motion[] {
  const state: ItemState = { all: [], open: [], suggested: [], segmented };
  for (const event of events) {
    if (event.type === 'motion') addMotion(event, state);
    else if (event.type === 'decision') addDecision(event, state);
    else addSettlement(event, state);
  }
  completeMotions(state.all, state.suggested, segmented);
  return state.all;
}

function addMotion(proposal: MotionEvent, state: ItemState): void {
  const { start, end, rank, movers, isSeconded, isNamedInResult } = proposal;
  // While a seconded motion is debated, "Holm said that he would make a motion" puts no other.
  const isDebated = state.open.some((each) => each.isSeconded) && !movers && !isSeconded && !isNamedInResult;
  const isFormal = proposal.isFormal && !(isDebated && rank === 'main');
  // Anything may be proposed in a debate, so a suggestion opens a motion only if it could take another's result.
  if (!isFormal && rank === 'main') {
    state.suggested.push({ start, end });
    return;
  }
  // "The motion to continue failed." does not say by itself that it is on a postponement.
  const last = state.open.at(-1);
  if (isNamedInResult && rank === 'main' && last?.rank === 'postponement' && repeatsWordsOf(proposal, last, state))
    return;
  if (last && movesResolution(proposal, last, state.all.length === 1, state.segmented)) {
    last.form = 'moved';
    if (rank === 'main') {
      Object.assign(last, { words: { start, end }, movers });
      return;
    }
  }
  const known = isNamedInResult ? state.open.findLastIndex((each) => each.rank === rank && each.form !== 'stated') : -1;
  if (known >= 0) state.open = state.open.slice(0, known + 1);
  else openMotion({ rank, words: { start, end }, form: isFormal ? 'moved' : 'suggested', isSeconded, movers }, state);
}

/** The text repeats more words of a motion than of the one that it is aimed at. */
function repeatsWordsOf(text: Span, { words, parent }: Motion, { segmented: { folded } }: ItemState): boolean {
  const stemsOf = (span: Span | undefined): Set<string> => new Set(span && sliceOf(folded, span).match(stems));
  const shared = (span: Span | undefined): number => stemsOf(text).intersection(stemsOf(span)).size;
  return shared(words) > shared(parent?.words);
}

/** Without an open motion, "to amend the fee" and "to table the lease" are main motions. */
function openMotion(
  { rank, ...rest }: Pick<Motion, 'rank' | 'words' | 'form' | 'isSeconded' | 'movers'>,
  state: ItemState,
): Motion {
  const isMain = (each: Motion): boolean => each.rank === 'main';
  const parent = (rank === 'undoing' ? state.all : state.open).findLast(isMain);
  const isAimed = rank !== 'main' && parent !== undefined;
  const motion: Motion = {
    rank,
    ...rest,
    ...(isAimed && { parent }),
    settlements: [],
    earlierSettlements: [],
    isReplaced: false,
    decisions: [],
  };
  const reopened = state.open.find(isSettled);
  if (reopened && rank === 'main' && rest.form === 'moved') reopened.isReplaced = true;
  // "The amendment was carried. … The plan is approved.": the main motion is not printed before its amendments.
  const orphans = state.all.slice(state.all.findLastIndex(isMain) + 1);
  if (rank === 'main' && rest.form === 'stated')
    for (const each of orphans)
      if (leavesMainOpen(each) && (!rest.words || each.decisions.length === 0)) each.parent ??= motion;
  const interrupted = state.open.find((each) => isMain(each) && each.form === 'moved' && !isSettled(each));
  if (interrupted && rank === 'main') {
    if (rest.form === 'moved' && isPutAgain(interrupted, motion, state)) replace(interrupted, motion, state);
    else if (rest.form !== 'stated' || !(rest.words && isMotion(rest.words, state.segmented)))
      motion.interrupted = interrupted;
  }
  state.open = rank === 'main' ? [motion] : [...state.open, motion];
  state.all.push(motion);
  state.settled = undefined;
  return motion;
}

/** After its amendments, some minutes print the main motion once more, in its new wording. */
function isPutAgain(first: Motion, second: Motion, { all, segmented }: ItemState): boolean {
  if (!first.words || !second.words || !all.some(({ parent }) => parent === first)) return false;
  const wordsOf = (span: Span): Set<string> => new Set(sliceOf(segmented.folded, span).match(/[\p{L}\p{N}]+/gu));
  const earlier = wordsOf(first.words);
  return earlier.intersection(wordsOf(second.words)).size >= minRepeated * earlier.size;
}

function replace(first: Motion, second: Motion, { all }: ItemState): void {
  first.isReplaced = true;
  for (const each of all) if (each.parent === first) each.parent = second;
}

/** A decision words the motion that it starts in, gives the result of an earlier one, or opens a matter of its own. */
function addDecision(event: DecisionEvent, state: ItemState): void {
  const { decision, followsMover, isRemark } = event;
  const { folded, lexicon } = state.segmented;
  const last = state.open.at(-1);
  const own = last?.words && overlap(last.words, decision) > 0 ? last : undefined;
  const namedRank = rankNamedIn(sliceOf(folded, event), lexicon);
  // "Motion: To buy a mower. Moved by: Ek. Action: ~Approved.~"
  const answered =
    event.motionField && last?.words && overlap(last.words, event.motionField) > 0 && !isSettled(last)
      ? last
      : undefined;
  if (answered && !own && refersBack(decision, state.segmented)) {
    answered.decisions.push(decision);
    return;
  }
  const opened = (): Motion => {
    const ownRank = followsMover ? (event.label ?? rankOfMotion(sliceOf(folded, event), lexicon)) : namedRank;
    const rank = answered ? 'main' : (ownRank ?? 'main');
    const form = followsMover ? 'moved' : isMoved(decision, state.segmented, moverReach) ? 'suggested' : 'stated';
    const { open: before } = state;
    const motion = openMotion({ rank, words: hull([decision]), form, movers: event.movers }, state);
    motion.restates = answered;
    // "Ek moved to pay. The clerk is to write to the firm. Carried.": a remark does not take the motion's vote.
    if (form === 'stated' && rank === 'main' && last?.form === 'moved' && isRemark) state.open = before;
    return motion;
  };
  (own ?? motionSettledBy(event, namedRank, state) ?? opened()).decisions.push(decision);
}

/** "Ek moved to sell the boat. ~The motion was lost.~", "That the plan be adopted. ~CARRIED~" */
function motionSettledBy(event: DecisionEvent, namedRank: Rank | undefined, state: ItemState): Motion | undefined {
  const { decision, followsMover, isTally, confirms } = event;
  const { folded, lexicon } = state.segmented;
  const { settled } = state;
  const isReported =
    decision.proposed === 'rejected' &&
    settled?.settlements.some(
      ({ vote, start, end }) => vote?.result === 'fail' && start < decision.start && decision.end <= end,
    );
  if (settled?.form === 'moved' && !followsMover && (confirms || isReported)) return settled;
  const last = state.open.at(-1);
  if (event.isVoted && last?.form === 'moved' && last.words && !followsMover && !namedRank)
    if (!/\p{L}/u.test(folded.slice(hull([last.words, ...last.decisions]).end, decision.start))) return last;
  // "Berg proposed to defer the sale. ~The deferral was rejected.~"
  const isDelayLost = last?.rank === 'postponement' && !last.parent && decision.proposed === 'rejected' && !namedRank;
  if (
    isDelayLost &&
    last.words &&
    last.decisions.length === 0 &&
    !followsMover &&
    repeatsWordsOf(decision, last, state)
  )
    if (!/\p{L}/u.test(folded.slice(last.words.end, decision.start))) return last;
  if (followsMover || !(isTally || refersBack(decision, state.segmented))) return undefined;
  const motion = targetOf({ ...hull([decision]), type: 'settlement', namedRank }, state);
  // "Ek moved not to object. Carried. ~NO OBJECTION~"
  if (!motion && settled?.form === 'moved' && !namedRank && isNextTo(settled, decision, folded))
    return lacksSubject(sliceOf(folded, decision), lexicon) && !isTally ? settled : undefined;
  const first = motion?.decisions.at(-1);
  if (!motion || !first || motion.form !== 'stated') return motion;
  if (isTally) return motion.settlements.some(({ vote, end }) => vote && end <= decision.start) ? undefined : motion;
  // Without a mover, the text before must be next to it, and must not be a result or another decision.
  const isBare = (span: Span): boolean => lacksSubject(sliceOf(folded, span), lexicon);
  const gap = outside({ start: first.end, end: decision.start }, united(motion.settlements), folded);
  const isAdjacent = gap.every((each) => !/\p{L}/u.test(sliceOf(folded, each)));
  const isRuling = rulingIn(sliceOf(folded, decision), lexicon) !== null;
  const isLabelled = decision.candidate?.verdict?.rule === 'decision-label';
  const isSameLabel = decision.candidate?.verdict === first.candidate?.verdict;
  return isAdjacent && !isBare(first) && (isBare(decision) || isRuling) && (!isLabelled || isSameLabel)
    ? motion
    : undefined;
}

function addSettlement(settlement: Settlement, state: ItemState): void {
  const { settled } = state;
  const awaitsMain =
    settled &&
    (settled.rank === 'main' ? settled.form !== 'stated' && fateOf(settled) === 'lost' : leavesMainOpen(settled));
  if (settlement.hasOwnMatter && !awaitsMain) return;
  // "The amendment is agreed to. For: 4. Against: 16.": those were the words that were put to the vote.
  if (settled && isOverruled(settled, settlement, state)) {
    settled.settlements = [];
    state.open.push(settled);
  }
  const motion =
    abandonedSuggestion(settlement, state) ?? targetOf(settlement, state) ?? unprintedMotion(settlement, state);
  // "BE IT RESOLVED that … After a debate, the resolution was tabled."
  const isDropped = settlement.result !== undefined && settlement.result.fate !== 'carried';
  if (isDropped && isPrintedResolution(motion) && namesResolution(settlement, state.segmented)) motion.form = 'moved';
  const isAgain = motion !== state.settled && isSettled(motion);
  if (isAgain && !settlement.namesOnlyMovers) motion.earlierSettlements.push(...motion.settlements.splice(0));
  motion.settlements.push(settlement);
  if (settlement.namesOnlyMovers) return;
  const at = state.open.indexOf(motion);
  if (at >= 0 || state.open[0]?.interrupted === motion) state.open = state.open.slice(0, Math.max(at, 0));
  state.settled = motion;
  const { parent, interrupted, words } = motion;
  if (interrupted && motion.form === 'moved' && (fateOf(motion) === 'lost' || fateOf(motion) === 'withdrawn'))
    state.open = [interrupted];
  if (!parent || !words || fateOf(motion) !== 'carried') return;
  if (motion.rank === 'undoing' && asksToReconsider(sliceOf(state.segmented.folded, words), state.segmented.lexicon))
    state.open = [parent];
}

/** "Ek proposed a new fee. There was no seconder.": so the suggestion was a motion. */
function abandonedSuggestion({ namedRank = 'main', isAbandoned }: Settlement, state: ItemState): Motion | undefined {
  const words = state.suggested.at(-1);
  if (!words || !isAbandoned || namedRank !== 'main') return undefined;
  const isLatest = state.all.every((each) => (each.words?.end ?? 0) <= words.start);
  const isDebated = state.open.some(({ form }) => form === 'moved');
  return isLatest && !isDebated ? openMotion({ rank: namedRank, words, form: 'moved' }, state) : undefined;
}

function isOverruled(motion: Motion, settlement: Settlement, { segmented }: ItemState): boolean {
  const { words, settlements } = motion;
  const isOnlyWorded = words && settlements.every((each) => !each.vote && overlap(each, words) > 0);
  const isLost =
    settlement.vote?.result === 'fail' && !settlement.namedRank && isNextTo(motion, settlement, segmented.folded);
  return Boolean(isOnlyWorded) && isLost && fateOf(motion) === 'carried';
}

/** "An amendment was lost.", "The substantive motion was carried.": a result is all that is printed of this motion. */
function unprintedMotion({ namedRank = 'main' }: Settlement, state: ItemState): Motion {
  const { open: before } = state;
  const motion = openMotion({ rank: namedRank, form: 'stated' }, state);
  state.open = before;

  return motion;
}
