// Joins a motion with the text that reports its result, so that they are one decision.
import { passagesOf } from '../../annotations/annotation.ts';
import { carried, dropped, droppedBy } from '../../annotations/matter.ts';
import { hull, sharedLength, spansIn } from '../../annotations/spans.ts';
import { hasGrounds } from '../../parse/decisions/grounds.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { rulingIn } from '../../parse/decisions/rulings.ts';
import { lacksSubject } from '../../parse/decisions/subjectless.ts';
import { factsIn } from '../../parse/votes/vote-text.ts';
import { hasPhrase } from '../../text/phrases/matcher.ts';
import { sliceOf } from '../../text/span.ts';
import { follows } from '../waivers.ts';
import { joined, maxGap, withPassage } from './clauses.ts';
import {
  type Decision,
  type DecisionContext,
  isAboutAnother,
  isFormal,
  isLost,
  isMoved,
  isWon,
  itemAround,
  votesOn,
} from './context.ts';

/** Characters in a sentence that only reports the result of the proposal before it. */
const maxResultLength = 80;
/** Characters before the words of a motion in which it is said to be moved. */
const moverReach = 30;
/** The share of a decision that a vote must cover for it to be nothing but that vote. */
const minCovered = 0.8;

/** The keys by which a profile keeps an amendment, a tally, a result or its repetition apart from the motion. */
export const resultConventions = {
  amendment: 'amendmentIsPartOfMotion',
  tally: 'tallyIsNoDecision',
  result: 'resultJoinsMotion',
  repetition: 'resultIsStatedOnce',
} as const;

/** "Ek moved that the plan be approved. The motion was lost." is one decision. */
export function resultJoinsMotion(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const joins = (part: keyof typeof resultConventions): boolean => follows(context, resultConventions[part]);
  const main = decisions.filter(
    (each, i) =>
      !(joins('amendment') && isAmendment(each, decisions[i - 1], decisions[i + 1], context)) &&
      !isOnlyNames(decisions, i, context),
  );
  return joined(main, context, (motion, next) => {
    if (joins('tally') && isTally(next, motion, context)) return motion;
    if (isAboutAnother(next, motion, context) || isAboutAnother(motion, next, context)) return null;
    if (joins('result') && isResultOf(motion, next, context))
      return withResult(next.candidate?.agreement ? withPassage(motion, next) : motion, next);
    const isRepeated = joins('repetition') && repeatsResult(motion, next, context);
    return isRepeated ? withResult(withPassage(motion, next), next) : null;
  });
}

function withResult(motion: Decision, result: Decision): Decision {
  const { proposed, candidate } = result;
  const words = hull([result]);
  const isDropped = proposed !== motion.proposed && dropped.has(candidate?.verdict?.outcome ?? proposed);
  if (isDropped && dropped.has(proposed)) return { ...motion, result: droppedBy(proposed, words) };
  const saysMore = isDropped || proposed === 'adopted-amended' || motion.proposed === 'unknown';
  return saysMore ? { ...motion, proposed, outcomeWords: words } : motion;
}

/** "Ek moved that the plan be adopted. ~An amendment was lost.~ The motion was carried." */
function isAmendment(
  decision: Decision,
  motion: Decision | undefined,
  next: Decision | undefined,
  context: DecisionContext,
): boolean {
  if (decision.candidate?.verdict) return false;
  const isDefeat = decision.proposed === 'rejected' && spansIn(context.votes, decision).length === 0;
  if (
    isDefeat &&
    next?.start === decision.end + 1 &&
    carried.has(next.proposed) &&
    isAboutAnother(decision, next, context)
  )
    return true;
  const isBeforeResult = motion?.candidate?.verdict?.related?.some(({ start }) => start >= decision.end);
  return Boolean(motion && isBeforeResult && isAboutAnother(decision, motion, context));
}

/** "The budget is adopted. ~Vote: 2 against (Ek, Holm)~" */
function isTally(next: Decision, motion: Decision, context: DecisionContext): boolean {
  const { segmented, reading } = context.rules;
  const vote = spansIn(context.votes, next).find(
    (each) => sharedLength(passagesOf(each), [next]) >= minCovered * (next.end - next.start),
  );
  if (!vote || outcomeIn(segmented, passagesOf(next))) return false;
  const hasOwnVote = votesOn(motion, next, context).some((each) => each !== vote);
  if (!hasOwnVote && !/\p{L}/u.test(sliceOf(segmented.folded, next))) return true;
  const { ballots, result } = factsIn([next], { segmented, context: reading.context });
  return result === null && (vote.ballots ?? ballots).length > 0 && !(vote.result && hasOwnVote);
}

/** The rules link the two, or the motion has no result but this one. */
function isResultOf(motion: Decision, next: Decision, { rules: { segmented } }: DecisionContext): boolean {
  const { layout, folded, lexicon } = segmented;
  const [verdict, nextVerdict] = [motion.candidate?.verdict, next.candidate?.verdict];
  if (verdict && verdict === nextVerdict)
    return dropped.has(verdict.outcome) || sharedLength(verdict.related ?? [], [next]) > 0;
  if (next.end - next.start > maxResultLength || dropped.has(motion.proposed) || motion.result) return false;
  if ((verdict?.outcome ?? 'unknown') !== 'unknown') return false;
  const isMotion = isMoved(motion, segmented, moverReach);
  const isAdjacent = !/\p{L}/u.test(layout.text.slice(motion.end, next.start));
  const isBare =
    outcomeIn(segmented, [next]) !== null &&
    lacksSubject(sliceOf(folded, next), lexicon) &&
    !lacksSubject(sliceOf(folded, motion), lexicon);
  return isBare
    ? isMotion || (isAdjacent && !nextVerdict?.rule.includes('label'))
    : isMotion && isAdjacent && dropped.has(next.proposed);
}

/** "It was proposed that the accounts be approved. The proposal was agreed." states one outcome twice. */
function repeatsResult(motion: Decision, next: Decision, context: DecisionContext): boolean {
  const { segmented } = context.rules;
  const { folded, lexicon } = segmented;
  const [words, verdict] = [sliceOf(folded, next), motion.candidate?.verdict];
  const agrees =
    [motion.proposed, verdict?.outcome].includes(next.proposed) ||
    (next.proposed === 'rejected' && votesOn(motion, next, context).some(isLost));
  if (!agrees || isFormal(next) || words.length > maxResultLength) return false;
  if (spansIn(context.votes, hull([motion, next])).length > 1) return false;
  if (verdict?.rule === 'decision-motion' && verdict === next.candidate?.verdict) return true;
  // "That the plan be adopted. CARRIED"
  const [gap, isBare] = [{ start: motion.end, end: next.start }, lacksSubject(words, lexicon)];
  const isAdjacent = gap.end - gap.start - sharedLength(spansIn(context.votes, gap), [gap]) <= maxGap;
  if (isBare && isAdjacent && !lacksSubject(sliceOf(folded, motion), lexicon)) return true;
  const refersBack =
    isBare || hasPhrase(decisionMatchers(lexicon).proposed, words) || rulingIn(words, lexicon) !== null;
  return refersBack && isMoved(motion, segmented, moverReach);
}

/** Names alone look like an election. With an office, below the item's labelled decision, they are a signature. */
function isOnlyNames(decisions: readonly Decision[], i: number, context: DecisionContext): boolean {
  const [decision, { segmented }] = [decisions[i], context.rules];
  if (decision?.proposed !== 'elected' || !decision.candidate || decision.candidate.verdict) return false;
  const [item, votes] = [itemAround(decision, context), votesOn(decision, decisions[i + 1], context)];
  const [texts, all] = [[decision, ...votes], spansIn(decisions, item)];
  if (outcomeIn(segmented, texts) || hasGrounds('elected', spansIn(context.headings, item), segmented)) return false;
  if (votes.length === 0 && all.some(isFormal)) return true;
  return !hasGrounds('elected', texts, segmented) && (!votes.some(isWon) || all.length > 1);
}
