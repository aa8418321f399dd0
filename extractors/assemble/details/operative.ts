// Finds the words that a decision adopts or rejects.
import type { DecisionPart } from '../../../schemas/record.ts';
import type { Place } from './place.ts';

export function operativeOf(_place: Place): DecisionPart[] {
  return [];
}
