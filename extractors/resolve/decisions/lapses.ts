// The grounds for the outcome of a motion that lapsed: it had no seconder, came to no vote, or elected nobody.

import { passagesOf } from '../../annotations/annotation.ts';
import { sentencesOf } from '../../assemble/details/place.ts';
import { hasCue } from '../../assemble/details/words.ts';
import { maxLinkDistance } from '../../assemble/placement.ts';
import { inactionIn } from '../../parse/decisions/inaction.ts';
import { isOnAnother } from '../../parse/decisions/main-motions.ts';
import { isOperative, outcomeIn } from '../../parse/decisions/outcome.ts';
import { rulingIn } from '../../parse/decisions/rulings.ts';
import { voteMatchers } from '../../parse/votes/matchers.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { type Decision, type Finding, isListed, isMoved, reportedOutcome, type Setting } from './context.ts';
import { isLostElection } from './lost-election.ts';
import { carried } from './outcomes.ts';

const inconclusive: ReadonlySet<string | undefined> = new Set(['noted', 'no-decision', undefined]);

export function isUnseconded(sentence: Span, { folded, lexicon }: Setting['segmented']): boolean {
  return rulingIn(sliceOf(folded, sentence), lexicon)?.meaning === 'unseconded';
}

/** "Ek moved to sell the boat. The motion died for lack of a second.", unless the sentence is about a later motion. */
export function noSeconder(decision: Decision, setting: Setting): Finding {
  const { segmented, votes } = setting;
  const { folded, lexicon } = segmented;
  if (
    !(carried.has(decision.outcome) || decision.outcome === 'unknown' || decision.reason === 'mainVerb') ||
    isListed(decision)
  )
    return null;
  const { motions, moving, seconderAfter, seconderBefore } = voteMatchers(lexicon);
  const end = Math.min(setting.end, decision.end + maxLinkDistance);
  const sentences = sentencesOf(setting, [{ start: decision.start, end }]);
  const lapse = sentences.find((each) => isUnseconded(each, segmented));
  if (!lapse) return null;
  // The vote on another motion may follow, so only an earlier one counts if the motion lapses at once.
  const isAtOnce = sentences.findLast(({ start }) => start < lapse.start) === sentences[0];
  const next = sentences.find(({ start }) => start > lapse.start);
  const isRevived = next !== undefined && hasCue(seconderBefore, folded, next) && !isMoved(next, segmented);
  if (votes.some(({ result, end }) => result === 'pass' && (!isAtOnce || isRevived || end <= lapse.start))) return null;
  const [first = lapse, ...others] = sentences.filter(({ start }) => start <= lapse.start);
  const isSettled = (each: Span): boolean =>
    each !== lapse && (carried.has(reportedOutcome(each, segmented)) || hasCue(seconderAfter, folded, each));
  const isAnother = (each: Span): boolean =>
    isOnAnother(sliceOf(folded, first), sliceOf(folded, each), lexicon) ||
    (each.start >= decision.end &&
      (hasCue(moving, folded, each) || hasCue(motions, folded, each)) &&
      (each !== lapse || isMoved(each, segmented)));
  const own = sentences.filter(({ start }) => start < Math.max(decision.end, lapse.end));
  if (own.some(isSettled) || others.some(isAnother)) return null;
  return { outcome: 'rejected', outcomeWords: lapse };
}

/** "No minutes to approve.", "Ek moved to sell. It never came to a vote.", unless another clause decides. */
export function noAction(decision: Decision, setting: Setting): Finding {
  const { segmented, votes } = setting;
  const { folded, lexicon } = segmented;
  const isOpen = carried.has(decision.outcome) || decision.outcome === 'rejected' || decision.outcome === 'unknown';
  if (!isOpen || isListed(decision) || votes.some(({ result }) => result)) return null;
  const isMotion = isMoved(decision, segmented) || hasCue(voteMatchers(lexicon).motions, folded, decision);
  const after = { start: decision.end, end: Math.min(setting.end, decision.end + maxLinkDistance) };
  const sentences = sentencesOf(setting, [...passagesOf(decision), ...(isMotion ? [after] : [])]);
  const denials = sentences.map((sentence) => {
    const found = inactionIn(sliceOf(folded, sentence), lexicon);
    return found && { start: sentence.start + found.start, end: sentence.start + found.end };
  });
  const settles = (span: Span): boolean =>
    !inconclusive.has(reportedOutcome(span, segmented)) || rulingIn(sliceOf(folded, span), lexicon) !== null;
  const decides = ({ start, end }: Span, i: number): boolean => {
    const denial = denials[i];
    if (denial) return settles({ start, end: denial.start }) || settles({ start: denial.end, end });
    const orders = !isMotion && outcomeIn(segmented, [{ start, end }])?.outcome !== 'noted';
    return settles({ start, end }) || (orders && isOperative(segmented, [{ start, end }]));
  };
  const outcomeWords = denials.find(Boolean);
  return !outcomeWords || sentences.some(decides) ? null : { outcome: 'no-decision', outcomeWords };
}

/** "Bo Holm was not elected." */
export function lostElection(decision: Decision, setting: Setting): Finding {
  const isOpen = ['elected', 'adopted', 'no-decision', 'unknown'].includes(decision.outcome ?? 'unknown');
  return isOpen && isLostElection(passagesOf(decision), setting) ? { outcome: 'rejected' } : null;
}
