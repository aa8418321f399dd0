// What a language model is to read, and what that may cost. See docs/assist.md.
import * as z from 'zod';

export const modelReads = z.enum(['all', 'sample', 'doubtful']);
export const transcribedPages = z.enum(['unreadable', 'all']);

const money = z.number().nonnegative();
const price = z.strictObject({ input: money, output: money }).describe('of a million tokens, in any currency');
export type Price = z.infer<typeof price>;

export const modelChoice = z.object({
  modelReads: modelReads.optional(),
  learnProfiles: z
    .boolean()
    .optional()
    .describe('learns profiles, which also change other meetings; `sample` always does'),
  transcribe: transcribedPages.optional().describe('scanned pages to send as images; default: none'),
  price: price.optional(),
  maxCost: money.optional().describe('needs a price'),
  maxTokens: z.int().positive().optional(),
});
export type ModelChoice = z.infer<typeof modelChoice>;
