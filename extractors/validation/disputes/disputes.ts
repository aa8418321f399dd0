// Relates the comparison of the two readers to the facts as they are after corrections.

import { sharedLength } from '#extractors/annotations/spans.ts';
import type { Agreement } from '#extractors/assemble/agreement.ts';
import type { Compared, MinutesFacts } from '#extractors/assemble/facts.ts';
import type { Dispute } from '#schemas/dispute.ts';
import { counterpartsIn, isFromModel, isOtherPerson, statedFacts } from './comparison.ts';

/** `agreements` is for the facts of the model, by id. */
export function disputesOf(facts: MinutesFacts): { disputes: Dispute[]; agreements: Map<string, Agreement> } {
  const disputes: Dispute[] = [];
  const agreements = new Map<string, Agreement>();
  if (!facts.compared) return { disputes, agreements };
  const inRecord = counterpartsIn(statedFacts(facts));
  for (const entry of facts.compared) {
    const { fact, agreement, dispute } = entry;
    const found = inRecord(fact);
    const current = found.find(({ id }) => id === fact.id) ?? found[0];
    if (current && isFromModel(current)) agreements.set(current.id, agreement);
    if (!dispute) continue;
    const [id, decided] = [`q${disputes.length + 1}`, isDecided(entry, facts)];
    disputes.push({
      id,
      role: fact.role,
      fact: current?.id ?? null,
      ...dispute,
      decided,
      evidence: [...fact.evidence],
    });
  }
  return { disputes, agreements };
}

/** A correction of other fields, such as the spelling of a name, decides nothing. */
function isDecided({ fact, dispute }: Compared, { corrections, supplied = {} }: MinutesFacts): boolean {
  if (corrections?.status === 'reviewed' || fact.role in supplied) return true;
  const changes = (corrections?.changes ?? []).filter(
    ({ role, passages, before }) =>
      role === fact.role &&
      (fact.id === role || sharedLength(passages, fact.evidence) > 0) &&
      !isOtherPerson(role, fact.values, before),
  );
  const isSet = (field: string): boolean => changes.some(({ op, values = {} }) => op !== 'set' || field in values);
  return changes.length > 0 && (dispute?.fields ?? []).every(isSet);
}
