// Gives a decision to a motion that was settled, although no reader has marked it.
//
//   Ek moved to sell the boat. The motion was lost.           Sale of the boat
//                                                             For: 2. Against: 5.

import { passagesOf, type VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, overlap, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { factsIn } from '#extractors/parse/votes/vote-text.ts';
import { follows } from '#extractors/resolve/waivers.ts';
import { openingOf } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Decision, type DecisionContext, isFormal, isMoved, itemAround } from '../context.ts';
import { decisionAt } from '../proposals.ts';
import { moverReach } from './follow.ts';
import { mainMotionConvention } from './items.ts';
import { fateOf, type Motion, resultOf, voteOf } from './motion.ts';
import { refersBack } from './settlements.ts';

/** The key by which a profile keeps a carried motion from being a decision. */
export const votedConvention = 'votedMotionCounts';

/** The confidence of a decision that only the order of the motions shows. */
const structural = 0.6;
/** The network must give this probability to some decision in a motion, for its reading of the motion to be used. */
const minTouched = 0.2;
/** Characters of a title or question that names what a tally is on. */
const maxTitleLength = 200;

/** `motions` and `marked` are the motions and decisions of its item. */
export function unmarkedDecision(
  motion: Motion,
  motions: readonly Motion[],
  marked: readonly Decision[],
  context: DecisionContext,
): Decision | undefined {
  const isTaken = (span: Span): boolean =>
    marked.some((each) => overlap(span, each) > 0 || sharedLength([span], each.operative ?? []) > 0);
  if (!fateOf(motion) || motion.decisions.length > 0 || motion.settlements.some(isTaken)) return undefined;
  const vote = voteOf(motion);
  const isLoneVote = vote && !context.isAdapted && !marked.some(isFormal);
  const decision = motion.words
    ? fromMotion(motion, motions, marked, context)
    : (fromResult(motion, motions, context) ?? (isLoneVote ? fromVote(vote, context) : undefined));
  return decision && !isTaken(motion.words ?? decision) ? decision : undefined;
}

/** "An amendment was lost. ~The motion was then carried.~": the defeat would otherwise stand for the item. */
function fromResult(motion: Motion, motions: readonly Motion[], context: DecisionContext): Decision | undefined {
  const isAfterRival = motions.some((each) => each.parent === motion && each.decisions.length > 0);
  if (!isAfterRival || fateOf(motion) !== 'carried' || !follows(context, mainMotionConvention)) return undefined;
  const words = resultOf(motion)?.words ?? hull(motion.settlements);
  return decisionOf(words, outcomeIn(context.rules.segmented, [words])?.outcome ?? 'adopted');
}

function fromMotion(
  motion: Motion,
  motions: readonly Motion[],
  marked: readonly Decision[],
  context: DecisionContext,
): Decision | undefined {
  const { segmented } = context.rules;
  const { words, rank } = motion;
  // Without a vote, an amendment is an aside. So is a motion that is dropped on the way to the decision.
  if (!words || motion.form !== 'moved') return undefined;
  const isOneSentence = motion.settlements.every(({ end }) => end <= words.end);
  const isPassing = isOneSentence && marked.some(({ start }) => start > words.end);
  if (!voteOf(motion) && (rank !== 'main' || isPassing || marked.some(isFormal))) return undefined;
  const stated = outcomeIn(segmented, [words])?.outcome;
  if (!stated && !motion.isSeconded && refersBack(words, segmented)) return undefined;
  const isCarried = fateOf(motion) === 'carried' && rank === 'main';
  const candidate = context.candidates.find(
    (each) => each.role === 'decision' && each.touched >= minTouched && overlap(each, words) > 0,
  );
  // A plain adoption in which the network sees nothing at all is mostly a quoted or a formal one.
  if (isCarried && !candidate && !motion.isSubstitute && !motions.some(({ parent }) => parent === motion))
    return undefined;
  // A profile has learned which motions its users count.
  if (isCarried ? !follows(context, votedConvention) : context.isAdapted) return undefined;
  if (context.isAdapted && !(candidate && marked.length > 0)) return undefined;
  const isWithin = !isOneSentence && candidate && candidate.start >= words.start && candidate.end <= words.end;
  const decision = isWithin ? decisionAt(candidate, segmented) : decisionOf(words, 'unknown');
  return decision.proposed === 'unknown' ? { ...decision, proposed: stated ?? 'adopted' } : decision;
}

/** A refusal or a tally is a decision on the matter that its own sentence or row names, or else on the title above it. */
function fromVote(vote: VoteAnnotation, context: DecisionContext): Decision | undefined {
  const { segmented, reading } = context.rules;
  const { counts, ballots } = factsIn(passagesOf(vote), { segmented, context: reading.context });
  const isCounted = counts.yes !== null || counts.no !== null || ballots.length > 1 || Boolean(vote.ballots?.length);
  const own = context.candidates.find(
    (each) =>
      each.role === 'decision' &&
      each.verdict &&
      each.probability >= minTouched &&
      sharedLength([each], passagesOf(vote)) > 0,
  );
  if (own && !refersBack(own, segmented) && (isCounted || own.verdict?.outcome === 'rejected'))
    return decisionAt(own, segmented);
  const isOpposed =
    vote.result === 'fail' ||
    Boolean(counts.no) ||
    [...ballots, ...(vote.ballots ?? [])].some(({ option }) => option === 'no');
  return isCounted && isOpposed ? fromTitle(vote, context) : undefined;
}

/** The matter is in the line above a tally, or before it in its row. A sentence there may be any remark. */
function fromTitle(vote: VoteAnnotation, context: DecisionContext): Decision | undefined {
  const { text, blocks } = context.rules.segmented.layout;
  const item = itemAround(vote, context);
  const [own] = spansIn(blocks, vote);
  if (!own || !vote.result) return undefined;
  const hasWords = (span: Span): boolean => /\p{L}{3}/u.test(sliceOf(text, span));
  const lead = { start: own.start, end: text.slice(0, vote.start).trimEnd().length };
  const title = lead.start < lead.end && hasWords(lead) ? lead : blocks[blocks.indexOf(own) - 1];
  if (!title || title.start < item.start || title.end - title.start > maxTitleLength) return undefined;
  const isOther = spansIn(context.votes, title).length > 0 || spansIn(context.headings, title).length > 0;
  if (isOther || !hasWords(title) || /[.:,;]$/u.test(sliceOf(text, title))) return undefined;
  return decisionOf(title, vote.result === 'pass' ? 'adopted' : 'rejected');
}

/** "The council has decided to renew the roof. Vote: ~The proposal was adopted by 9 votes to 2.~" */
export function withUnmarkedMatter(decision: Decision, { candidates, headings, rules }: DecisionContext): Decision {
  const { segmented } = rules;
  const { proposed } = decisionMatchers(segmented.lexicon);
  if (decision.proposed !== 'adopted' || !openingOf(proposed, sliceOf(segmented.folded, decision))) return decision;
  const above = { start: itemAround(decision, { headings, rules }).start, end: decision.start };
  const matter = candidates.findLast(
    (each) => each.verdict?.rule === 'decision-formal' && each.start >= above.start && each.end <= above.end,
  );
  const isDecided = matter?.verdict?.outcome === 'adopted' && matter.probability >= minTouched;
  return isDecided && !isMoved(matter, segmented, moverReach) && refersBack(decision, segmented)
    ? decisionAt(matter, segmented)
    : decision;
}

function decisionOf(span: Span, proposed: Decision['proposed']): Decision {
  return { ...hull([span]), role: 'decision', source: 'tagger', confidence: structural, proposed };
}
