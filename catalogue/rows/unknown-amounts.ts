// Finds the amounts that a total leaves out although they may be adopted expenditure.
import { isConfirmed } from '#schemas/confirmation.ts';
import { isDoubtful } from '#schemas/decision.ts';
import type { Amount, Decision } from '#schemas/record.ts';
import { adopted } from '../outcomes.ts';

export function isUnknownAmount(amount: Amount, { outcome }: Decision): boolean {
  const { kind, confidence } = amount;
  if (outcome !== 'unknown' && !adopted.includes(outcome)) return false;
  if (kind === 'expenditure') return outcome === 'unknown' && !amount.spent;
  // Before schema 1.6.0, `other` also stood for a sum that nothing explained.
  const isUnexplained = kind === 'other' && confidence === undefined && !isConfirmed(amount);
  return kind === undefined || isUnexplained || isDoubtful(amount);
}
