// Gives the value of a `confirmed_by` column.
import { type Confirmable, confirmerOf, mainFields } from '#schemas/confirmation.ts';

export function confirmedBy(fact: Confirmable, role: keyof typeof mainFields): 'person' | 'model' | null {
  const confirmer = confirmerOf(fact, mainFields[role]);
  return confirmer === null || confirmer === 'model' ? confirmer : 'person';
}
