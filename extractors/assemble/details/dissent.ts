// Reads who dissented from a decision.
import type { Dissent } from '../../../schemas/record.ts';
import type { Place } from './place.ts';

export function dissentOf({ decision }: Place): Dissent[] {
  return decision.dissent;
}
