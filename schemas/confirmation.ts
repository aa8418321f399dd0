// Who has confirmed the fields of a fact. The review app uses this module too.
import * as z from 'zod';

const confirmer = z.enum(['correction', 'review', 'model']);
/** A person who gave or accepted this very value, a person who reviewed the whole meeting, or a language model. */
export type Confirmer = z.infer<typeof confirmer>;

export const confirmed = z
  .record(z.string(), confirmer)
  .optional()
  .describe('by field: a person confirmed it in a correction or a review, or a model gave it; omitted if nobody has');

export interface Confirmable {
  readonly confirmed?: Readonly<Record<string, Confirmer>> | undefined;
}

/** The fields that the confidence of a fact is about. The others are details, such as the mover of a vote. */
export const mainFields = {
  heading: ['title', 'number', 'level'],
  decision: ['text', 'outcome'],
  vote: ['yes', 'no', 'abstain', 'absent', 'result', 'ballots'],
  attendee: ['name', 'status', 'role'],
  attachment: ['name'],
  amount: ['kind'],
} as const satisfies Record<string, readonly string[]>;

/** Who has confirmed one of these fields, or any field if none is named. Null if nobody has. */
export function confirmerOf({ confirmed = {} }: Confirmable, fields?: readonly string[]): Confirmer | null {
  const found = fields?.map((field) => confirmed[field]) ?? Object.values(confirmed);
  return confirmer.options.find((each) => found.includes(each)) ?? null;
}

/** Whether `confirmerOf` is a person. */
export function isConfirmed(fact: Confirmable, fields?: readonly string[]): boolean {
  return (confirmerOf(fact, fields) ?? 'model') !== 'model';
}

/** A review does not take the place of a correction. */
export function withConfirmed<Fact extends Confirmable>(fact: Fact, fields: readonly string[], by: Confirmer): Fact {
  const added = fields.filter((field) => confirmerOf(fact, [field]) !== 'correction').map((field) => [field, by]);
  return added.length === 0 ? fact : { ...fact, confirmed: { ...fact.confirmed, ...Object.fromEntries(added) } };
}
