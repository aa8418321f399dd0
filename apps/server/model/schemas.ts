// The request and the status of a run that sends many documents to the language model.
import * as z from 'zod';
import { documentsQuery } from '../../../catalogue/browse/documents.ts';
import { assistStatus } from '../../../schemas/model.ts';

export const runRequest = z.strictObject({
  filter: documentsQuery
    .omit({ cursor: true, limit: true, order: true })
    .optional()
    .describe('as for GET /v1/documents; default: all that are graded fair or poor'),
});
export type RunRequest = z.infer<typeof runRequest>;

export const runStatus = z.object({
  id: z.string(),
  step: z.enum(['estimate', 'send', 'undo']),
  state: z.enum(['running', 'done', 'cancelled', 'failed']).describe('of the step'),
  progress: z.object({ done: z.int(), total: z.int() }),
  estimate: z.object({ documents: z.int(), withheld: z.int(), inputTokens: z.int(), outputTokens: z.int() }),
  results: z.partialRecord(assistStatus, z.int()).describe('documents of the step, by result'),
  problem: z.string().nullable().describe('the latest error'),
});
export type RunStatus = z.infer<typeof runStatus>;

export const latestRun = z.object({ run: runStatus.nullable() });
export type LatestRun = z.infer<typeof latestRun>;

export const runDocuments = z.object({
  documents: z.array(
    z.object({ id: z.string(), name: z.string(), date: z.string().nullable(), body: z.string().nullable() }),
  ),
});
export type RunDocuments = z.infer<typeof runDocuments>;

export const outgoingText = z.object({
  texts: z.array(z.string()).describe('one for each request without a stored answer'),
});
export type OutgoingText = z.infer<typeof outgoingText>;
