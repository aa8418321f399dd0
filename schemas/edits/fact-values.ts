// The values that a correction can set on each kind of fact.
import * as z from 'zod';
import {
  amountKind,
  attendanceChange,
  attendanceRole,
  attendanceStatus,
  ballotOption,
  decisionKind,
  outcome,
  vote,
} from '../record.ts';
import { topic } from '../topic.ts';

export const text = z.string().trim().min(1);
const count = z.int().nonnegative().nullable();
const date = z.iso.date('Write the date as YYYY-MM-DD');
const clockTime = z.iso.time({ precision: -1, error: 'Write the time as HH:MM' });

/** Each replaces the whole list of a decision. The evidence of an entry is looked up in the item. */
const decisionDetails = {
  operative: z.array(z.strictObject({ text })),
  amounts: z.array(
    z.strictObject({
      value: z.number(),
      currency: z
        .string()
        .regex(/^[A-Z]{3}$/, 'Write the currency as an ISO 4217 code, such as EUR')
        .nullable(),
      kind: amountKind.optional().describe('default: as extracted, or unknown'),
      payee: text.nullable().optional().describe('null for none; default: as extracted'),
    }),
  ),
  dissent: z.array(
    z
      .strictObject({ person: text.nullable(), group: text.nullable(), text: text.optional() })
      .refine((entry) => entry.person ?? entry.group ?? entry.text, 'Give a person, a group or a text'),
  ),
  elected: z.array(z.strictObject({ name: text, office: text.nullable() })),
};

/** What can be set on each kind of fact. The names are those of the record; a meeting field has one `value`. */
export const valuesByRole = {
  heading: z.strictObject({
    title: text,
    number: text.nullable(),
    level: z.int().min(1).max(9),
    caseNumber: text.nullable(),
  }),
  decision: z.strictObject({
    text,
    number: text.nullable(),
    kind: decisionKind,
    topic: topic.nullable().describe('of business; null for none'),
    outcome,
    ...decisionDetails,
  }),
  vote: z.strictObject({
    yes: count,
    no: count,
    abstain: count,
    absent: count,
    result: vote.shape.result,
    mover: text.nullable(),
    seconder: text.nullable(),
    ballots: z.array(z.strictObject({ name: text, option: ballotOption })),
  }),
  attendee: z.strictObject({ name: text, party: text.nullable(), status: attendanceStatus, role: attendanceRole }),
  attachment: z.strictObject({ name: text, number: text.nullable(), reference: text.nullable() }),
  organization: z.strictObject({ value: text }),
  body: z.strictObject({ value: text }),
  number: z.strictObject({ value: text }),
  date: z.strictObject({ value: date }),
  startTime: z.strictObject({ value: clockTime }),
  endTime: z.strictObject({ value: clockTime }),
  location: z.strictObject({ value: text }),
};

export const role = z.object(valuesByRole).keyof();
export type FactRole = z.infer<typeof role>;

/** Secondary facts are read by the rules alone. They can be changed and deleted, but not added. */
export const valuesBySecondaryRole = {
  title: z.strictObject({ value: text }),
  previousMeeting: z.strictObject({ value: date }),
  nextMeeting: z.strictObject({ value: date }),
  change: z.strictObject({
    person: text.nullable().describe('the name of an attendee'),
    change: attendanceChange.shape.change,
    timing: attendanceChange.shape.timing,
    itemNumber: text.nullable(),
    time: clockTime.nullable(),
  }),
  history: z.strictObject({ text, body: text.nullable(), date: date.nullable(), itemNumber: text.nullable() }),
  referral: z.strictObject({ text, body: text, date: date.nullable() }),
  action: z.strictObject({ text, responsible: text.nullable(), deadline: date.nullable() }),
};

export const secondaryRole = z.object(valuesBySecondaryRole).keyof();
export type SecondaryRole = z.infer<typeof secondaryRole>;

/** What an edit can also set on a single amount. It is stored as the list of its decision. */
export const amountValues = {
  value: z.union([text, z.number()]).optional(),
  currency: text.nullable().optional().describe('of an amount'),
  payee: text.nullable().optional().describe('of an amount'),
};

export const values = z
  .strictObject({
    ...valuesByRole.heading.shape,
    ...valuesByRole.decision.shape,
    ...valuesByRole.vote.shape,
    ...valuesByRole.attendee.shape,
    ...valuesByRole.attachment.shape,
    ...valuesBySecondaryRole.change.shape,
    ...valuesBySecondaryRole.history.shape,
    ...valuesBySecondaryRole.action.shape,
    // The form of these is checked for the role that they are set on.
    date: text.nullable(),
    deadline: text.nullable(),
    time: text.nullable(),
    value: text,
    kind: z.enum([...amountKind.options, ...decisionKind.options]).describe('of an amount or a decision'),
  })
  .partial();
export type FactValues = z.infer<typeof values>;
