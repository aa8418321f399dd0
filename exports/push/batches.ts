// Groups updates into requests of bounded size.
import type { Replacement } from '../passages/replacements.ts';
import type { FeedDocument } from '../search/feed.ts';
import type { Batch, SearchIndex } from './search-index.ts';

/** All that changes in the index for one document. */
export interface Update {
  /** Its id. Documents are sent in the order of their ids. */
  readonly cursor: string;
  readonly upserts: readonly FeedDocument[];
  readonly deletions: readonly string[];
  /** Takes the place of `deletions` for passages. */
  readonly replaced?: Replacement;
}

export interface CursorBatch extends Batch {
  /** The last document that this batch completes. A large document spans several batches. */
  readonly cursor: string | null;
  /** The documents whose last passage is in this batch. */
  readonly replaced: readonly Replacement[];
}

/** Bytes of a bulk delete action with a typical index name. */
const deletionBytes = 128;

export async function* batchesOf(
  updates: AsyncIterable<Update>,
  encode: SearchIndex['encode'],
  maxBytes: number,
): AsyncIterable<CursorBatch> {
  const upserts: string[] = [];
  const deletions: string[] = [];
  const replaced: Replacement[] = [];
  let cursor: string | null = null;
  let bytes = 0;
  const take = (): CursorBatch => {
    bytes = 0;
    return { upserts: upserts.splice(0), deletions: deletions.splice(0), replaced: replaced.splice(0), cursor };
  };
  for await (const update of updates) {
    for (const id of update.deletions) {
      if (bytes >= maxBytes) yield take();
      deletions.push(id);
      bytes += deletionBytes;
    }
    for (const line of update.upserts.map(encode)) {
      if (bytes >= maxBytes) yield take();
      upserts.push(line);
      bytes += Buffer.byteLength(line);
    }
    if (update.replaced) replaced.push(update.replaced);
    cursor = update.cursor;
  }
  yield take();
}
