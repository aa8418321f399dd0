// Reads and replaces the values that a correction can set on a fact.
import { type Confirmable, isConfirmed, mainFields, withConfirmed } from '#schemas/confirmation.ts';
import { isDoubtful } from '#schemas/decision.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Amount, Attachment, Attendance, Decision, Item, Vote } from '#schemas/record.ts';

export const valuesOf = {
  heading: ({ title, number, level, caseNumber }: Item): FactValues => ({ title, number, level, caseNumber }),
  decision: ({ text, number, outcome, operative = [], amounts, dissent, elected = [] }: Decision): FactValues => ({
    text,
    number,
    outcome,
    operative: operative.map((part) => ({ text: part.text })),
    amounts: amounts.map(amountValues),
    dissent: dissent.map((entry) => ({ person: entry.person, group: entry.group, text: entry.text })),
    elected: elected.map(({ name, office }) => ({ name, office })),
  }),
  vote: ({ counts, result, mover, seconder, ballots }: Vote): FactValues => ({
    ...counts,
    result,
    mover,
    seconder,
    ballots: ballots.map(({ name, option }) => ({ name, option })),
  }),
  attendee: ({ name, party, status, role }: Attendance): FactValues => ({ name, party, status, role }),
  attachment: ({ name, number, reference }: Attachment): FactValues => ({ name, number, reference }),
};

/** A doubtful kind is omitted, so that a review does not confirm it, and a correction to `other` is a change. */
function amountValues(amount: Amount): NonNullable<FactValues['amounts']>[number] {
  const { value, currency, kind, payee } = amount;
  return { value, currency, ...(kind && !isDoubtful(amount) && { kind }), payee: payee?.name ?? null };
}

type TypedAmounts = NonNullable<FactValues['amounts']>;

/** A kind in a list confirms its sum, so one that is only repeated from the `current` amounts is taken out. */
export function withoutUnconfirmedKinds(typed: TypedAmounts, current: readonly Amount[]): TypedAmounts {
  const byValue = Map.groupBy(current, ({ value }) => value);
  return typed.map((amount) => {
    const { kind, ...rest } = amount;
    const known = byValue.get(amount.value)?.shift();
    return known && known.kind === kind && !isDoubtful(known) && !isConfirmed(known, ['kind']) ? rest : amount;
  });
}

/** Those of the wanted values that differ from the current ones. */
export function changedValues(current: FactValues, wanted: FactValues = {}): FactValues {
  const known = new Map(Object.entries(current));
  // An older correction says nothing about payees, so a payee that is read now is no difference.
  const printed = (value: unknown): string =>
    JSON.stringify(value, (key, part) => (key === 'payee' ? undefined : part));
  const setsPayee = wanted.amounts?.some(({ payee }, i) => {
    const earlier = current.amounts?.[i]?.payee;
    return payee !== undefined && earlier !== undefined && payee !== earlier;
  });
  return Object.fromEntries(
    Object.entries(wanted).filter(
      ([key, value]) => printed(value) !== printed(known.get(key)) || (key === 'amounts' && setsPayee),
    ),
  );
}

export interface CorrectableFact extends Confirmable {
  readonly evidence: Evidence[];
  readonly typed?: string[] | undefined;
}

/**
 * Lists the changed values in `typed`, and these and the `accepted` fields in `confirmed`. The correction becomes the
 * source of the fact unless it is only about details.
 */
export function markCorrected<Fact extends CorrectableFact>(
  fact: Fact,
  role: keyof typeof valuesOf,
  changed: object,
  accepted: readonly string[] = [],
): Fact {
  const fields = [...accepted, ...Object.keys(changed)];
  const sourced = mainFields[role].some((field) => fields.includes(field))
    ? withRule(fact, `correction-${role}`)
    : fact;
  const typed = [...new Set([...(fact.typed ?? []), ...Object.keys(changed)])];
  return { ...withConfirmed(sourced, fields, 'correction'), ...(typed.length > 0 && { typed }) };
}

export function withRule<Fact extends CorrectableFact>(fact: Fact, rule: string): Fact {
  return { ...fact, evidence: fact.evidence.map((entry) => ({ ...entry, rule })) };
}
