// Finds the files that must hide something for the sake of another: closed attachments, and originals of redacted PDFs.
import type { DatabaseSync } from 'node:sqlite';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { digestOfEvidence } from '../links/papers/evidence.ts';
import { readSnapshot } from '../live/snapshot.ts';
import { catalogueFileOf } from '../location.ts';
import { keyOf } from './meeting.ts';
import { type ClosedListing, closedPapers } from './papers/closed.ts';
import { redactedCopies } from './redactions/copies.ts';

/** Both by the id of the document that must hide something. */
interface RelatedFiles {
  readonly closed: ReadonlyMap<string, readonly ClosedListing[]>;
  readonly redacted: ReadonlyMap<string, readonly string[]>;
}

/** A server asks after every correction, and few corrections change the answer. */
let last: { readonly key: string; readonly files: RelatedFiles } | undefined;

export function relatedFiles(db: DatabaseSync): RelatedFiles {
  const key = keyOf(digestOfEvidence(db), db.prepare('SELECT id, item FROM paper_links ORDER BY id').all());
  if (last?.key !== key) last = { key, files: { closed: closedPapers(db), redacted: redactedCopies(db) } };
  return last.files;
}

/** Reads the store's catalogue as it is. False if it has no readable one. */
export async function hasRelatedFiles(store: Store): Promise<boolean> {
  try {
    const found = await readSnapshot(catalogueFileOf(store, null, { update: false }), false, relatedFiles);
    return found !== null && found.result.closed.size + found.result.redacted.size > 0;
  } catch (error) {
    if (error instanceof MinutebookError) return false;
    throw error;
  }
}
