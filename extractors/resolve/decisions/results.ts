// The grounds for an outcome that lie in a motion's vote, or in the words that report its result.
import { passagesOf, type VoteAnnotation } from '../../annotations/annotation.ts';
import { hull, spansIn } from '../../annotations/spans.ts';
import { sentencesOf } from '../../assemble/details/place.ts';
import { detailWords, hasCue } from '../../assemble/details/words.ts';
import { hasGrounds } from '../../parse/decisions/grounds.ts';
import { isOnAnother } from '../../parse/decisions/main-motions.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { resultMatchers } from '../../parse/decisions/rulings.ts';
import { voteMatchers } from '../../parse/votes/matchers.ts';
import { findPhrases, hasPhrase, type PhraseMatcher } from '../../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import {
  type Decision,
  type Finding,
  isAboutAnother,
  isFormal,
  isListed,
  isLost,
  isMoved,
  isWon,
  reportedOutcome,
  type Setting,
} from './context.ts';
import { approves, carried, dropped, minUnstated, passing, probabilityOf } from './outcomes.ts';

/** Characters of a sentence that only states a result. */
const maxResultLength = 80;
/** A won vote adopts its motion, unless these outcomes together have this probability. */
const otherEffects: ReadonlySet<string | undefined> = new Set([...dropped, 'referred', 'returned', 'recommended']);
const maxOther = 0.45;

/** "Ek moved to sell the boat. Lost 2-5." */
export function lostVote(decision: Decision, setting: Setting): Finding {
  const { segmented, ownVotes, votes } = setting;
  const last = ownVotes.at(-1);
  if (!last || !ownVotes.every(isLost) || decision.outcome === 'withdrawn') return null;
  const later =
    last.end < decision.end ? reportedOutcome({ start: last.end, end: decision.end }, segmented) : undefined;
  const main = votes.findLast((vote) => !isAboutAnother(vote, decision, { rules: setting }));
  if (passing.has(later) || (later && later === decision.outcome) || followsAmendment(main, setting)) return null;
  // A profile finds decisions and votes separately, so the vote overrules more of its outcomes.
  if (decision.source === 'profile') return { outcome: 'rejected' };
  // "The matter was postponed." reports what happened instead.
  const isMotion = carried.has(decision.outcome) || reportedOutcome(decision, segmented) !== decision.outcome;
  // The rules may know that the network has misread a tally, but not that it has misread "Motion failed".
  const isSure =
    last.settled?.result === 'fail' ||
    outcomeIn(segmented, [hull(spansIn(segmented.layout.blocks, last).slice(-1))])?.outcome === 'rejected';
  return isMotion && (!setting.isConfirmed || isSure) ? { outcome: 'rejected' } : null;
}

function followsAmendment(
  vote: VoteAnnotation | undefined,
  { segmented: { folded, lexicon }, lead }: Setting,
): boolean {
  return vote?.result === 'pass' && hasCue(detailWords(lexicon).amendments, folded, { ...lead, end: vote.start });
}

/** The rules' reading of the same motion. */
function ruledAs(decision: Decision, setting: Setting): Decision | undefined {
  const { annotation, related = [] } = decision.candidate?.verdict ?? {};
  const isOwn = !related.some((each) => isAboutAnother(each, decision, { rules: setting }));
  return annotation?.role === 'decision' && isOwn ? annotation : undefined;
}

/** "Ek moved to sell the boat. … The motion was withdrawn.": the network seldom follows a motion that far. */
export function laterResult(decision: Decision, setting: Setting): Finding {
  const { segmented, ownVotes } = setting;
  const ruled = ruledAs(decision, setting);
  if (decision.rival) return null;
  if (!ruled) return decision.candidate && !decision.candidate.verdict ? resultBelow(decision, setting) : null;
  const { outcome, outcomeWords } = ruled;
  const isBelow = (outcomeWords?.start ?? 0) >= decision.end;
  if (decision.reason === 'mainVerb' && !isBelow) return null;
  if (outcome === 'rejected') {
    // "The proposal fell. The plan was then approved.": the rules' lost vote was on a rival.
    const last = sentencesOf(setting, [decision]).at(-1) ?? decision;
    const isApprovedLater =
      (outcomeWords?.start ?? Infinity) < last.end &&
      ownVotes.every(({ end }) => end <= last.start) &&
      (last.start > decision.start
        ? approves([last], segmented) && !isMoved(last, segmented)
        : carried.has(reportedOutcome(last, segmented)));
    const rival = { start: ruled.start, end: Math.max(ruled.start, last.start) };
    const reported = isMoved(rival, segmented) ? reportedOutcome(last, segmented) : undefined;
    const approval = [decision.outcome, reported].find((each) => carried.has(each));
    if (isApprovedLater && approval) return { outcome: approval, rival };
    return wonVote({ ...decision, outcome }, setting) ?? { outcome };
  }
  if (outcome !== 'withdrawn' && outcome !== 'postponed') return null;
  // In "RESULT: POSTPONED [2 TO 1]", the vote was on that result. In "1. Noted. 2. Postponed.", it is another point's.
  const isSettled = isMoved(decision, segmented)
    ? ownVotes.some(isWon) && !(ruled.rule === 'decision-label' && isBelow)
    : ownVotes.some(isWon) || reportedOutcome(decision, segmented) === decision.outcome;
  return isSettled ? null : { outcome };
}

/** "RESULT: TABLED" in the next line, where the rules have read only that and the network only the matter above it. */
function resultBelow(decision: Decision, { segmented, ruledAfter: [next] }: Setting): Finding {
  if (next?.rule !== 'decision-label' || !carried.has(decision.outcome)) return null;
  const isNextLine = /^\n[^\n]{0,80}$/u.test(segmented.layout.text.slice(decision.end, next.start));
  return isNextLine && next.outcome !== 'no-decision' && dropped.has(next.outcome) ? { outcome: next.outcome } : null;
}

/** "Ek moved to sell the boat.": neither a vote nor any words say what became of it. */
export function noResult(decision: Decision, setting: Setting): Finding {
  const { segmented, ownVotes, lead, titles } = setting;
  const { candidate, outcome } = decision;
  const ruled = ruledAs(decision, setting);
  if (ruled?.outcome !== 'unknown' || ownVotes.some(isWon) || decision.reason === 'ditto') return null;
  const isSure = Math.max(...(candidate?.values.outcome ?? [])) >= minUnstated;
  if (isSure && !isOpenMotion(ruled, setting)) return null;
  const isOnMotion = isFormal(decision) && isMoved(hull([titles[0] ?? lead, decision]), segmented);
  const isDropped = isSure || (isOnMotion && probabilityOf(dropped, candidate) >= minUnstated);
  const isGuess = dropped.has(outcome) && !isDropped && !outcomeIn(segmented, passagesOf(decision));
  return isGuess || carried.has(outcome) || decision.reason === 'mainVerb' ? { outcome: 'unknown' } : null;
}

/** It is moved or disputed, and no word says that it was agreed. Other text under a decision label needs no such word. */
function isOpenMotion(ruled: Decision, { segmented: { layout, folded, lexicon } }: Setting): boolean {
  const has = (matcher: PhraseMatcher<unknown>): boolean =>
    hasPhrase(matcher, sliceOf(folded, hull(spansIn(layout.blocks, ruled))));
  const { negations, disagreement } = resultMatchers(lexicon);
  const { soft, proposing } = decisionMatchers(lexicon);
  const { moving, motions } = voteMatchers(lexicon);
  const isPut = ruled.rule !== 'decision-label' || [moving, motions, proposing].some(has);
  return (isPut && !has(soft)) || [negations, disagreement].some(has);
}

/** "The votes were tied." rejects nothing, unless other words or a later vote say so. */
export function tiedVote(decision: Decision, { segmented, ownVotes }: Setting): Finding {
  if (decision.outcome !== 'rejected' || !decision.candidate) return null;
  const text = hull([decision, ...ownVotes]);
  const { results, beside } = voteMatchers(segmented.lexicon);
  const words = sliceOf(segmented.folded, text);
  const said = [...findPhrases(results, words), ...findPhrases(beside, words)];
  const endsInTie = said.every(({ meaning }) => meaning === 'tied') && said.some(({ end }) => end >= words.length - 1);
  return endsInTie && !outcomeIn(segmented, [text]) ? { outcome: 'unknown' } : null;
}

/** "The amendment was carried. The motion was then adopted.": the item's one main decision is adopted as amended. */
export function carriedAmendment(decision: Decision, setting: Setting): Finding {
  const { segmented, siblings, votesBefore, votes } = setting;
  const { layout, folded, lexicon } = segmented;
  const isAmendment = (span: Span): boolean =>
    hasCue(resultMatchers(lexicon).amendments, folded, span) && isOnAnother('', sliceOf(folded, span), lexicon);
  const { outcome } = wonVote(decision, setting) ?? decision;
  const last = outcome === 'adopted' && decision.candidate && sentencesOf(setting, [decision]).at(-1);
  if (!last || isAmendment(last) || siblings.some((each) => each.start > decision.start || !isAmendment(each)))
    return null;
  const paragraphs = [...siblings, decision, ...votesBefore, ...votes].map((each) =>
    hull(spansIn(layout.blocks, each)),
  );
  const isAmended = sentencesOf(setting, paragraphs).some(
    (each) =>
      each.end <= last.start &&
      each.end - each.start < maxResultLength &&
      isAmendment(each) &&
      outcomeIn(segmented, [each])?.outcome === 'adopted',
  );
  return isAmended ? { outcome: 'adopted-amended' } : null;
}

/** A won vote adopts a motion whose outcome the reader does not know, only guesses, or took from a lost amendment. */
export function wonVote(decision: Decision, setting: Setting): Finding {
  const { segmented, ownVotes, votesBefore, lead } = setting;
  const { outcome, candidate, reason } = decision;
  if (!ownVotes.every(isWon) || reason === 'negation' || decision.source === 'rules') return null;
  const passages = passagesOf(decision);
  const isMistaken =
    outcome === 'rejected' && !isListed(decision) && !hasGrounds(outcome, [...passages, ...ownVotes], segmented);
  if (ownVotes.length === 0) {
    // "The amendment fell. The proposal was carried 4-3. Decision: The rate stays."
    const above = votesBefore.at(-1);
    if (!isMistaken || !above || !isWon(above) || !votesBefore.some(isLost)) return null;
    return { outcome: outcomeIn(segmented, passages)?.outcome ?? 'adopted', rival: { ...lead, end: above.start } };
  }
  if ((isMistaken || outcome === 'unknown') && followsAmendment(ownVotes.at(-1), setting))
    return { outcome: 'adopted' };
  // A motion to refuse or to postpone may pass as well.
  const isPlain =
    isMoved(decision, segmented) &&
    !outcomeIn(segmented, passages) &&
    (['rejected', 'withdrawn', 'postponed'] as const).every((each) => !hasGrounds(each, passages, segmented));
  const isCarried =
    outcome === 'unknown'
      ? approves(passages, segmented) ||
        isPlain ||
        (decision.source === 'tagger' && probabilityOf(otherEffects, candidate) < maxOther)
      : isGuessedDelay(decision, setting);
  return isCarried ? { outcome: 'adopted' } : null;
}

/** "The bridge came next.": a doubtful postponement that nobody moved and no word states. */
function isGuessedDelay(decision: Decision, { segmented }: Setting): boolean {
  const { outcome, candidate } = decision;
  if (outcome !== 'postponed' || !candidate || candidate.verdict) return false;
  const paragraph = hull(spansIn(segmented.layout.blocks, decision));
  const isStated = isMoved(paragraph, segmented) || outcomeIn(segmented, passagesOf(decision));
  return !isStated && probabilityOf(new Set([outcome]), candidate) < minUnstated;
}
