// Business that is closed to the public.
import * as z from 'zod';
import { evidenceList } from './evidence.ts';

export const closure = z.strictObject({
  scope: z
    .enum(['item', 'session', 'part', 'document'])
    .describe('session: from the exclusion of the public until the meeting reopens; part: under a heading or stamp'),
  items: z.array(z.string()).describe('ids of the items that it closes'),
  suspectedItems: z.array(z.string()).describe('ids of further items that may contain closed text'),
  evidence: evidenceList.describe('of the wording that closes them'),
});
export type Closure = z.infer<typeof closure>;
