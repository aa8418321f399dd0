// Constraints on the outcome of a decision.

import type { Outcome } from '../../../schemas/record.ts';
import { type DecisionAnnotation, passagesOf } from '../../annotations/annotation.ts';
import { hull, overlap, spansIn } from '../../annotations/spans.ts';
import { cuesIn, detailWords, hasCue } from '../../assemble/details/words.ts';
import { hasGrounds } from '../../parse/decisions/grounds.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { resultMatchers } from '../../parse/decisions/rulings.ts';
import { lacksSubject } from '../../parse/decisions/subjectless.ts';
import { voteMatchers } from '../../parse/votes/matchers.ts';
import { wordCount } from '../../text/characters.ts';
import { findPhrases, firstPhrase, hasPhrase, type PhraseMatcher } from '../../text/phrases/matcher.ts';
import { sentencesIn } from '../../text/sentences.ts';
import { sliceOf } from '../../text/span.ts';
import {
  type Decision,
  type DecisionContext,
  isAboutAnother,
  isFormal,
  isMoved,
  itemAround,
  reportedOutcome,
  votesOn,
} from './context.ts';
import { withLastVote } from './item-outcome.ts';
import { approves, carried, dropped, likelyOutcome, probabilityOf, withOutcome } from './outcomes.ts';
import { settingFinder } from './setting.ts';

/** Words of deciding before what is decided: "Sogneraadet vedtog enstemmigt". */
const maxLeadWords = 4;

/** The probability from which the network may give an outcome that no known word states. */
const minUnstated = 0.8;

/** Multiplies the confidence of such an outcome. */
const ungroundedFactor = 0.7;

/** A won vote adopts its motion, unless these outcomes together have this probability. */
const otherEffects: ReadonlySet<string | undefined> = new Set([...dropped, 'referred', 'returned', 'recommended']);
const maxOther = 0.45;

const rare: ReadonlySet<Outcome> = new Set(['rejected', 'withdrawn', 'postponed', 'elected']);

/** "Ek moved to sell the boat. … The motion was withdrawn.": the network seldom follows a motion that far. */
export function rulesFollowMotion(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented } = context.rules;
  return decisions.map((decision, i) => {
    const ruled = decision.candidate?.verdict?.annotation;
    const related = decision.candidate?.verdict?.related ?? [];
    const result = ruled ? undefined : resultBelow(decision, decisions[i + 1], context);
    if (result) return withOutcome(decision, result);
    if (ruled?.role !== 'decision' || related.some((each) => isAboutAnother(each, decision, context))) return decision;
    const votes = votesOn(decision, decisions[i + 1], context);
    const isWon = votes.some(({ result }) => result === 'pass');
    // "RESULT: POSTPONED [2 TO 1]" below a motion: the vote was on that result.
    const hasResult = ruled.rule === 'decision-label' && (ruled.outcomeWords?.start ?? 0) >= decision.end;
    // "1. Noted. 2. Postponed.": the later words are on another point.
    const isSettled = isMoved(decision, segmented)
      ? isWon && !hasResult
      : isWon || reportedOutcome(decision, segmented) === decision.outcome;
    // "The proposal fell. The plan was then approved.": the rules' lost vote was on a rival.
    const last = sentencesIn(segmented.layout.text, decision, segmented.lexicon).at(-1) ?? decision;
    const isApprovedLater =
      carried.has(decision.outcome) &&
      (ruled.outcomeWords?.start ?? Infinity) < last.end &&
      votes.every(({ end }) => end <= last.start) &&
      (last.start > decision.start
        ? approves([last], segmented) && !isMoved(last, segmented)
        : carried.has(reportedOutcome(last, segmented)));
    if (ruled.outcome === 'rejected' && isApprovedLater)
      return { ...decision, rival: { start: ruled.start, end: Math.max(ruled.start, last.start) } };
    if (
      ruled.outcome === 'rejected' ||
      (!isSettled && (ruled.outcome === 'withdrawn' || ruled.outcome === 'postponed'))
    )
      return withOutcome(decision, ruled.outcome);
    const isSure = Math.max(...(decision.candidate?.values.outcome ?? [])) >= minUnstated;
    const isUnsettled = ruled.outcome === 'unknown' && !isWon && (!isSure || isOpenMotion(ruled, context));
    const { candidate } = decision;
    const isOnMotion =
      isUnsettled && isFormal(decision) && isMoved({ ...itemAround(decision, context), end: decision.end }, segmented);
    const isLost = isSure || (candidate && isOnMotion && probabilityOf(dropped, candidate) >= minUnstated);
    const isGuess = dropped.has(decision.outcome) && !isLost && !outcomeIn(segmented, passagesOf(decision));
    return isUnsettled && (isGuess || carried.has(decision.outcome)) ? withOutcome(decision, 'unknown') : decision;
  });
}

/** "RESULT: TABLED" in the next line, where the rules have read only that and the network only the matter above it. */
function resultBelow(decision: Decision, next: Decision | undefined, context: DecisionContext): Outcome | undefined {
  const { layout } = context.rules.segmented;
  const end = Math.min(next?.start ?? Infinity, itemAround(decision, context).end);
  const [line] = /^\n[^\n]{1,80}/u.exec(layout.text.slice(decision.end, Math.min(end, decision.end + 81))) ?? [];
  if (!line || !carried.has(decision.outcome)) return undefined;
  const below = { start: decision.end, end: decision.end + line.length };
  const candidates = context.candidates.filter((each) => each.role === 'decision' && overlap(each, below) > 0);
  const { rule, annotation } = candidates.find(({ verdict }) => verdict)?.verdict ?? {};
  const outcome = rule === 'decision-label' && annotation?.role === 'decision' ? annotation.outcome : undefined;
  return outcome && outcome !== 'no-decision' && dropped.has(outcome) ? outcome : undefined;
}

/** It is moved or disputed, and no word says that it was agreed. Other text under a decision label needs no such word. */
function isOpenMotion(ruled: DecisionAnnotation, { rules: { segmented } }: DecisionContext): boolean {
  const { folded, lexicon } = segmented;
  const has = (matcher: PhraseMatcher<unknown>): boolean =>
    hasPhrase(matcher, sliceOf(folded, hull(spansIn(segmented.layout.blocks, ruled))));
  const { negations, disagreement } = resultMatchers(lexicon);
  const { soft, proposing } = decisionMatchers(lexicon);
  const { moving, motions } = voteMatchers(lexicon);
  const isMoved = ruled.rule !== 'decision-label' || [moving, motions, proposing].some(has);
  return (isMoved && !has(soft)) || [negations, disagreement].some(has);
}

/** An outcome that no known word or vote states needs a confident network, and no approval in the text. */
export function rareOutcomeHasGrounds(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented } = context.rules;
  return decisions.flatMap((decision, i) => {
    const { candidate, outcome = 'unknown', outcomeWords } = decision;
    const votes = votesOn(decision, decisions[i + 1], context);
    // "No: 2" in a vote that was won is no word of rejection.
    const telling = votes.filter(
      (vote) => outcome !== 'rejected' || vote.result !== 'pass' || outcomeIn(segmented, [vote]),
    );
    const texts = [...passagesOf(decision), ...telling, ...(outcomeWords ? [outcomeWords] : [])];
    const item = itemAround(decision, context);
    const title = context.headings.find(({ from }) => from === item.start);
    const isGrounded = (each: Outcome): boolean =>
      each === candidate?.verdict?.outcome ||
      (each === 'rejected' && votes.some(({ result }) => result === 'fail' || result === 'tied')) ||
      hasGrounds(each, each === 'elected' && title ? [...texts, title] : texts, segmented);
    // A name and an office below the item's labelled decision are a signature.
    const isExtra = outcome === 'elected' && !candidate?.verdict && spansIn(decisions, item).some(isFormal);
    const isOfElection = title && hasGrounds('elected', [title], segmented);
    if (isExtra && !isOfElection && votes.length === 0 && !outcomeIn(segmented, texts)) return [];
    if (!candidate || isGrounded(outcome)) return decision;
    const isApproved = approves(passagesOf(decision), segmented);
    // The network takes plain remarks for postponements.
    const needsWords = outcome === 'elected' || (outcome === 'postponed' && !candidate.verdict && !context.isAdapted);
    if (!needsWords && !isApproved && probabilityOf(new Set([outcome]), candidate) >= minUnstated)
      return { ...decision, confidence: decision.confidence * ungroundedFactor };
    const next = likelyOutcome(candidate, passagesOf(decision), segmented, isGrounded);
    const stated = [candidate.verdict?.outcome, outcomeIn(segmented, texts)?.outcome];
    const isWon = votes.some(({ result }) => result === 'pass');
    // Names alone look like an election, and are no decision.
    if (outcome === 'elected' && !stated.some(Boolean) && (!isWon || spansIn(decisions, item).length > 1)) return [];
    const isSupported = rare.has(next) || stated.includes(next) || (next === 'adopted' && isWon);
    const isOpposite =
      dropped.has(outcome) !== dropped.has(next) && !(isApproved && reportedOutcome(decision, segmented));
    return withOutcome(decision, isSupported && !isOpposite ? next : 'unknown');
  });
}

/** "It was agreed to defer the plan." postpones it, and "There was no objection." rejects nothing. */
export function outcomeFollowsEffect(
  decisions: readonly Decision[],
  { rules: { segmented } }: DecisionContext,
): Decision[] {
  const { layout, folded, lexicon } = segmented;
  const { effects, unopposed, negations } = resultMatchers(lexicon);
  return decisions.map((decision) => {
    const [sentence = decision, more] = sentencesIn(layout.text, decision, lexicon);
    const words = sliceOf(folded, sentence);
    const stated = outcomeIn(segmented, [decision])?.outcome;
    const isOpen = decision.outcome === 'unknown' || decision.outcome === 'no-decision';
    const ruled = decision.candidate?.verdict?.outcome;
    const isAgreed = isOpen && ruled === 'adopted';
    if (more) return decision;
    if ((decision.outcome === 'rejected' || isAgreed) && hasPhrase(unopposed, words))
      return stated === 'rejected' || ruled === 'rejected' ? decision : withOutcome(decision, 'adopted');
    const effect = firstPhrase(effects, words);
    const lead = words.slice(0, effect?.start);
    const isDirect = wordCount(lead) <= maxLeadWords && !hasPhrase(negations, lead);
    return (decision.outcome === 'adopted' || isAgreed) && isDirect ? withOutcome(decision, effect?.meaning) : decision;
  });
}

/** "The bridge came next.": a doubtful postponement that nobody moved and no word states. */
function isGuessedDelay(decision: Decision, { rules: { segmented } }: DecisionContext): boolean {
  const { outcome, candidate } = decision;
  if (outcome !== 'postponed' || !candidate || candidate.verdict) return false;
  const paragraph = hull(spansIn(segmented.layout.blocks, decision));
  const isStated = isMoved(paragraph, segmented) || outcomeIn(segmented, passagesOf(decision));
  return !isStated && probabilityOf(new Set([outcome]), candidate) < minUnstated;
}

/** Applies each decision's last vote. A won vote also adopts a motion whose outcome the network does not know or only guesses. */
export function outcomeAgreesWithVote(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const settingAt = settingFinder(decisions, context);
  return decisions.map((given, i) => {
    const decision = withLastVote(given, settingAt(given, i));
    const votes = votesOn(decision, decisions[i + 1], context);
    if (votes.length === 0 || votes.some(({ result }) => result !== 'pass')) return decision;
    // A motion to refuse or to postpone may pass as well.
    const isCarried =
      decision.outcome === 'unknown'
        ? approves(passagesOf(decision), context.rules.segmented) ||
          probabilityOf(otherEffects, decision.candidate) < maxOther
        : isGuessedDelay(decision, context);
    return isCarried ? withOutcome(decision, 'adopted') : decision;
  });
}

/** "The committee grants the permit. It recommends keeping the tree.": advice to no higher body leaves the decision made. */
export function adviceIsNotOutcome(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented } = context.rules;
  const { layout, folded, lexicon } = segmented;
  const { recommending, outcomes } = decisionMatchers(lexicon);
  const { superiors, recommendations, awaiting } = detailWords(lexicon);
  return decisions.map((decision, i) => {
    if (decision.outcome !== 'recommended' && decision.outcome !== 'unknown') return decision;
    const [first, ...rest] = sentencesIn(layout.text, decision, lexicon);
    const advice = rest.find(
      (each) => hasCue(recommending, folded, each) && !lacksSubject(sliceOf(folded, each), lexicon),
    );
    // "The board resolves to grant the permit." has no word of advice at all.
    const { verdict } = decision.candidate ?? {};
    const isResolved =
      decision.outcome === 'recommended' && verdict?.rule === 'decision-formal' && verdict.outcome === 'adopted';
    if (isResolved && ![recommending, recommendations, superiors].some((each) => hasCue(each, folded, decision)))
      return withOutcome(decision, 'adopted');
    if (!first || !advice || hasCue(superiors, folded, decision)) return decision;
    // "It grants the proposed permit." moves nothing.
    const stated = outcomeIn(segmented, [first]);
    if (isMoved({ start: first.start, end: stated?.span.end ?? first.end }, segmented)) return decision;
    const isOwn = !hasCue(recommending, folded, first) && !hasCue(recommendations, folded, first);
    if (isOwn && approves([first], segmented)) return withOutcome(decision, 'adopted');
    // In unknown words, the first sentence is what was resolved if the advice is not to approve or reject anything.
    const advised = { start: cuesIn(recommending, folded, advice).at(-1)?.end ?? advice.end, end: advice.end };
    const isAside = ![outcomes, awaiting, recommendations].some((each) => hasCue(each, folded, advised));
    if (!isOwn || !isAside || !isFormal(decision) || stated) return decision;
    const isWon = votesOn(decision, decisions[i + 1], context).some(({ result }) => result === 'pass');
    return withOutcome(decision, isWon ? 'adopted' : 'unknown');
  });
}

/** Nothing but ditto marks, or words for them. */
export function dittoRepeats(decisions: readonly Decision[], { rules }: DecisionContext): Decision[] {
  const { folded, lexicon } = rules.segmented;
  let previous: Outcome | undefined;
  return decisions.map((decision) => {
    const words = sliceOf(folded, hull([decision])).split(/[\s"„“”〃'’‘.,–—-]/u);
    const isDitto = words.every((word) => word === '' || lexicon.language.historical.dittos.includes(word));
    const own = isDitto ? withOutcome(decision, previous) : decision;
    previous = own.outcome;
    return own;
  });
}

/** "The votes were tied." rejects nothing, unless other words or a later vote say so. */
export function tieIsNoRejection(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented } = context.rules;
  return decisions.map((decision, i) => {
    if (decision.outcome !== 'rejected' || decision.candidate?.verdict?.outcome === 'rejected') return decision;
    const text = hull([decision, ...votesOn(decision, decisions[i + 1], context)]);
    const { results, beside } = voteMatchers(segmented.lexicon);
    const words = sliceOf(segmented.folded, text);
    const said = [...findPhrases(results, words), ...findPhrases(beside, words)];
    const endsInTie =
      said.every(({ meaning }) => meaning === 'tied') && said.some(({ end }) => end >= words.length - 1);
    return endsInTie && !outcomeIn(segmented, [text]) ? withOutcome(decision, 'unknown') : decision;
  });
}

/** "Ek moved to defer it. … The motion to defer was lost.": the motion alone postpones nothing. */
export function lostDelayIsNoDelay(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented } = context.rules;
  return decisions.filter((each, i) => {
    const next = decisions[i + 1];
    if (each.outcome !== 'postponed' || next?.outcome !== 'rejected') return true;
    const isWon = reportedOutcome(each, segmented) || votesOn(each, next, context).some((v) => v.result === 'pass');
    const isLost = next.start < itemAround(each, context).end && hasGrounds('postponed', [next], segmented);
    return isWon || !isLost || !isMoved(each, segmented);
  });
}
