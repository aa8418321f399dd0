// Look-alikes: other places that a correction also fits. See docs/review.md#look-alikes.
import * as z from 'zod';
import { amountKind } from '../decision.ts';
import { role, values } from './fact-values.ts';

const documentId = z.string().regex(/^[0-9a-f]{64}$/);

/** The values that can be copied to another fact. None is text, so no word passes from one meeting to another. */
export const reading = values
  .pick({ outcome: true, result: true, status: true, role: true, level: true })
  .extend({ kind: amountKind.optional().describe('of an amount') });
export type Reading = z.infer<typeof reading>;

const place = z.strictObject({
  document: documentId,
  role: z.enum([...role.options, 'amount']),
  text: z.string().describe('as printed; for an amount, the words around it'),
  start: z.int().nonnegative().describe('offset into the canonical text'),
  end: z.int().nonnegative(),
  before: reading.describe('how it is read now'),
});

export const lookAlike = place.extend({
  id: z.string().regex(/^[0-9a-f]{12}$/),
  textSha256: z.string().describe('of the text that the offsets refer to'),
  name: z.string().describe('of the file'),
  date: z.string().nullable().describe('of the meeting'),
  title: z.string().nullable().describe('of the item; for an attendee or vote, the words around it'),
  subject: z.string().optional().describe('what a decision such as "Approved" is about'),
  op: z.enum(['add', 'set', 'accept', 'delete', 'model', 'tagger']).describe('the last two decide a dispute'),
  values: reading.describe('what the correction changes'),
  sure: z.boolean().describe('whether it is ticked in advance'),
});
export type LookAlike = z.infer<typeof lookAlike>;

/** Marks the corrections that were made from one list of look-alikes. */
export const batchMark = z.strictObject({
  id: z
    .string()
    .regex(/^[0-9a-f]{8,32}$/)
    .describe('random, and the same for all corrections that are undone together'),
  source: z
    .strictObject({ document: documentId, number: z.int().positive() })
    .optional()
    .describe('the correction that was copied, if there is only one'),
});
export type BatchMark = z.infer<typeof batchMark>;

const batch = batchMark.extend({
  author: z.string(),
  time: z.string().describe('ISO 8601'),
  op: z.enum(['add', 'set', 'delete']).describe('like `role`, `values` and `text`, that of one of the places'),
  role,
  values: reading,
  text: z.string(),
  places: z.int(),
  documents: z.array(documentId),
});
export type Batch = z.infer<typeof batch>;

export const offer = z.strictObject({
  source: batchMark.shape.source,
  lookAlikes: z.array(lookAlike).describe('the sure ones first'),
  batches: z.array(batch).describe('look-alikes that are corrected already, newest first'),
});
export type Offer = z.infer<typeof offer>;

export const batchResult = z.strictObject({
  places: z.int().describe('how many were corrected, or restored'),
  skipped: z.int().describe('how many were left alone, because they have changed, are reviewed or may be hidden'),
  failed: z.array(z.strictObject({ document: documentId, message: z.string() })),
});
export type BatchResult = z.infer<typeof batchResult>;

export const recurringDoubt = place.extend({
  id: z.string(),
  fact: z.string().nullable().describe('the id of one example in the record of `document`; null for a dispute'),
  places: z.int(),
  meetings: z.int(),
});
export type RecurringDoubt = z.infer<typeof recurringDoubt>;
