// Lets the entries of a consent list follow a correction of the motion from which they have their outcome.

import type { Annotation, DecisionAnnotation, FactAnnotation } from '#extractors/annotations/annotation.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import { sharedLength } from '#extractors/annotations/spans.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Decision } from '#schemas/record.ts';

export function withCorrectedEntries(before: Draft, after: Draft): Annotated {
  const standing = new Set<Annotation>(after.origins.values());
  const annotations = after.input.annotations.flatMap((entry): Annotation[] => {
    if (entry.role !== 'decision' || !entry.motion || hasOwnOutcome(entry) || !standing.has(entry)) return [entry];
    const [old, now] = [decisionAt(entry.motion, before), decisionAt(entry.motion, after)];
    if (!now) return old && !entry.amends ? [] : [entry];
    return [following(entry, now, now.outcome === old?.outcome)];
  });
  return { ...after.input, annotations };
}

/** A person has confirmed or reviewed it. */
function hasOwnOutcome({ confirms, isReviewed, amends }: FactAnnotation): boolean {
  return Boolean(isReviewed || confirms?.includes('outcome') || (amends && hasOwnOutcome(amends)));
}

function following(entry: DecisionAnnotation, motion: Decision, isSame: boolean): DecisionAnnotation {
  if (entry.amends?.role === 'decision') return { ...entry, amends: following(entry.amends, motion, isSame) };
  const own = isSame || !entry.proposal ? entry : decided(entry, { ...entry.proposal, onList: motion.outcome });
  // The spending that a reviewer has typed for the motion must not count again for its entries.
  const spends = motion.typed?.includes('amounts') && motion.amounts.some(({ kind }) => kind === 'expenditure');
  return spends ? { ...own, amounts: [] } : own;
}

function decisionAt(span: Span, { items }: Draft): Decision | undefined {
  return items.flatMap(({ decisions }) => decisions).find(({ evidence }) => sharedLength(evidence, [span]) > 0);
}
