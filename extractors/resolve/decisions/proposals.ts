// Reads the outcome that the network proposes for a candidate, from its probabilities and the words of the text.

import { passagesOf } from '#extractors/annotations/annotation.ts';
import { carried, dropped } from '#extractors/annotations/proposal.ts';
import { hull } from '#extractors/annotations/spans.ts';
import { detailWords } from '#extractors/assemble/details/words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { hasGrounds } from '#extractors/parse/decisions/grounds.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { bestValue, type Candidate } from '#extractors/tagger/decode/candidates.ts';
import { sourced } from '#extractors/tagger/decode/choice.ts';
import { attributes } from '#extractors/tagger/labels.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { type Decision, isMoved, reportedOutcome } from './context.ts';
import type { Setting } from './setting.ts';

/** The probability from which the network may give an outcome that no known word states. */
export const minUnstated = 0.8;
/** Multiplies the odds of the outcome that the word lists find in the text, and again if the rules conclude it. */
const statedOdds = 6;
/** A less likely outcome is unknown. */
const minProbability = 0.4;
/** So is an adoption or election, if the motion was dropped with a higher probability than this. */
const maxDropped = 0.3;
/** So is one that no word supports, if its odds against the next are lower than this. */
const minLead = 1.25;
/** Characters after a verb in which the clause that it governs starts. */
const clauseReach = 20;
/** Characters from the label of a mover to the motion in the next row. */
const formReach = 80;
/** A won vote adopts its motion, unless these outcomes together have this probability. */
const otherEffects: ReadonlySet<string | undefined> = new Set([...dropped, 'referred', 'returned', 'recommended']);
const maxOther = 0.45;

/** The network's probability that a candidate has one of these outcomes. */
export function probabilityOf(outcomes: ReadonlySet<string | undefined>, candidate: Candidate | undefined): number {
  return (candidate?.values.outcome ?? []).reduce(
    (sum, each, i) => sum + (outcomes.has(attributes.outcome.values[i]) ? each : 0),
    0,
  );
}

export function decisionAt(candidate: Candidate, segmented: Segmented): Decision {
  return {
    ...sourced(candidate),
    candidate,
    role: 'decision',
    proposed: likelyOutcome(candidate, [candidate], segmented),
  };
}

/** The likeliest of the outcomes that are allowed, or `unknown` if none is likely. */
export function likelyOutcome(
  candidate: Candidate,
  passages: readonly Span[],
  segmented: Segmented,
  isAllowed: (outcome: Outcome) => boolean = () => true,
): Outcome {
  const { values, verdict } = candidate;
  const outcomes = attributes.outcome.values;
  const stated = outcomeIn(segmented, passages)?.outcome;
  // "Agreed to defer" has a word of adoption, and "to receive a fee" one of noting, so those say little.
  const isWeak = stated === 'adopted' || (stated === 'noted' && !reportedOutcome(hull(passages), segmented));
  const best = Math.max(...(values.outcome ?? []));
  const close = outcomes.filter((_, i) => (values.outcome?.[i] ?? 0) * minLead > best);
  // An adoption that the rules only assume cannot outweigh the network's doubt.
  const isDoubted = probabilityOf(dropped, candidate) > maxDropped || (close.length > 1 && !stated);
  const isAssumed = verdict?.outcome === 'adopted' && isDoubted && !approves(passages, segmented);
  // Under "Recommendation to the council", the label states the outcome, and the words are those of an adoption.
  const isLabelled = verdict?.outcome === 'recommended' && verdict.rule === 'decision-label';
  const support = (outcome: Outcome): number =>
    Number((outcome === stated && !isWeak) || (isLabelled && outcome === 'recommended')) +
    Number(outcome === verdict?.outcome && !isAssumed);
  const odds = outcomes.map((each, i) =>
    isAllowed(each) ? (values.outcome?.[i] ?? 0) * statedOdds ** support(each) : 0,
  );
  const { value = 'unknown', probability } = bestValue(outcomes, odds);
  const total = odds.reduce((a, b) => a + b, 0);
  const against = odds.reduce((sum, each, i) => sum + (carried.has(value) && dropped.has(outcomes[i]) ? each : 0), 0);
  if (probability <= minProbability * total || against > maxDropped * total) return 'unknown';
  if (close.filter(isAllowed).length < 2 || support(value) > 0) return value;
  return close.every((each) => carried.has(each)) ? 'adopted' : 'unknown';
}

/** Only the network takes its motion to be dropped. No word of it, and no rule, says so. */
export function isGuessed(decision: Decision, segmented: Segmented): boolean {
  const { candidate, proposed } = decision;
  if (!candidate || !dropped.has(proposed) || candidate.verdict?.outcome === proposed) return false;
  return !hasGrounds(proposed, passagesOf(decision), segmented);
}

/** "It was approved", unlike "It was decided to …", which leaves open what. */
export function approves(passages: readonly Span[], segmented: Segmented): boolean {
  const stated = outcomeIn(segmented, passages);
  if (!stated || !carried.has(stated.outcome)) return false;
  const { start, end } = stated.span;
  const words = segmented.folded.slice(start, Math.min(end + clauseReach, hull(passages).end));
  return !hasPhrase(detailWords(segmented.lexicon).deciding, words);
}

/** Whether nothing suggests a motion to refuse or to postpone, which may be carried as well. */
export function isPlainMotion(decision: Decision, { segmented, motion }: Setting): boolean {
  const passages = passagesOf(decision);
  if (decision.proposal?.isPlain || approves(passages, segmented)) return true;
  if (decision.source === 'tagger' && probabilityOf(otherEffects, decision.candidate) < maxOther) return true;
  // "Lease of the boat shed⏎For: 3. Against: 1."
  const isTitle = /[\p{L}\p{N}]\n$/u.test(segmented.layout.text.slice(decision.end - 1, decision.end + 1));
  return (
    (isTitle || motion.form === 'moved' || isMoved(decision, segmented) || namesMover(decision, segmented)) &&
    !outcomeIn(segmented, passages) &&
    (['rejected', 'withdrawn', 'postponed'] as const).every((each) => !hasGrounds(each, passages, segmented))
  );
}

/** "Motion by Ek to …", or "MOTION: Ek" in the row above, as in a form. */
function namesMover({ start, end }: Span, { layout, folded, lexicon }: Segmented): boolean {
  const ownRow = layout.text.lastIndexOf('\n', start);
  const from = Math.max(layout.text.lastIndexOf('\n', ownRow - 1) + 1, start - formReach);
  return hasPhrase(voteMatchers(lexicon).moverAfter, folded.slice(from, end));
}
