// Detects a decision that only words the motion before it again.
//
//   Motion: To buy a mower for $900.                  Ek moved to adopt the following resolution. Carried.
//   Action: Approved buying a mower for $900.         BE IT RESOLVED that …

import { carried } from '#extractors/annotations/proposal.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import type { Claim } from '#extractors/assemble/same/claim.ts';
import { compare } from '#extractors/assemble/same/compare.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { claimOf } from '#extractors/resolve/claims.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { type Decision, type DecisionContext, isMotion, itemAround } from '../context.ts';
import { isGuessed } from '../proposals.ts';
import { fateOf, type Motion, voteOf } from './motion.ts';

interface Worded {
  readonly motion: Motion;
  readonly decision: Decision;
}

/** Characters of discussion between a motion and its restatement. */
const maxDiscussion = 1500;
/** Characters before a motion that may hold its label or mover. */
const leadReach = 60;
/** Letters of a plural or definite ending. */
const maxEnding = 2;

export function isRestatement(first: Worded, second: Worded, context: DecisionContext): boolean {
  const [motion, result] = [first.decision, second.decision];
  if (second.motion.restates === first.motion && !motion.result) return true;
  if (result.start >= itemAround(motion, context).end || result.start - motion.end > maxDiscussion) return false;
  // A motion that was lost may be moved again, and two votes are two decisions.
  const fate = fateOf(first.motion);
  const isVotedTwice = (isHeld(first.motion) && isHeld(second.motion)) || haveOtherSeconders(first, second, context);
  if (isVotedTwice || second.motion.rank !== 'main' || !isPut(first, context)) return false;
  const isDropped = !(
    motion.proposed === 'unknown' ||
    carried.has(motion.proposed) ||
    isGuessed(motion, context.rules.segmented)
  );
  if (motion.result || (fate ?? 'carried') !== 'carried' || (isDropped && motion.proposed !== result.proposed))
    return false;
  const isResolved = fate === 'carried' && second.motion.form === 'stated' && isResolution(result, context);
  if (isSettledAtOnce(first.motion) && !isResolved) return false;
  const later: Claim = { ...claimOf(result, context), traits: isResolved ? ['resolution'] : [] };
  return compare(claimOf(motion, context), later, { within: 'motion' }).verdict === 'same';
}

/** "Ek moved to adopt the following resolution. Carried. … BE IT RESOLVED that …" prints the text of that motion. */
export function isPrintedText(first: Worded, text: Worded, context: DecisionContext): boolean {
  const { folded, lexicon } = context.rules.segmented;
  const motion = first.decision;
  if (fateOf(first.motion) !== 'carried' || voteOf(text.motion) || text.motion.form !== 'stated') return false;
  if (isMotion({ start: text.decision.start, end: text.decision.start + leadReach }, context.rules.segmented))
    return false;
  // Only a motion on "the following resolutions" has several texts.
  const isNamed = (word: string): boolean =>
    lexicon.language.decisions.numberLabels.some(
      (label) =>
        word.startsWith(label) && word.length - label.length <= maxEnding && !(motion.operative && word === label),
    );
  const words = sliceOf(folded, motion).split(/[ .,:]/u);
  if (!words.some(isNamed) || !isPut(first, context) || !isResolution(text.decision, context)) return false;
  const headings = spansIn(context.headings, { start: motion.end, end: text.decision.start });
  const isAnnounced = hasCue(detailWords(lexicon).following, folded, motion);
  return headings.length === 0 || (isAnnounced && headings.length === 1 && !headings[0]?.number);
}

/** "Moved by Ek and seconded by ~Holm~ that it be accepted. … Moved by Ek and seconded by ~Lund~ that it be accepted." */
function haveOtherSeconders(first: Worded, second: Worded, { rules }: DecisionContext): boolean {
  const [one, other] = [first, second].map(
    ({ motion: { movers } }) => movers?.seconder && sliceOf(rules.segmented.folded, movers.seconder),
  );
  return Boolean(one && other && !one.includes(other) && !other.includes(one));
}

/** The network also marks "Moved by Ek, seconded by Holm" as a vote, which has no result of its own. */
function isHeld({ settlements }: Motion): boolean {
  return settlements.some(({ vote, namesOnlyMovers }) => vote && !namesOnlyMovers);
}

/** "On motion of Ek, the board approved the plan." reports a result, and what follows is another one. */
function isSettledAtOnce({ words, settlements }: Motion): boolean {
  return settlements.some((settlement) => settlement.start === words?.start && settlement.end === words.end);
}

function isResolution(decision: Decision, { rules: { segmented } }: DecisionContext): boolean {
  const paragraphs = hull(spansIn(segmented.layout.blocks, decision));
  return (
    decision.candidate?.verdict?.rule === 'decision-resolution' ||
    hasCue(decisionMatchers(segmented.lexicon).resolutions, segmented.folded, paragraphs)
  );
}

function isPut({ motion, decision }: Worded, context: DecisionContext): boolean {
  const { folded, lexicon } = context.rules.segmented;
  const start = Math.max(decision.start - leadReach, itemAround(decision, context).start);
  const lead = { start, end: Math.min(decision.end, decision.start + leadReach) };
  return (
    motion.form === 'moved' ||
    hasCue(detailWords(lexicon).moving, folded, lead) ||
    hasCue(voteMatchers(lexicon).motions, folded, lead)
  );
}
