// Finds the words that report what became of a motion, or shows that there are none.

import { type DecisionAnnotation, passagesOf } from '#extractors/annotations/annotation.ts';
import { expectedOutcome } from '#extractors/annotations/expected-outcome.ts';
import { carried, dropped, droppedBy, passing, type Result } from '#extractors/annotations/proposal.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { sentencesOf } from '#extractors/assemble/details/place.ts';
import { maxLinkDistance } from '#extractors/assemble/placement.ts';
import { inactionIn } from '#extractors/parse/decisions/inaction.ts';
import { setsAside } from '#extractors/parse/decisions/main-motions.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { isOperative, outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { resultMatchers, rulingIn } from '#extractors/parse/decisions/rulings.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { findPhrases, hasPhrase, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Decision, isAboutAnother, isFormal, isLost, isMotion, isMoved, reportedOutcome } from './context.ts';
import { isLostElection } from './lost-election.ts';
import { fateOf, resultOf, voteOf } from './motions/motion.ts';
import { minUnstated, probabilityOf } from './proposals.ts';
import type { Setting } from './setting.ts';

const inconclusive: ReadonlySet<string | undefined> = new Set(['noted', 'no-decision', undefined]);

export function statedResult(decision: Decision, hasMainVerb: boolean, setting: Setting): Result | undefined {
  if (isLostElection(passagesOf(decision), setting)) return { fate: 'lost' };
  return (
    despiteLostVote(decision, setting) ??
    decision.result ??
    resultOfMotion(decision, hasMainVerb, setting) ??
    inaction(decision, setting)
  );
}

/** "Ek moved to sell the boat. … The motion was withdrawn.": the network seldom follows a motion that far. */
function resultOfMotion(decision: Decision, hasMainVerb: boolean, setting: Setting): Result | undefined {
  const { segmented, motion, motions } = setting;
  const delay = motions.find(
    (each) => each.parent === motion && each.rank === 'postponement' && fateOf(each) === 'carried',
  );
  if (delay && motion.form === 'moved' && !fateOf(motion)) return { fate: 'postponed', words: delay.words };
  const result = resultOf(motion);
  if (!result || decision.isListed) return undefined;
  if (result.fate === 'carried')
    return !result.words || motions.some(({ parent }) => parent === motion) ? result : undefined;
  // "It was agreed not to vote on the motion. The council accepted the plan."
  const rest = { start: Math.min(result.words?.end ?? Infinity, decision.end), end: decision.end };
  // "Approved. The Liberals' proposal found no majority."
  const lead = { start: decision.start, end: Math.max(decision.start, result.words?.start ?? 0) };
  const isApproved = (span: Span): boolean => passing.has(reportedOutcome(span, segmented));
  const isBare = lacksSubject(sliceOf(segmented.folded, lead).trim(), segmented.lexicon);
  if (motion.form === 'stated' && !voteOf(motion) && (isApproved(rest) || (isBare && isApproved(lead))))
    return undefined;
  const isBelow = (result.words?.start ?? 0) > decision.start;
  // In "1. Noted. 2. Postponed.", the second result is another point's.
  const isSettled = motion.form === 'stated' && reportedOutcome(decision, segmented) === decision.proposed;
  // "Options considered and rejected", further down, is not on a decision that was never put as a motion.
  const gap = segmented.folded.slice(decision.end, result.words?.start);
  const isRuled = result.words && rulingIn(sliceOf(segmented.folded, result.words), segmented.lexicon);
  if (motion.form === 'stated' && !voteOf(motion) && !isRuled && /\p{L}/u.test(gap)) return undefined;
  if (isBelow) return isSettled && result.fate !== 'lost' ? undefined : result;
  // The decision's own words are its reader's to weigh, but a defeat in them is never an adoption.
  return !hasMainVerb && (carried.has(decision.proposed) || decision.proposed === 'unknown') ? result : undefined;
}

/** Words that outweigh a lost vote: "For: 2. Against: 5. The matter was then postponed." */
function despiteLostVote(decision: Decision, { segmented, ownVotes, motion }: Setting): Result | undefined {
  const last = ownVotes.at(-1);
  if (!last || !ownVotes.every(isLost)) return undefined;
  // "Ek moved to continue the item to May. The motion failed.": the words of postponing are those that were voted down.
  const isDelay = (setsAside(motion.rank) || motion.rank === 'procedural') && motion.form === 'moved';
  if (isDelay && resultOf(motion)?.fate === 'lost' && last.end >= decision.end) return undefined;
  const words = { start: last.end < decision.end ? last.end : decision.start, end: decision.end };
  const reported = reportedOutcome(words, segmented);
  if (last.end < decision.end && passing.has(reported) && passing.has(decision.proposed))
    return { fate: 'carried', words };
  if (reported === decision.proposed && !carried.has(reported) && reported !== 'rejected')
    return droppedBy(reported, undefined) ?? { fate: 'carried' };
  // The rules may know that the network has misread a tally, but not that it has misread "Motion failed".
  const ruled = decision.candidate?.verdict?.annotation ?? decision;
  const isReported =
    ruled.role === 'decision' &&
    ruled.proposal?.reading === decision.proposed &&
    ruled.proposal.votes?.includes('pass');
  const isSure =
    last.settled?.result === 'fail' ||
    outcomeIn(segmented, [hull(spansIn(segmented.layout.blocks, last).slice(-1))])?.outcome === 'rejected';
  return isReported && !isSure && decision.source !== 'profile' ? { fate: 'carried' } : undefined;
}

/** The rules' reading of the same motion. */
function ruledAs(decision: Decision, setting: Setting): DecisionAnnotation | undefined {
  const { annotation, related = [] } = decision.candidate?.verdict ?? {};
  const isOwn = !related.some((each) => isAboutAnother(each, decision, { rules: setting }));
  return annotation?.role === 'decision' && isOwn ? annotation : undefined;
}

/** "No minutes to approve.", "Ek moved to sell. It never came to a vote.", unless another clause decides. */
function inaction(decision: Decision, setting: Setting): Result | undefined {
  const { segmented, votes } = setting;
  const { folded, lexicon } = segmented;
  const { proposed, isListed } = decision;
  const isPossible = carried.has(proposed) || ['rejected', 'no-decision', 'unknown'].includes(proposed);
  if (!isPossible || isListed) return undefined;
  // "The first motion passed, so this motion was not necessary." only looks like a vote on this one.
  const isDenied = (vote: Span): boolean => inactionIn(sliceOf(folded, vote), lexicon)?.start === 0;
  if (votes.some((vote) => vote.result && !isDenied(vote))) return undefined;
  const isPut = isMotion(decision, segmented);
  const after = { start: decision.end, end: Math.min(setting.end, decision.end + maxLinkDistance) };
  const sentences = sentencesOf(setting, [...passagesOf(decision), ...(isPut ? [after] : [])]);
  const denials = sentences.map((sentence) => {
    const found = inactionIn(sliceOf(folded, sentence), lexicon);
    return found && { start: sentence.start + found.start, end: sentence.start + found.end };
  });
  const settles = (span: Span): boolean =>
    !inconclusive.has(reportedOutcome(span, segmented)) || rulingIn(sliceOf(folded, span), lexicon) !== null;
  const decides = ({ start, end }: Span, i: number): boolean => {
    const denial = denials[i];
    if (denial) return settles({ start, end: denial.start }) || settles({ start: denial.end, end });
    const orders = !isPut && outcomeIn(segmented, [{ start, end }])?.outcome !== 'noted';
    return settles({ start, end }) || (orders && isOperative(segmented, [{ start, end }]));
  };
  const words = denials.find(Boolean);
  return !words || sentences.some(decides) ? undefined : { fate: 'not-voted', words };
}

/** "Ek moved to sell the boat.": no words say what became of it. "The votes were tied." does not either. */
export function isOpen(decision: Decision, hasMainVerb: boolean, setting: Setting): boolean {
  const { segmented, lead, titles } = setting;
  const { candidate, proposed } = decision;
  if (!candidate) return decision.proposal?.isOpen === true;
  if (proposed === 'rejected' && endsInTie(decision, setting)) return true;
  if (carried.has(proposed) && restsOnDoubtfulVote(decision, setting)) return true;
  const ruled = ruledAs(decision, setting);
  if (!ruled || expectedOutcome(ruled) !== 'unknown') return false;
  const isSure = Math.max(...(candidate.values.outcome ?? [])) >= minUnstated;
  if (isSure && !isOpenMotion(ruled, setting)) return false;
  const isOnMotion = isFormal(decision) && isMoved(hull([titles[0] ?? lead, decision]), segmented);
  const isDropped = isSure || (isOnMotion && probabilityOf(dropped, candidate) >= minUnstated);
  const isGuess = dropped.has(proposed) && !isDropped && !outcomeIn(segmented, passagesOf(decision));
  return isGuess || carried.has(proposed) || hasMainVerb;
}

/** It is moved or disputed, and no word says that it was agreed. Other text under a decision label needs no such word. */
function isOpenMotion(ruled: DecisionAnnotation, { segmented: { layout, folded, lexicon } }: Setting): boolean {
  const has = (matcher: PhraseMatcher<unknown>): boolean =>
    hasPhrase(matcher, sliceOf(folded, hull(spansIn(layout.blocks, ruled))));
  const { negations, disagreement } = resultMatchers(lexicon);
  const { soft, proposing } = decisionMatchers(lexicon);
  const { moving, motions } = voteMatchers(lexicon);
  const isPut = ruled.rule !== 'decision-label' || [moving, motions, proposing].some(has);
  return (isPut && !has(soft)) || [negations, disagreement].some(has);
}

/** "The sale was put to the vote. For: 14. Against: 31.", in a body of five: nothing but that tally could give the outcome. */
function restsOnDoubtfulVote(decision: Decision, { segmented, ownVotes }: Setting): boolean {
  const isDoubtful = ownVotes.some(({ result, contradiction }) => contradiction && !result);
  return isDoubtful && !isFormal(decision) && !outcomeIn(segmented, passagesOf(decision));
}

function endsInTie(decision: Decision, { segmented, ownVotes }: Setting): boolean {
  const text = hull([decision, ...ownVotes]);
  const { results, beside } = voteMatchers(segmented.lexicon);
  const words = sliceOf(segmented.folded, text);
  const said = [...findPhrases(results, words), ...findPhrases(beside, words)];
  const isTied = said.every(({ meaning }) => meaning === 'tied') && said.some(({ end }) => end >= words.length - 1);
  return isTied && !outcomeIn(segmented, [text]);
}
