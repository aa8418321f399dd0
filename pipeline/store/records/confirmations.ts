// Migrates a record to schema 1.8.0, which stores who confirmed a field. Earlier ones only show traces of that.

import { confirmedByReview, mapFacts } from '#extractors/assemble/confirmations.ts';
import { isLeftOutside } from '#extractors/assemble/details/amounts/places.ts';
import { type Confirmable, mainFields, withConfirmed } from '#schemas/confirmation.ts';
import { isDoubtful, modelAmountRule } from '#schemas/decision.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Amount, Decision, Item, Meeting, MinutesRecord } from '#schemas/record.ts';

interface Traced extends Confirmable {
  readonly evidence?: readonly Evidence[] | undefined;
  readonly typed?: readonly string[] | undefined;
}

const wasCorrected = ({ evidence = [] }: Traced): boolean => evidence.some(({ rule }) => rule.startsWith('correction'));

/** If only these were typed, the correction was not about the fact itself. */
const details = ['amounts', 'mover', 'seconder'];

export function withStoredConfirmations(old: MinutesRecord): MinutesRecord {
  const record = mapFacts(old, (fact, role) => {
    const { typed }: Traced = fact;
    const isWhole = wasCorrected(fact) && !typed?.every((field) => details.includes(field));
    return withConfirmed(fact, [...(isWhole ? mainFields[role] : []), ...(typed ?? [])], 'correction');
  });
  const migrated = {
    ...record,
    meeting: migratedMeeting(record),
    attendanceChanges: secondary(record.attendanceChanges, ['change']),
    items: record.items.map(migratedItem),
  };
  return old.review?.status === 'reviewed' ? confirmedByReview(migrated) : migrated;
}

function secondary<Fact extends Traced>(facts: readonly Fact[], fields: readonly string[]): Fact[] {
  return facts.map((fact) => (wasCorrected(fact) ? withConfirmed(fact, fields, 'correction') : fact));
}

function migratedMeeting({ meeting, review }: MinutesRecord): Meeting {
  const corrected = Object.entries(meeting.evidence).flatMap(([field, evidence]) =>
    wasCorrected({ evidence }) ? field : [],
  );
  // A deleted date has left no trace, and must not be inferred again.
  const deleted = meeting.date === null && review?.status === 'corrected' ? ['date'] : [];
  return withConfirmed(meeting, [...corrected, ...(meeting.typed ?? []), ...deleted], 'correction');
}

function migratedItem(item: Item): Item {
  const all = item.decisions.map((each) => ({
    ...each,
    amounts: each.amounts.map((sum) => migratedAmount(sum, each)),
  }));
  const leftOut = (decision: Decision): Amount[] =>
    decision.typed?.includes('amounts') ? decision.amounts.filter((amount) => isLeftOutside(amount, decision)) : [];
  const amounts = all.flatMap(leftOut);
  return {
    ...item,
    decisions: all.map((each) => ({ ...each, amounts: each.amounts.filter((amount) => !amounts.includes(amount)) })),
    ...(amounts.length > 0 && { amounts }),
    history: secondary(item.history, ['text']),
    referrals: secondary(item.referrals, ['text', 'body']),
    actions: secondary(item.actions, ['text']),
  };
}

/** Only a person gave an amount confidence 1. Before schema 1.6.0, amounts had no confidence. */
function migratedAmount(amount: Amount, { typed }: Decision): Amount {
  if (amount.confidence === undefined ? typed?.includes('amounts') : amount.confidence === 1)
    return withConfirmed(amount, ['kind'], 'correction');
  const isGiven = !isDoubtful(amount) && amount.evidence?.some(({ rule }) => rule === modelAmountRule);
  return isGiven ? withConfirmed(amount, ['kind'], 'model') : amount;
}
