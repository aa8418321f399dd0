// Reads who was elected to what.
import type { DecisionPart, ElectedPerson } from '../../../schemas/record.ts';
import type { Place } from './place.ts';

export function electedOf(_place: Place, _operative: readonly DecisionPart[]): ElectedPerson[] {
  return [];
}
