// What an import finds out about the files that the store had before: which were replaced, renamed, or are gone.
import * as z from 'zod';

export const lostItems = z
  .strictObject({ before: z.int(), now: z.int() })
  .describe('the numbers of items, if it has at most half of those of the version before it');
export type LostItems = z.infer<typeof lostItems>;

export const lostCorrection = z.strictObject({
  document: z.string().describe('the earlier version that has it'),
  correction: z.int().describe('its number there'),
  key: z.string().describe('names it in a request to dismiss it'),
  subject: z.string().describe('the role of the fact, or `review`, `line` or `sum`'),
  quote: z.string().describe('the words that it was made on'),
  values: z.array(z.string()).describe('those that it set'),
});
export type LostCorrection = z.infer<typeof lostCorrection>;

const named = z.strictObject({ id: z.string(), path: z.string() });

export const unorderedVersions = named
  .extend({ others: z.array(named) })
  .describe('versions that came together, of which nothing tells the last; none is public until a person chooses');
export type UnorderedVersions = z.infer<typeof unorderedVersions>;

export const replacement = z.strictObject({
  name: z.string().describe('name of the imported file or folder'),
  id: z.string().describe('the new document'),
  replaces: z.array(z.string()).describe('the earlier documents, which stay in the store until they are removed'),
  earlierNames: z.array(z.string()).optional().describe('theirs, in that order, if the new document has taken over'),
  notCarried: z
    .array(lostCorrection)
    .optional()
    .describe('the corrections of earlier documents that the new one lacks; omitted if none'),
  lostItems: lostItems.optional(),
  isWithheld: z.literal(true).optional().describe('text that was hidden is not found in it, so a person must check it'),
});
export type Replacement = z.infer<typeof replacement>;

export interface RenamedFile {
  readonly id: string;
  /** Both are paths within the delivery. */
  readonly from: string;
  readonly to: string;
}

/** It is no longer at its source, and stays in the store. */
export interface GoneFile {
  readonly id: string;
  readonly path: string;
  /** `taken-down`: its publisher no longer shows it, so it is not public. `missing`: it vanished with most others. */
  readonly state?: 'taken-down' | 'missing';
  /** This import has withdrawn it. */
  readonly isNew?: true;
}

/** An earlier version that is back in the place of the last one. */
export interface RestoredFile {
  readonly id: string;
  readonly path: string;
  /** Its publisher shows it instead, so it is the last version now. Otherwise the later one still counts. */
  readonly counts?: true;
}

/** Each list is omitted if it is empty. */
export interface SourceChanges {
  readonly replacements?: readonly Replacement[];
  readonly restored?: readonly RestoredFile[];
  readonly unordered?: readonly UnorderedVersions[];
  readonly renamed?: readonly RenamedFile[];
  readonly gone?: readonly GoneFile[];
  /** Files from the web that could not be compared with their publisher's for a month. */
  readonly unchecked?: readonly Pick<GoneFile, 'id' | 'path'>[];
}
