// Builds the correction that counts amounts of a decision or leaves them out. The review app uses this module too.
import type { Amount, AmountKind, Decision } from '../record.ts';
import type { FactValues } from './fact-values.ts';

/** Before schema 1.6.0, amounts had no confidence. */
export function isConfirmedByPerson({ confidence }: Amount, { typed }: Decision): boolean {
  return confidence === undefined ? Boolean(typed?.includes('amounts')) : confidence === 1;
}

/**
 * A chosen amount that the decision lacks is added. The others keep a kind that a person gave them, and otherwise stay
 * as they are read. To count a sum is also to say that a decision with an unknown outcome was adopted.
 */
export function valuesWithKind(decision: Decision, chosen: readonly Amount[], kind: AmountKind): FactValues {
  const amounts = Array.from(new Set([...decision.amounts, ...chosen]), (each) => ({
    value: each.value,
    currency: each.currency,
    kind: chosen.includes(each) ? kind : isConfirmedByPerson(each, decision) ? each.kind : undefined,
  }));
  return { amounts, ...(kind === 'expenditure' && decision.outcome === 'unknown' && { outcome: 'adopted' }) };
}
