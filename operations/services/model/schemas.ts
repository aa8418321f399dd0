// The requests and responses of the language model's routes.

import * as z from 'zod';
import { documentsQuery } from '#catalogue/browse/documents.ts';
import { scopeQuery } from '#catalogue/browse/spending-schema.ts';
import { assistStatus } from '#schemas/assist/model.ts';
import { modelChoice } from '#schemas/assist/model-choice.ts';

export const runRequest = z.strictObject({
  ...modelChoice.shape,
  uploads: z.boolean().optional().describe('later uploads follow the same choice; only for an endpoint set in the app'),
  filter: documentsQuery
    .omit({ cursor: true, limit: true, order: true })
    .optional()
    .describe('as for GET /v1/documents; default: all that are graded fair or poor'),
  largestSums: scopeQuery
    .optional()
    .describe('instead, the ten meetings with the largest unchecked sums in each currency'),
  document: z
    .strictObject({
      id: z.string().regex(/^[0-9a-f]{64}$/),
      pages: z.array(z.int().positive()).min(1).optional().describe('transcribes these pages, and sends no text'),
    })
    .optional()
    .describe('a run for this document alone. It can overlap with other runs, and never becomes the latest run'),
});
export type RunRequest = z.infer<typeof runRequest>;

export const failureCause = z.enum([
  'key',
  'credit',
  'quota',
  'not-found',
  'unreachable',
  'timeout',
  'too-long',
  'refused',
  'unusable',
  'provider',
]);
export type FailureCause = z.infer<typeof failureCause>;

export const factGroup = z.enum(['meeting', 'attendee', 'heading', 'decision', 'vote', 'attachment']);

const runChanges = z.object({
  meetings: z.int().describe('whose facts have changed'),
  facts: z
    .partialRecord(factGroup, z.object({ added: z.int(), removed: z.int() }))
    .describe('a changed fact counts as both'),
  withheld: z
    .array(z.object({ id: z.string(), name: z.string(), date: z.string().nullable(), item: z.string().nullable() }))
    .describe('the first items that are newly withheld from the public; `item` is null for a whole document'),
  withheldCount: z.int(),
});
export type RunChanges = z.infer<typeof runChanges>;

export const runStatus = z.object({
  id: z.string(),
  request: runRequest,
  step: z.enum(['estimate', 'send', 'undo']),
  activity: z.enum(['transcribe', 'read', 'learn', 'update']).optional().describe('within the step'),
  waitsUntil: z.string().optional().describe("the end of a wait for the provider's rate limit or overload"),
  silence: z
    .object({ until: z.string().describe('when it times out'), isLastTry: z.boolean() })
    .optional()
    .describe('of a request that has gone unanswered for a minute'),
  state: z.enum(['running', 'done', 'cancelled', 'failed']).describe('of the step'),
  progress: z.object({ done: z.int(), total: z.int() }).describe('of the activity, without what failed'),
  estimate: z.object({
    documents: z.int(),
    others: z.int().optional().describe('those of them that count as no meeting'),
    withheld: z.int(),
    inputTokens: z.int(),
    outputTokens: z.int(),
  }),
  results: z.partialRecord(assistStatus, z.int()).describe('documents of the step, by result'),
  problem: z.string().nullable().describe('the latest error'),
  cause: failureCause.optional().describe('of the latest failed request'),
  diagnosis: z.string().optional().describe('more exact than `cause`: `firewall`, `certificate` and others'),
  changes: runChanges.optional().describe('once the run is sent and has ended'),
  hasEarlierChanges: z.boolean().optional().describe('from before a retry; undoing the run takes them back too'),
  cost: z.number().optional().describe('of the step, if there is a price'),
  budgetReached: z.boolean().optional(),
  pages: z.record(z.enum(['transcribed', 'refused', 'withheld', 'waiting']), z.int()).optional(),
  disputes: z.int().optional(),
  templates: z.array(z.object({ name: z.string(), agreement: z.number().nullable(), applied: z.boolean() })).optional(),
});
export type RunStatus = z.infer<typeof runStatus>;

export const latestRun = z.object({ run: runStatus.nullable() });
export type LatestRun = z.infer<typeof latestRun>;

export const runDocumentList = z.object({
  documents: z.array(
    z.object({ id: z.string(), name: z.string(), date: z.string().nullable(), body: z.string().nullable() }),
  ),
});
export type RunDocuments = z.infer<typeof runDocumentList>;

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

export const listRequest = setupRequest.omit({ model: true });
export const modelNames = z.object({ models: z.array(z.string()).describe('empty if the endpoint has no list') });
export type ModelNames = z.infer<typeof modelNames>;

export const remembered = z.object({
  model: z.string(),
  modelUrl: z.string(),
  choice: modelChoice.extend({ uploads: z.boolean().optional() }),
});
export type Remembered = z.infer<typeof remembered>;

export const modelSetup = z.object({
  isLocal: z.boolean(),
  canConnect: z.boolean().describe('whether the endpoint can be set'),
  choice: modelChoice.describe('the options of the server'),
  remembered: remembered.nullable().describe('what was last entered in the local app, without the key'),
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
