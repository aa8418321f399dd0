// The versions of a meeting as a user sees them, and what a user can do with them.
import * as z from 'zod';
import { lostCorrection, lostItems } from './replacement.ts';

export const meetingVersions = z.strictObject({
  id: z.string().describe('the document that was asked for'),
  versions: z
    .array(z.strictObject({ id: z.string(), path: z.string(), arrived: z.string().nullable(), items: z.int() }))
    .describe('only the last one counts'),
  isUnordered: z.literal(true).optional().describe('nothing tells which is the last, so none is public'),
  isTakenDown: z.literal(true).optional().describe('its publisher no longer shows the last, so it needs approval'),
  apart: z
    .array(z.strictObject({ id: z.string(), path: z.string() }))
    .describe('the documents of which a person has said that they are another meeting'),
  lostItems: lostItems.optional(),
  lostCorrections: z
    .array(lostCorrection)
    .describe('those that the last version lacks, until they are redone or dismissed'),
});
export type MeetingVersions = z.infer<typeof meetingVersions>;

const document = z.string().describe('an id, or a unique start of it');

const confirmed = z
  .boolean()
  .optional()
  .describe('join meetings although their business differs, instead of `conflict`');

export const versionRequest = z.discriminatedUnion('action', [
  z
    .strictObject({ action: z.literal('order'), ids: z.array(document).min(1).max(100), confirmed })
    .describe('puts them at the end of one list, in this order'),
  z
    .strictObject({ action: z.literal('join'), ids: z.array(document).length(2), confirmed })
    .describe('makes their two meetings one, and so also undoes `take-out`'),
  z.strictObject({ action: z.literal('take-out'), id: document }).describe('makes it a meeting of its own'),
  z
    .strictObject({ action: z.literal('dismiss'), id: document, keys: z.array(z.string()).max(1000).optional() })
    .describe('stops naming these lost corrections of its meeting, or all'),
]);
export type VersionRequest = z.infer<typeof versionRequest>;
