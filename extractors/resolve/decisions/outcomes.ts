// Settles the outcome of a decision from the network's probabilities, the rules' verdict and its votes.
import type { Outcome } from '../../../schemas/record.ts';
import type { VoteAnnotation } from '../../annotations/annotation.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import type { Segmented } from '../../segment/model.ts';
import { bestValue, type Candidate } from '../../sources/tagger/decode/candidates.ts';
import { thresholds } from '../../sources/tagger/decode/settings.ts';
import { attributes } from '../../sources/tagger/labels.ts';
import type { Verdict } from '../../sources/tagger/verdicts.ts';
import { wordCount } from '../../text/characters.ts';
import { sentencesIn } from '../../text/sentences.ts';
import { type Span, sliceOf } from '../../text/span.ts';

const carried: ReadonlySet<Outcome> = new Set(['adopted', 'adopted-amended', 'elected']);
const dropped: ReadonlySet<Outcome> = new Set(['rejected', 'withdrawn', 'postponed', 'no-decision']);

/** Words in a sentence that only states an outcome: "Godkendt." */
const maxBareWords = 2;

export function isDropped(outcome: string | undefined): boolean {
  return [...dropped].some((each) => each === outcome);
}

export function outcomeOf(
  candidate: Candidate,
  passages: readonly Span[],
  votes: readonly VoteAnnotation[],
  segmented: Segmented,
): Outcome {
  const ruled = [...dropped].find((each) => each === candidate.verdict?.outcome && each !== 'no-decision');
  const likely = ruled ?? likelyOutcome(candidate, passages, segmented);
  return (dropped.has(likely) && openingApproval(candidate, segmented)) || settled(likely, votes, candidate.verdict);
}

/** "Beslutning: Godkendt. Forslaget fra Ø faldt.": what follows the bare approval concerns another proposal. */
function openingApproval({ verdict }: Candidate, segmented: Segmented): Outcome | undefined {
  const { layout, lexicon } = segmented;
  const [first, second] = verdict?.rule === 'decision-label' ? sentencesIn(layout.text, verdict, lexicon) : [];
  const stated =
    first && second && wordCount(sliceOf(layout.text, first)) <= maxBareWords ? outcomeIn(segmented, [first]) : null;
  return stated && stated.outcome === verdict?.outcome && carried.has(stated.outcome) ? stated.outcome : undefined;
}

/** A motion is not carried if its votes were lost, or if the rules saw no result and no vote was won. */
function settled(outcome: Outcome, votes: readonly VoteAnnotation[], verdict: Verdict | undefined): Outcome {
  if (!carried.has(outcome)) return outcome;
  const isConfirmed = verdict?.outcome === outcome && (verdict.related ?? []).length > 0;
  if (votes.length > 0 && votes.every(({ result }) => result === 'fail') && !isConfirmed) return 'rejected';
  return verdict?.outcome === 'unknown' && !votes.some(({ result }) => result === 'pass') ? 'unknown' : outcome;
}

/** Unknown if no outcome is likely, or if a carried motion may as well have been lost. */
export function likelyOutcome({ values }: Candidate, passages: readonly Span[], segmented: Segmented): Outcome {
  const { values: outcomes } = attributes.outcome;
  const stated = outcomeIn(segmented, passages)?.outcome;
  const odds = outcomes.map(
    (outcome, i) =>
      (values.outcome?.[i] ?? 0) * (outcome === stated && outcome !== 'adopted' ? thresholds.statedOutcome : 1),
  );
  const total = odds.reduce((a, b) => a + b, 0);
  const share = (group: ReadonlySet<Outcome>): number =>
    outcomes.reduce((sum, outcome, i) => sum + (group.has(outcome) ? (odds[i] ?? 0) / total : 0), 0);
  // The ways of dropping a motion split their probability, so `unknown` must outweigh them together.
  const isDecided = share(dropped) > share(new Set(['unknown']));
  const { value = 'unknown', probability } = bestValue(
    outcomes,
    odds.map((own, i) => (isDecided && outcomes[i] === 'unknown' ? 0 : own)),
  );
  const isDoubtful =
    probability / total < thresholds.minOutcome || (carried.has(value) && share(dropped) > thresholds.maxDropped);
  return isDoubtful ? 'unknown' : value;
}
