// Constraints that give one decision for a motion, however often the minutes word it or its result.
import { passagesOf } from '../../annotations/annotation.ts';
import { hull, sharedLength, spansIn } from '../../annotations/spans.ts';
import { cuesIn, detailWords, hasCue } from '../../assemble/details/words.ts';
import { maxLinkDistance } from '../../assemble/placement.ts';
import { hasGrounds } from '../../parse/decisions/grounds.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { restates } from '../../parse/decisions/restatement.ts';
import { statementsIn } from '../../parse/statements/text-statements.ts';
import { voteMatchers } from '../../parse/votes/matchers.ts';
import { factsIn } from '../../parse/votes/vote-text.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import {
  type Decision,
  type DecisionContext,
  isAboutAnother,
  isFormal,
  isMoved,
  isWon,
  itemAround,
  reportedOutcome,
  votesOn,
} from './context.ts';
import { joined, withPassage } from './extents.ts';
import { isUnseconded } from './lapses.ts';
import { carried } from './outcomes.ts';

/** Characters of discussion between a motion and its restatement. */
const maxDiscussion = 1500;
/** Characters before a motion that may hold its label or mover. */
const leadReach = 60;
/** Characters of a sentence that only reports that a motion lapsed, and words none of its own. */
const maxLapseLength = 60;
/** The share of a decision that a vote must cover for it to be nothing but that vote. */
const minCovered = 0.8;

/**
 *     Motion: To buy a mower for $900.
 *     Action: Approved buying a mower for $900.      <- the decision, with the motion as its operative text
 *     Vote: 5-0
 */
export function motionIsDecidedOnce(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented } = context.rules;
  const { folded, lexicon } = segmented;
  const textOf = (decision: Decision): string =>
    passagesOf(decision)
      .map((span) => sliceOf(folded, span))
      .join(' ');
  return joined(decisions, context, (motion, result) => {
    const gap = { start: motion.end, end: result.start };
    const votes = votesOn(hull([motion, result]), decisions[decisions.indexOf(result) + 1], context);
    // "Ek moved to adopt the following resolution. Carried. … BE IT RESOLVED that …" prints the text of that motion.
    const isVoted = votesOn(motion, result, context).some(isWon) && isMoved(motion, segmented);
    const isText =
      result.candidate?.verdict?.rule === 'decision-resolution' &&
      !isMoved(result, segmented) &&
      votes.every(({ end }) => end < result.start);
    const namesPaper = lexicon.language.decisions.numberLabels.some((word) => textOf(motion).includes(` ${word} `));
    if (isVoted && isText && namesPaper && !motion.operative)
      return { ...motion, operative: passagesOf(result).map((span) => hull([span])) };
    if (gap.end - gap.start > maxDiscussion || resultsAmong(votes, context) > 1) return null;
    // "That by-law 12 be passed.⏎Read a third time and passed."
    const [reading] = cuesIn(detailWords(lexicon).readings, folded, result);
    if (reading?.start === result.start && !/\p{L}/u.test(sliceOf(folded, gap)) && spansIn(votes, motion).length === 0)
      return { ...withPassage(motion, result), outcome: carried.has(result.outcome) ? motion.outcome : result.outcome };
    if (!isPut(motion, context)) return null;
    // "Action: Motion died for lack of a second."
    if (
      isUnseconded(result, segmented) &&
      !isMoved(hull([gap, result]), segmented) &&
      !isAboutAnother(result, motion, context)
    )
      return votes.some((vote) => vote.result === 'pass') ||
        reportedOutcome(motion, segmented) ||
        result.end - result.start > maxLapseLength
        ? null
        : { ...withPassage(motion, result), outcome: 'rejected', outcomeWords: hull([result]) };
    // "The motion was seconded by Holm. All approved it." below a long motion.
    const [first] = statementsIn(result, segmented, context.rules.reading.context);
    if (first?.kind === 'seconding' && !isMoved(gap, segmented) && votesOn(motion, result, context).length === 0)
      return {
        ...withPassage(motion, result),
        outcome: motion.outcome === 'unknown' ? result.outcome : motion.outcome,
      };
    if (!restates(textOf(motion), textOf(result), lexicon)) return null;
    // A motion that was lost may be moved again.
    if (motion.outcome !== result.outcome && motion.outcome !== 'unknown' && !carried.has(motion.outcome)) return null;
    const outcome = result.outcome === 'unknown' ? motion.outcome : result.outcome;
    // The vote has to stay next to the decision.
    if (votes.some(({ end }) => result.start - end > maxLinkDistance / 2)) return { ...motion, outcome };
    return { ...result, outcome, operative: passagesOf(motion).map((span) => hull([span])) };
  });
}

/** The network also marks "Moved by Ek, seconded by Holm" as a vote, which has no result of its own. */
function resultsAmong(votes: DecisionContext['votes'], { rules: { segmented, reading } }: DecisionContext): number {
  return votes.filter((vote) => factsIn(passagesOf(vote), { segmented, context: reading.context }).held).length;
}

function isPut(decision: Span, context: DecisionContext): boolean {
  const { folded, lexicon } = context.rules.segmented;
  const start = Math.max(decision.start - leadReach, itemAround(decision, context).start);
  const lead = { start, end: Math.min(decision.end, decision.start + leadReach) };
  return hasCue(detailWords(lexicon).moving, folded, lead) || hasCue(voteMatchers(lexicon).motions, folded, lead);
}

/** "The budget is adopted. ~Vote: 2 against (Ek, Holm)~": the voters of a decision are not a second one. */
export function tallyIsNoDecision(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented, reading } = context.rules;
  return decisions.filter((decision, i) => {
    const previous = decisions[i - 1];
    if (isOnlyNames(decisions, i, context)) return false;
    if (!previous || previous.start < itemAround(decision, context).start) return true;
    const vote = spansIn(context.votes, decision).find(
      (each) => sharedLength(passagesOf(each), [decision]) >= minCovered * (decision.end - decision.start),
    );
    if (!vote || outcomeIn(segmented, passagesOf(decision))) return true;
    if (
      !/\p{L}/u.test(sliceOf(segmented.folded, decision)) &&
      votesOn(previous, decision, context).every((each) => each === vote)
    )
      return false;
    const { ballots, result } = factsIn([decision], { segmented, context: reading.context });
    const hasOwnVote = Boolean(vote.result) && votesOn(previous, decision, context).some((each) => each !== vote);
    return result !== null || (vote.ballots ?? ballots).length === 0 || hasOwnVote;
  });
}

/** Names alone look like an election. With an office, below the item's labelled decision, they are a signature. */
function isOnlyNames(decisions: readonly Decision[], i: number, context: DecisionContext): boolean {
  const [decision, { segmented }] = [decisions[i], context.rules];
  if (decision?.outcome !== 'elected' || !decision.candidate || decision.candidate.verdict) return false;
  const [item, votes] = [itemAround(decision, context), votesOn(decision, decisions[i + 1], context)];
  const [texts, all] = [[decision, ...votes], spansIn(decisions, item)];
  if (outcomeIn(segmented, texts) || hasGrounds('elected', spansIn(context.headings, item), segmented)) return false;
  if (votes.length === 0 && all.some(isFormal)) return true;
  return !hasGrounds('elected', texts, segmented) && (!votes.some(isWon) || all.length > 1);
}
