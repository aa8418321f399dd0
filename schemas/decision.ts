// What a body decided under an item, and how it voted.

import * as z from 'zod';
import { confirmed } from './confirmation.ts';
import { confidence, evidenceList, typed } from './evidence.ts';
import { text } from './printed.ts';
import { topic } from './topic.ts';

export const outcome = z.enum([
  'adopted',
  'adopted-amended',
  'rejected',
  'postponed',
  'referred',
  'returned',
  'withdrawn',
  'noted',
  'recommended',
  'elected',
  'no-decision',
  'unknown',
]);
export type Outcome = z.infer<typeof outcome>;

export const decisionKind = z.enum(['business', 'step', 'procedure']);
export type DecisionKind = z.infer<typeof decisionKind>;

/** A decision of an older record has no kind, and counts as business. */
export function kindOf({ kind = 'business' }: { readonly kind?: DecisionKind | undefined }): DecisionKind {
  return kind;
}

export const amountKind = z.enum(['expenditure', 'income', 'fee', 'other']);
export type AmountKind = z.infer<typeof amountKind>;

export const amount = z.strictObject({
  value: z.number().describe('in units of the currency'),
  currency: z.string().nullable().describe('ISO 4217, null if unknown'),
  verbatim: text.describe('as printed'),
  kind: amountKind
    .optional()
    .describe(
      'expenditure: granted or spent by the body; fee: a rate that others pay; other: all else, including parts of a listed total. Omitted before schema 1.3.0',
    ),
  confidence: confidence
    .optional()
    .describe('that the kind is right. A sum that may be expenditure is other, below 0.7. Omitted before schema 1.6.0'),
  payee: z
    .strictObject({ name: text.describe('as printed'), evidence: evidenceList })
    .optional()
    .describe('who receives the sum; omitted if nobody is named, and before schema 1.9.0'),
  period: z.enum(['month', 'year']).optional().describe('the sum is a price for each such period'),
  spent: z.literal(true).optional().describe('a person has counted it, so it counts even if the outcome is unknown'),
  confirmed,
  evidence: evidenceList.optional().describe('omitted before schema 1.3.0'),
});
export type Amount = z.infer<typeof amount>;

/** The confidence from which the kind of an amount is known. */
export const sureKind = 0.7;

/** The `rule` in the evidence of an amount whose kind a language model has given. */
export const modelAmountRule = 'model-amount';

/** True if it may or may not be expenditure. */
export function isDoubtful({ confidence = 1 }: Amount): boolean {
  return confidence < sureKind;
}

export const dissent = z.strictObject({
  person: text.nullable().describe('name as printed'),
  group: text.nullable().describe('party or group as printed'),
  text: text.describe('verbatim'),
  personId: z.string().optional().describe('id of the attendance entry; omitted if there is none'),
  evidence: evidenceList.optional().describe('omitted before schema 1.3.0'),
});
export type Dissent = z.infer<typeof dissent>;

const electedPerson = z.strictObject({
  name: text.describe('as printed'),
  personId: z.string().optional().describe('id of the attendance entry; omitted if there is none'),
  office: text.nullable().describe('the office, or the body joined, as printed; null if not stated'),
  evidence: evidenceList,
});
export type ElectedPerson = z.infer<typeof electedPerson>;

const decisionPart = z.strictObject({
  text: text.describe('verbatim, without its bullet or number'),
  evidence: evidenceList,
});
export type DecisionPart = z.infer<typeof decisionPart>;

export const decision = z.strictObject({
  id: z
    .string()
    .regex(/^i\d+\.d\d+$/)
    .describe('i3.d1: item and running number'),
  number: text.nullable().describe('decision or resolution number as printed'),
  text: text.describe('verbatim, joined over lines and pages'),
  parts: z.array(decisionPart).optional().describe('its bulleted, numbered or lettered entries, if there are several'),
  operative: z
    .array(decisionPart)
    .optional()
    .describe('the recommendation, points or motion that the outcome applies to, if the text only refers to them'),
  kind: decisionKind
    .optional()
    .describe(
      'procedure: how the meeting itself ran; step: an amendment to a motion, or a reading before the final one; business: all else. Omitted before schema 1.9.0',
    ),
  topic: topic
    .optional()
    .describe('the subject of business, if a language model or a reviewer has given it. Omitted before schema 1.10.0'),
  outcome: outcome.describe(
    'noted: taken note of; recommended: this body recommends to another that decides; referred: sent to another body or back for work; returned: sent back to where it came from',
  ),
  outcomeVerbatim: text.nullable().describe('the words that state the outcome'),
  doubtful: z
    .boolean()
    .optional()
    .describe('true if it may be no decision, or have another outcome. Omitted before schema 1.9.0'),
  votes: z.array(z.string()).describe('ids of votes'),
  dissent: z.array(dissent).describe('recorded dissent, one entry for each person or group'),
  amounts: z.array(amount).describe('of the text and the operative text'),
  elected: z.array(electedPerson).optional().describe('who was elected or appointed; omitted if nobody is named'),
  typed,
  confirmed,
  confidence,
  evidence: evidenceList,
});
export type Decision = z.infer<typeof decision>;

export const ballotOption = z.enum([
  'yes',
  'no',
  'abstain',
  'blank',
  'absent',
  'excused',
  'recused',
  'not-voting',
  'other',
]);
export type BallotOption = z.infer<typeof ballotOption>;

export const ballot = z.strictObject({
  name: text.describe('as printed'),
  person: z.string().nullable().describe('id of the attendance entry, null if the name could not be matched'),
  party: text.nullable().describe('as printed; equal to the name if a whole party voted'),
  option: ballotOption,
  basis: z
    .enum(['explicit', 'inferred-unanimous', 'inferred-majority'])
    .describe('always explicit: printed with the name; the inferred values are reserved'),
  appliesTo: z
    .array(z.string())
    .optional()
    .describe('item ids, if it was cast on only these entries of a consent block. Omitted before schema 1.9.0'),
  evidence: evidenceList,
});
export type Ballot = z.infer<typeof ballot>;

const count = z.int().nonnegative().nullable();

export const voteCounts = z.strictObject({ yes: count, no: count, abstain: count, absent: count });
export type VoteCounts = z.infer<typeof voteCounts>;

export const voteMethod = z.enum([
  'roll-call',
  'show-of-hands',
  'voice',
  'electronic',
  'secret-ballot',
  'written',
  'consent',
]);
export type VoteMethod = z.infer<typeof voteMethod>;

export const vote = z.strictObject({
  id: z
    .string()
    .regex(/^i\d+\.v\d+$/)
    .describe('i3.v1: item and running number'),
  motion: text.nullable().describe('verbatim'),
  mover: text.nullable().describe('name as printed'),
  seconder: text.nullable().describe('name as printed'),
  method: voteMethod.nullable().describe('null if not stated'),
  counts: voteCounts.describe('null = not printed'),
  majority: z.enum(['unanimous', 'majority', 'qualified', 'casting-vote']).nullable().describe('null if not stated'),
  result: z.enum(['pass', 'fail', 'tied']).nullable().describe('null if not stated'),
  resultVerbatim: text.nullable().describe('the words that state the result'),
  ballots: z.array(ballot).describe('individual votes by name'),
  appliesTo: z.array(z.string()).describe('item ids, for a consent block'),
  reconciliation: z.strictObject({
    status: z.enum(['consistent', 'mismatch', 'incomplete']),
    notes: z.string().nullable(),
  }),
  typed,
  confirmed,
  confidence,
  evidence: evidenceList,
});
export type Vote = z.infer<typeof vote>;
