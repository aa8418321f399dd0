// Gives one decision for a motion, however often the minutes word it.
import { passagesOf } from '../../annotations/annotation.ts';
import { carried } from '../../annotations/matter.ts';
import { hull, spansIn } from '../../annotations/spans.ts';
import { cuesIn, detailWords, hasCue } from '../../assemble/details/words.ts';
import { maxLinkDistance } from '../../assemble/placement.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { restates } from '../../parse/decisions/restatement.ts';
import { statementsIn } from '../../parse/statements/text-statements.ts';
import { voteMatchers } from '../../parse/votes/matchers.ts';
import { factsIn } from '../../parse/votes/vote-text.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { joined, withPassage } from './clauses.ts';
import {
  type Decision,
  type DecisionContext,
  isAboutAnother,
  isMoved,
  isWon,
  itemAround,
  reportedOutcome,
  votesOn,
} from './context.ts';
import { isUnseconded } from './results.ts';

/** Characters of discussion between a motion and its restatement. */
const maxDiscussion = 1500;
/** Characters before a motion that may hold its label or mover. */
const leadReach = 60;
/** Letters of a plural or definite ending. */
const maxEnding = 2;
/** Characters of a sentence that only reports that a motion lapsed, and words none of its own. */
const maxLapseLength = 60;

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
  return joined(withoutPrintedTexts(decisions, context), context, (motion, result, next) => {
    const gap = { start: motion.end, end: result.start };
    const votes = votesOn(hull([motion, result]), next, context);
    if (gap.end - gap.start > maxDiscussion || resultsAmong(votes, context) > 1) return null;
    // "That by-law 12 be passed.⏎Read a third time and passed."
    const [reading] = cuesIn(detailWords(lexicon).readings, folded, result);
    if (reading?.start === result.start && !/\p{L}/u.test(sliceOf(folded, gap)) && spansIn(votes, motion).length === 0)
      return {
        ...withPassage(motion, result),
        proposed: carried.has(result.proposed) ? motion.proposed : result.proposed,
      };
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
        : { ...withPassage(motion, result), result: { fate: 'lost', words: hull([result]) } };
    // "The motion was seconded by Holm. All approved it." below a long motion.
    const [first] = statementsIn(result, segmented, context.rules.reading.context);
    if (first?.kind === 'seconding' && !isMoved(gap, segmented) && votesOn(motion, result, context).length === 0)
      return {
        ...withPassage(motion, result),
        proposed: motion.proposed === 'unknown' ? result.proposed : motion.proposed,
      };
    if (!restates(textOf(motion), textOf(result), lexicon)) return null;
    // A motion that was lost may be moved again.
    const isDropped = motion.result !== undefined || !(motion.proposed === 'unknown' || carried.has(motion.proposed));
    if (isDropped && (motion.result || motion.proposed !== result.proposed)) return null;
    const proposed = result.proposed === 'unknown' ? motion.proposed : result.proposed;
    // The vote has to stay next to the decision.
    if (votes.some(({ end }) => result.start - end > maxLinkDistance / 2)) return { ...motion, proposed };
    return { ...result, proposed, operative: passagesOf(motion).map((span) => hull([span])) };
  });
}

/** "Ek moved to adopt the following resolution. Carried. … BE IT RESOLVED that …" prints the text of that motion. */
function withoutPrintedTexts(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const found: Decision[] = [];
  for (const text of decisions) {
    const motion = found.at(-1);
    if (!motion || !isTextOf(motion, text, context)) found.push(text);
    // The title of the resolution may have become an item, which may be closed to the public.
    else if (text.start < itemAround(motion, context).end) {
      const operative = [...(motion.operative ?? []), ...passagesOf(text).map((span) => hull([span]))];
      found.splice(-1, 1, { ...motion, operative });
    }
  }
  return found;
}

function isTextOf(motion: Decision, text: Decision, context: DecisionContext): boolean {
  const { segmented } = context.rules;
  const { layout, folded, lexicon } = segmented;
  // Only a motion on "the following resolutions" has several texts.
  const isNamed = (word: string): boolean =>
    lexicon.language.decisions.numberLabels.some(
      (label) =>
        word.startsWith(label) && word.length - label.length <= maxEnding && !(motion.operative && word === label),
    );
  if (
    !sliceOf(folded, motion)
      .split(/[ .,:]/u)
      .some(isNamed) ||
    !isPut(motion, context)
  )
    return false;
  const paragraphs = hull(spansIn(layout.blocks, text));
  const isResolution =
    text.candidate?.verdict?.rule === 'decision-resolution' ||
    hasCue(decisionMatchers(lexicon).resolutions, folded, paragraphs);
  const own = votesOn(motion, text, context);
  const votes = spansIn(context.votes, {
    start: motion.start,
    end: Math.min(text.end + leadReach, itemAround(text, context).end),
  });
  if (!isResolution || isMoved(text, segmented) || !own.some(isWon) || votes.length > own.length) return false;
  const headings = spansIn(context.headings, { start: motion.end, end: text.start });
  const isAnnounced = hasCue(detailWords(lexicon).following, folded, motion);
  return headings.length === 0 || (isAnnounced && headings.length === 1 && !headings[0]?.number);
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
