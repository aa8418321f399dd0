// What the constraints on decisions know of the document.
import type { DecisionAnnotation, VoteAnnotation } from '../../annotations/annotation.ts';
import { indexAfter, spansIn } from '../../annotations/spans.ts';
import { maxLinkDistance } from '../../assemble/placement.ts';
import { isOnAnother } from '../../parse/decisions/main-motions.ts';
import type { Outlined } from '../../sources/tagger/decode/choice.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import type { Reading } from '../constraints.ts';

export interface DecisionContext extends Outlined {
  readonly votes: readonly VoteAnnotation[];
}

export type Decision = Reading<DecisionAnnotation>;

/** The item in which a span starts, with its heading. */
export function itemAround({ start }: Span, { headings }: Outlined): Span {
  const next = indexAfter(headings, start);
  const at = (headings[next]?.from ?? Infinity) <= start ? next : next - 1;
  return { start: headings[at]?.from ?? 0, end: headings[at + 1]?.from ?? Number.MAX_SAFE_INTEGER };
}

/** The votes in a decision, and those that follow it in its item before the next decision. */
export function votesOn(decision: Span, next: Span | undefined, context: DecisionContext): VoteAnnotation[] {
  const end = Math.min(decision.end + maxLinkDistance, next?.start ?? Infinity, itemAround(decision, context).end);
  return spansIn(context.votes, { start: decision.start, end }).filter(
    (vote) => !isAboutAnother(vote, decision, context),
  );
}

/** Whether a result is that of an amendment or a procedural motion, and the decision is on neither. */
export function isAboutAnother(result: Span, decision: Span, { rules: { segmented } }: Outlined): boolean {
  const { folded, lexicon } = segmented;
  return isOnAnother(sliceOf(folded, decision), sliceOf(folded, result), lexicon);
}

/** Whether the rules have found it under a label or in a formal resolution. */
export function isFormal({ candidate }: Decision): boolean {
  return candidate?.verdict?.rule === 'decision-label' || candidate?.verdict?.rule === 'decision-resolution';
}

/** Where the rules have missed a heading, their outcome may be that of another item, and then says nothing here. */
export function withinItems(context: DecisionContext): DecisionContext {
  const candidates = context.candidates.map((each) => {
    const ruled = each.verdict?.annotation;
    const words = ruled?.role === 'decision' && ruled.outcomeWords;
    const isElsewhere = words && itemAround(words, context).start !== itemAround(each, context).start;
    return isElsewhere ? { ...each, verdict: undefined, agreement: 0 } : each;
  });
  return { ...context, candidates };
}
