// Joins passages into decisions, and settles their outcomes.
import type { Outcome } from '../../../../schemas/record.ts';
import type { DecisionAnnotation, HeadingAnnotation } from '../../../annotations/annotation.ts';
import { indexAfter } from '../../../annotations/spans.ts';
import { outcomeIn } from '../../../facts/decisions/fields/outcome.ts';
import type { Segmented } from '../../../segment/model.ts';
import type { Span } from '../../../text/span.ts';
import { attributes } from '../labels.ts';
import { bestValue, type Candidate } from './candidates.ts';
import { accepted, snapped, sourced, type Tagging } from './choice.ts';
import { tune } from './settings.ts';

const carried: ReadonlySet<Outcome> = new Set(['adopted', 'adopted-amended', 'elected']);
const dropped: ReadonlySet<Outcome> = new Set(['rejected', 'withdrawn', 'postponed', 'no-decision']);

export function decisionsOf(tagging: Tagging, headings: readonly HeadingAnnotation[]): DecisionAnnotation[] {
  const { segmented } = tagging.rules;
  const itemOf = ({ start }: Span): number => indexAfter(headings, start);
  const decisions: DecisionAnnotation[] = [];
  for (const candidate of accepted(tagging, 'decision')) {
    const span = withinItem(snapped(candidate) ?? candidate, headings, segmented.layout.text);
    const last = decisions.at(-1);
    if (last && span.start < last.end) continue;
    if (last && itemOf(last) === itemOf(span) && (candidate.values.passage?.[1] ?? 0) > tune.further)
      decisions.splice(-1, 1, { ...last, end: span.end, passages: [...(last.passages ?? [last]), span] });
    else
      decisions.push({ ...sourced(candidate, span), role: 'decision', outcome: outcomeOf(candidate, span, segmented) });
  }
  return decisions;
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
function outcomeOf({ values }: Candidate, span: Span, segmented: Segmented): Outcome {
  const { values: outcomes } = attributes.outcome;
  const stated = outcomeIn(segmented, [span])?.outcome;
  const odds = outcomes.map(
    (outcome, i) =>
      (values.outcome?.[i] ?? 0) *
      (outcome === stated ? tune.stated : 1) *
      (outcome === 'adopted' ? tune.adopted : outcome === 'unknown' ? tune.unknown : 1),
  );
  const total = odds.reduce((a, b) => a + b, 0);
  const share = (group: ReadonlySet<Outcome>): number =>
    outcomes.reduce((sum, outcome, i) => sum + (group.has(outcome) ? (odds[i] ?? 0) / total : 0), 0);
  const { value = 'unknown', probability } = bestValue(outcomes, odds);
  const isDoubtful = probability / total < tune.unsure || (carried.has(value) && share(dropped) > tune.doubt);
  return isDoubtful ? 'unknown' : value;
}
