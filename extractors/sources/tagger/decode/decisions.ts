// Joins passages into decisions, and settles their outcomes.
import type { Outcome } from '../../../../schemas/record.ts';
import type { DecisionAnnotation, HeadingAnnotation, VoteAnnotation } from '../../../annotations/annotation.ts';
import { hull, indexAfter, sharedLength, spansIn } from '../../../annotations/spans.ts';
import { maxLinkDistance } from '../../../assemble/placement.ts';
import { outcomeIn } from '../../../facts/decisions/fields/outcome.ts';
import type { Segmented } from '../../../segment/model.ts';
import type { Span } from '../../../text/span.ts';
import { attributes } from '../labels.ts';
import type { Verdict } from '../verdicts.ts';
import { bestValue, type Candidate } from './candidates.ts';
import { accepted, snapped, sourced, type Tagging } from './choice.ts';
import { thresholds } from './settings.ts';

const carried: ReadonlySet<Outcome> = new Set(['adopted', 'adopted-amended', 'elected']);
const dropped: ReadonlySet<Outcome> = new Set(['rejected', 'withdrawn', 'postponed', 'no-decision']);

export function decisionsOf(
  tagging: Tagging,
  headings: readonly HeadingAnnotation[],
  votes: readonly VoteAnnotation[],
): DecisionAnnotation[] {
  const { segmented } = tagging.rules;
  const itemOf = ({ start }: Span): number => indexAfter(headings, start);
  const found: { candidate: Candidate; passages: Span[] }[] = [];
  for (const candidate of accepted(tagging, 'decision')) {
    const span = withinItem(snapped(candidate) ?? candidate, headings, segmented.layout.text);
    const last = found.at(-1);
    const before = hull(last?.passages ?? []);
    if (span.start < before.end) continue;
    if (!last || itemOf(before) !== itemOf(span)) found.push({ candidate, passages: [span] });
    else if (isResultOf(last.candidate, candidate)) {
      if (candidate.agreement > 0) last.passages.push(span);
    } else if ((candidate.values.passage?.[1] ?? 0) > thresholds.furtherPassage) last.passages.push(span);
    else found.push({ candidate, passages: [span] });
  }
  return found.map(({ candidate, passages }, i) => {
    const span = hull(passages);
    const end = Math.min(
      span.end + maxLinkDistance,
      found[i + 1]?.candidate.start ?? Infinity,
      headings[indexAfter(headings, span.end)]?.from ?? Infinity,
    );
    const own = spansIn(votes, { start: span.start, end });
    return {
      ...sourced(candidate, span),
      role: 'decision',
      outcome: settled(outcomeOf(candidate, passages, segmented), own, candidate.verdict),
      ...(passages.length > 1 && { passages }),
    };
  });
}

/** A motion is not carried if its votes were lost, or if the rules saw no result and no vote was won. */
function settled(outcome: Outcome, votes: readonly VoteAnnotation[], verdict: Verdict | undefined): Outcome {
  if (!carried.has(outcome)) return outcome;
  const isConfirmed = verdict?.outcome === outcome && (verdict.related ?? []).length > 0;
  if (votes.length > 0 && votes.every(({ result }) => result === 'fail') && !isConfirmed) return 'rejected';
  return verdict?.outcome === 'unknown' && !votes.some(({ result }) => result === 'pass') ? 'unknown' : outcome;
}

/** "Ek moved that the plan be approved. The motion was lost." is one decision, as the rules have it. */
function isResultOf({ verdict }: Candidate, next: Candidate): boolean {
  if (!verdict || verdict !== next.verdict) return false;
  return [...dropped].some((outcome) => outcome === verdict.outcome) || sharedLength(verdict.related ?? [], [next]) > 0;
}

/** A decision ends before the next heading, whose text may be closed to the public. Its own heading may lie in it. */
function withinItem({ start, end }: Span, headings: readonly HeadingAnnotation[], text: string): Span {
  const at = indexAfter(headings, start);
  const next = headings.slice(at, at + 2).find(({ from }) => from > start);
  return next && next.from < end
    ? { start, end: start + text.slice(start, next.from).trimEnd().length }
    : { start, end };
}

/** Unknown if no outcome is likely, or if a carried motion may as well have been lost. */
function outcomeOf({ values }: Candidate, passages: readonly Span[], segmented: Segmented): Outcome {
  const { values: outcomes } = attributes.outcome;
  const stated = outcomeIn(segmented, passages)?.outcome;
  const odds = outcomes.map(
    (outcome, i) => (values.outcome?.[i] ?? 0) * (outcome === stated ? thresholds.statedOutcome : 1),
  );
  const total = odds.reduce((a, b) => a + b, 0);
  const share = (group: ReadonlySet<Outcome>): number =>
    outcomes.reduce((sum, outcome, i) => sum + (group.has(outcome) ? (odds[i] ?? 0) / total : 0), 0);
  const { value = 'unknown', probability } = bestValue(outcomes, odds);
  const isDoubtful =
    probability / total < thresholds.minOutcome || (carried.has(value) && share(dropped) > thresholds.maxDropped);
  return isDoubtful ? 'unknown' : value;
}
