// The response of GET /v1/documents/:id/public-view: the public document, for the person who approves it.
import * as z from 'zod';
import { minutesRecord } from './record.ts';

const paragraph = z.object({
  page: z.int().nullable().describe('null if the record is from an older version'),
  text: z.string().nullable().describe('null stands for withheld text'),
  isHeading: z.literal(true).optional(),
  newWords: z
    .array(z.object({ start: z.int(), end: z.int() }))
    .optional()
    .describe('the places in `text` that a lapsed approval does not cover'),
});
export type PublicParagraph = z.infer<typeof paragraph>;

export const publicPreview = z.object({
  record: minutesRecord.nullable().describe('null if the whole document is withheld'),
  withheld: z.array(
    z.object({
      type: z.string(),
      id: z.string(),
      page: z.int().nullable(),
      reason: z.string(),
      uncheckedPages: z.array(z.int()).readonly().optional(),
      outdated: z.literal(true).optional(),
      damaged: z.literal(true).optional(),
    }),
  ),
  superseded: z
    .literal(true)
    .optional()
    .describe('a later version has replaced it, or that is restricted or withdrawn'),
  digest: z.string().nullable().describe('of the public document'),
  paragraphs: z.array(paragraph).describe('all printed text that the public gets, with the margins last'),
  values: z.array(z.string()).describe('what the public also gets: typed values, links and the name of the file'),
  remark: z.string().optional().describe('words on closed business, for which the text outside the items is withheld'),
});
export type PublicPreview = z.infer<typeof publicPreview>;
