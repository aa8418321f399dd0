// Relates an amount to the text of its decision. The migration of older records uses this module too.

import { sharedLength } from '#extractors/annotations/spans.ts';
import type { Span } from '#extractors/text/span.ts';
import { isConfirmed } from '#schemas/confirmation.ts';
import type { Amount, Decision } from '#schemas/record.ts';

export const isAt = ({ evidence = [] }: Amount, spans: readonly Span[]): boolean => sharedLength(evidence, spans) > 0;

/** The decision's text and its operative text. */
export const wordingOf = ({ evidence, operative = [] }: Pick<Decision, 'evidence' | 'operative'>): Span[] => [
  ...evidence,
  ...operative.flatMap((part) => part.evidence),
];

/** A decision does not list a sum outside its wording that a person has left out. It may have nothing to do with it. */
export function isLeftOutside(amount: Amount, decision: Pick<Decision, 'evidence' | 'operative'>): boolean {
  const isPrinted = (amount.evidence?.length ?? 0) > 0;
  return amount.kind === 'other' && isConfirmed(amount) && isPrinted && !isAt(amount, wordingOf(decision));
}
