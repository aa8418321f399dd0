// Reads the amounts of a decision and of its operative text.
import type { Amount, DecisionPart } from '../../../schemas/record.ts';
import { amountsIn } from '../../facts/decisions/fields/amounts.ts';
import type { Place } from './place.ts';

export function amountsOf({ decision, segmented }: Place, operative: readonly DecisionPart[]): Amount[] {
  return [decision, ...operative]
    .flatMap(({ text }) => amountsIn(text, segmented.lexicon))
    .map((amount) => ({ ...amount, kind: 'other' }));
}
