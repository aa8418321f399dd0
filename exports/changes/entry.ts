// The entries of the change journal: what became of a document at one point of the feed.

import * as z from 'zod';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import type { Failure } from '#schemas/failure.ts';

const sha256 = z.string().regex(/^[0-9a-f]{64}$/);
const itemId = z.string().regex(/^i\d{1,6}$/);

/** One line of an object of the journal. */
export const journalEntry = z.strictObject({
  /**
   * `kept`: a new version of the record says the same as the one before; readers of the feed do not see it.
   * `failure` and `resolved` are written and shown only for a reader who asks for failures. They say nothing of the record.
   */
  op: z.enum(['upsert', 'delete', 'kept', 'failure', 'resolved']),
  document: sha256,
  /** Version of the record, as in the names of the store; null when it is gone. */
  version: z.string().nullable(),
  /** Hash of what the record says, null when it is gone. */
  sha256: sha256.nullable(),
  /** Items of the record in all. */
  items: z.int().nonnegative(),
  /** Items that are new or say something else, with the hash of what they say. */
  changed: z.array(z.strictObject({ item: itemId, sha256 })),
  /** Items that were there before and are not any more. */
  removed: z.array(itemId),
  /** The record is withheld from the public for a reason that is not in it, such as a pending mask. */
  held: z.literal(true).optional(),
});
/** `answer` is that of its file. It is stored beside the line, because earlier releases refuse a line with more fields. */
export type JournalEntry = z.infer<typeof journalEntry> & { readonly answer?: PublicationAnswer | undefined };

/** What readers of the feed get: an entry with its place. */
export interface Change extends Omit<JournalEntry, 'op' | 'held' | 'answer'> {
  /** Ask for changes since this one, and what comes after it follows. */
  readonly cursor: string;
  readonly op: 'upsert' | 'delete';
}

/** The latest reading of a file has failed, or it no longer has a failure. */
export type FailureChange = Pick<Change, 'cursor' | 'document'> &
  ({ readonly op: 'failure'; readonly failure: Failure } | { readonly op: 'resolved' });
