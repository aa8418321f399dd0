// The requests and responses of the language model's routes.

import * as z from 'zod';
import { documentsQuery } from '../../../catalogue/browse/documents.ts';
import { assistStatus } from '../../../schemas/model.ts';
import { modelChoice } from '../../../schemas/model-choice.ts';

export const runRequest = z.strictObject({
  ...modelChoice.shape,
  uploads: z.boolean().optional().describe('later uploads follow the same choice; only for an endpoint set in the app'),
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
  cost: z.number().optional().describe('of the step, if there is a price'),
  budgetReached: z.boolean().optional(),
  pages: z.record(z.enum(['transcribed', 'refused', 'withheld', 'waiting']), z.int()).optional(),
  disputes: z.int().optional(),
  templates: z.array(z.object({ name: z.string(), agreement: z.number().nullable(), applied: z.boolean() })).optional(),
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

export const setupRequest = z.strictObject({
  model: z.string().trim().min(1).max(200),
  modelUrl: z.string().max(2_000),
  // Never undefined, so that the key of the environment does not go to another endpoint.
  modelKey: z
    .string()
    .trim()
    .regex(/^[!-~]{0,4000}$/, 'A key has no spaces or accents.')
    .default(''),
});

export const modelSetup = z.object({
  isLocal: z.boolean(),
  canConnect: z.boolean().describe('whether the endpoint can be set'),
  choice: modelChoice.describe('the options of the server'),
  uploads: z
    .object({
      waiting: z.int(),
      stopped: z.int().describe('by the budget'),
      cost: z.number().optional(),
      sendsImages: z.boolean(),
      problem: z.string().nullable(),
    })
    .nullable()
    .describe('null unless uploads go to the model'),
});
export type ModelSetup = z.infer<typeof modelSetup>;
