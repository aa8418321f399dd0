// Reads the likeliest outcome of a candidate from the network's probabilities and the words of its text.
import type { Outcome } from '../../../schemas/record.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import type { Segmented } from '../../segment/model.ts';
import { bestValue, type Candidate } from '../../sources/tagger/decode/candidates.ts';
import { sourced } from '../../sources/tagger/decode/choice.ts';
import { attributes } from '../../sources/tagger/labels.ts';
import type { Span } from '../../text/span.ts';
import type { Decision } from './context.ts';

export const carried: ReadonlySet<string | undefined> = new Set(['adopted', 'adopted-amended', 'elected']);
export const dropped: ReadonlySet<string | undefined> = new Set(['rejected', 'withdrawn', 'postponed', 'no-decision']);

/** Multiplies the odds of the outcome that the word lists find in the text, and again if the rules conclude it. */
const statedOdds = 6;
/** A less likely outcome is unknown. */
const minProbability = 0.4;
/** So is an adoption or election, if the motion was dropped with a higher probability than this. */
const maxDropped = 0.3;

export function decisionAt(candidate: Candidate, segmented: Segmented): Decision {
  return {
    ...sourced(candidate),
    candidate,
    role: 'decision',
    outcome: likelyOutcome(candidate, [candidate], segmented),
  };
}

/** The likeliest of the outcomes that are allowed, or `unknown` if none is likely. */
export function likelyOutcome(
  { values, verdict }: Candidate,
  passages: readonly Span[],
  segmented: Segmented,
  isAllowed: (outcome: Outcome) => boolean = () => true,
): Outcome {
  const outcomes = attributes.outcome.values;
  const stated = outcomeIn(segmented, passages)?.outcome;
  // "Agreed to defer" has a word of adoption, so that says little.
  const support = (outcome: Outcome): number =>
    Number(outcome === stated && outcome !== 'adopted') + Number(outcome === verdict?.outcome);
  const odds = outcomes.map((each, i) =>
    isAllowed(each) ? (values.outcome?.[i] ?? 0) * statedOdds ** support(each) : 0,
  );
  const { value = 'unknown', probability } = bestValue(outcomes, odds);
  const total = odds.reduce((a, b) => a + b, 0);
  const against = odds.reduce((sum, each, i) => sum + (carried.has(value) && dropped.has(outcomes[i]) ? each : 0), 0);
  return probability > minProbability * total && against <= maxDropped * total ? value : 'unknown';
}
