// Stored inputs: what is known about a file besides its bytes.
import * as z from 'zod';

const share = z.number().min(0).max(1);

export const position = z.strictObject({
  page: z.int().positive().describe('1-based page of the PDF'),
  side: z
    .int()
    .nonnegative()
    .describe('0, or 1 for the right half of a spread; 2 and 3 for sideways text on the same page'),
  y: z.number().min(0).max(1).describe('distance from the top of the upright page, as a share of its height'),
  column: z
    .strictObject({ left: share, right: share, top: share, bottom: share })
    .optional()
    .describe('on a page set like a newspaper, the column that it is in, as shares of the width and height'),
});
export type Position = z.infer<typeof position>;

/** The part of a file from one position up to another, or to the end. */
export const meetingRange = z.strictObject({ from: position, to: position.nullable() });
export type MeetingRange = z.infer<typeof meetingRange>;

export const documentInput = z.strictObject({
  kind: z.enum(['metadata', 'correction', 'boundary', 'model', 'transcription', 'name']),
  at: position.nullable().describe('a place in the meeting that it applies to; null for every meeting of the file'),
  data: z.unknown().describe('each kind has its own versioned schema'),
});
export type NewInput = z.infer<typeof documentInput>;

export interface DocumentInput extends NewInput {
  /** Its place in the file's sequence, from 1. */
  readonly number: number;
}
