// Checks an answer that a profile was learned from. That profile repeats the answer, so the tagger checks it instead, and
// the profile lists the tagger's disputes that it did not raise itself when it was learned without that answer.
import { hash } from 'node:crypto';
import type { Compared, MinutesFacts } from '#extractors/assemble/facts.ts';
import { compareReadings, counterpartsIn } from '#extractors/validation/disputes/comparison.ts';
import type { LinearModel, Profile } from '#schemas/learning/profile.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { draftRecord } from './acceptance.ts';

/** Holds no text, and is valid for one answer only. */
function keyOf(requests: readonly string[], { fact, dispute }: Compared): string {
  return hash('sha256', JSON.stringify([requests, fact.role, dispute?.readings])).slice(0, 16);
}

/** The keys of the disputes that `tagged` has with an answered record, and `heldOut` does not. */
export function settledDisputes(answered: MinutesRecord, tagged: MinutesFacts, heldOut: MinutesFacts): string[] {
  const requests = answered.extraction.model?.requests;
  if (!requests) return [];
  const disputesWith = (facts: MinutesFacts): Compared[] =>
    compareReadings(draftRecord(facts), answered, facts.segmented.layout.text).filter(({ dispute }) => dispute);
  const raised = counterpartsIn(disputesWith(heldOut).map(({ fact }) => fact));
  const byKey = Map.groupBy(disputesWith(tagged), (entry) => keyOf(requests, entry));
  return [...byKey].flatMap(([key, same]) => (same.every(({ fact }) => raised(fact).length === 0) ? key : []));
}

/** They are stored as a model of the profile, which earlier releases ignore. */
export function settledModel(keys: readonly string[]): Record<string, LinearModel> {
  const weights = Object.fromEntries(keys.map((key) => [key, [1]]));
  return keys.length > 0 ? { disputes: { outputs: ['settled'], weights } } : {};
}

/** A fact that the answer omits is then left out, and one that it states counts as read by the model alone. */
export function withoutSettled(
  compared: readonly Compared[],
  requests: readonly string[],
  profile?: Profile,
): Compared[] {
  const settled = profile?.learned?.models.disputes?.weights ?? {};
  return compared.flatMap((entry): Compared[] => {
    if (!entry.dispute || !(keyOf(requests, entry) in settled)) return [entry];
    return entry.dispute.readings?.model ? [{ fact: entry.fact, agreement: 'alone' }] : [];
  });
}
