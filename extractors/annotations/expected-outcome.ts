// Asks the table what a decision would come to, before it is linked with the motions of its item.
import type { Outcome } from '#schemas/record.ts';
import type { DecisionAnnotation } from './annotation.ts';
import { outcomeOf } from './outcome-table.ts';

/** The rules give no outcome. This stands in for one in drafts, and where their reading weighs another's. */
export function expectedOutcome({ outcome, proposal }: DecisionAnnotation): Outcome {
  return outcome ?? (proposal ? outcomeOf(proposal).outcome : 'unknown');
}
