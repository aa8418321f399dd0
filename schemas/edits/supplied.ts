// Metadata that a user supplies about a file. See docs/importing.md.
import * as z from 'zod';

const value = z.string().min(1);

export const documentKind = z.enum(['minutes', 'decision-list', 'agenda', 'other']);

/** The free column in which an agenda system says `published`, `draft` or `cancelled`. */
export const statusColumn = 'status in the agenda system';

export const supplied = z.strictObject({
  organization: value.optional(),
  body: value.optional(),
  date: z
    .string()
    .regex(/^\d{4}(?:-\d\d){0,2}(?:\/\d{4}(?:-\d\d){0,2})?$/)
    .optional()
    .describe('ISO 8601 day, month or year, or an interval of them such as 1950/1955'),
  documentKind: documentKind.optional(),
  shelfMark: value.optional(),
  sourceUrl: value.optional(),
  access: value.optional().describe('the access condition as supplied'),
  restricted: z.boolean().optional().describe('true unless the access condition is recognised as open'),
  extra: z.record(z.string(), value).optional().describe('other columns, by their header'),
});
export type Supplied = z.infer<typeof supplied>;

/** The `data` of an input of kind `metadata`. */
export const metadataState = z.strictObject({
  formatVersion: z.literal(1),
  fromPath: supplied.describe('from a path pattern'),
  values: supplied.describe('from a sheet or set directly; they override those from the path'),
});
export type MetadataState = z.infer<typeof metadataState>;
