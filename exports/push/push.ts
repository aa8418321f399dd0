// Sends a search index the entries whose digests differ from those that it holds.
import { Readable } from 'node:stream';
import type { Listing } from '#catalogue/inventory.ts';
import type { Protect } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { ChangeFeed } from '../changes/feed.ts';
import { type Digests, differences, digestsOf, goneItems } from '../entries/digests.ts';
import { readEntries } from '../entries/entries.ts';
import { readPassages } from '../passages/read.ts';
import { replacementOf } from '../passages/replacements.ts';
import { searchDocument, searchId } from '../search/item-document.ts';
import { readPlacements } from '../search/placements.ts';
import type { SiteAddress } from '../search/site-links.ts';
import type { EntriesSummary } from '../summary.ts';
import { batchesOf, type Update } from './batches.ts';
import { type Delivered, deliver } from './delivery.ts';
import { pushLimits } from './limits.ts';
import type { SearchIndex } from './search-index.ts';
import { resumeState } from './state.ts';

interface Progress {
  add(): void;
  end(): void;
}

export interface PushOrder extends SiteAddress {
  readonly store: Store;
  /** The full catalogue, if it is not the default one. */
  readonly catalogue?: string | undefined;
  readonly feed: ChangeFeed;
  readonly index: SearchIndex;
  readonly onlyPublic: boolean;
  /** Only documents that are cleared for publication. */
  readonly onlyCleared?: boolean;
  /** Empties the index first. */
  readonly reset?: boolean;
  /** Called before each push of the public view. */
  readonly protect: Protect;
  /** Called before each push of everything. See `Catalogue.listFromLogs`. */
  readonly listFromLogs?: (() => Promise<Listing | undefined>) | undefined;
  /** Called when the index is known to be ours, and before its first document is sent. */
  readonly beforeWrite?: (() => Promise<unknown>) | undefined;
  readonly batchBytes?: number;
  readonly signal?: AbortSignal;
  readonly startProgress?: (documents: number) => Progress;
}

export interface PushSummary extends Delivered, EntriesSummary {
  readonly uncleared: number;
  readonly index: string;
  readonly public: boolean;
  /** `upserted` and `deleted` count passages. Omitted for items. */
  readonly passages?: true;
  /** Documents that an index of items lacks, because they have none. Omitted if there are none. */
  readonly withoutItems?: number;
  /** Documents that were new, changed or removed, or that the catalogue places differently. */
  readonly documents: number;
  readonly cursor: string;
}

/** Can be killed at any point: the next push repeats what was not confirmed, which is harmless. */
export async function pushChanges(order: PushOrder): Promise<PushSummary> {
  const { store, feed, index, onlyPublic, onlyCleared = false, batchBytes = pushLimits.batchBytes } = order;
  const signal = order.signal ?? new AbortController().signal;
  const publicStore = onlyPublic ? await order.protect() : undefined;
  const listing = onlyPublic ? undefined : await order.listFromLogs?.();
  const source = { ...order, publicStore, onlyCleared, isFollowed: !!listing, signal };
  const entries = await readEntries({ ...source, leavesOut: 'versions' });
  const cursor = await feed.head(publicStore, listing);
  if (order.reset) await index.drop();
  const placements = await readPlacements(entries.file, publicStore, order);
  const digests = (): Digests => digestsOf(entries.shown(), ({ id }) => placements.get(id)?.meeting);
  const now = digests();
  const state = await resumeState(store, index, { cursor, now, onlyPublic, onlyCleared });
  await order.beforeWrite?.();
  const due = differences(state.held, now);
  /** False once a document has been hidden since the listing, because the index then lacks what `now` says. */
  let isAsListed = true;

  async function updateOf(id: string): Promise<Update> {
    signal.throwIfAborted();
    const [entry, linked] = [entries.all.get(id), placements.get(id)?.meeting];
    const { content } = entry && now.has(id) ? await entries.read(entry) : {};
    const record = content?.record;
    if (now.has(id) && !content) isAsListed = false;
    if (index.passages) {
      const upserts = content ? await readPassages(store, { ...content, linked }) : [];
      return { cursor: id, upserts, deletions: [], replaced: replacementOf(id, upserts) };
    }
    const gone = goneItems([state.held.get(id)?.items, now.get(id)?.items], record?.items);
    const upserts = record?.items.map((item) => searchDocument(record, item, linked)) ?? [];
    return { cursor: id, upserts, deletions: gone.map((item) => searchId(id, item)) };
  }

  let delivered: Delivered = { upserted: 0, deleted: 0 };
  const progress = order.startProgress?.(due.length);
  try {
    if (due.length > 0) {
      await index.adapt?.(entries.file, onlyPublic);
      await state.begin();
      const updates = Readable.from(due).map((id: string) => updateOf(id).finally(progress?.add), {
        concurrency: pushLimits.concurrentReads,
      });
      const save = async (id: string): Promise<void> => void (isAsListed && (await state.reach(id)));
      delivered = await deliver(index, batchesOf(updates, index.encode, batchBytes), { cursor: '', save });
      await index.refresh?.();
    }
  } finally {
    progress?.end();
  }
  await state.finish(isAsListed ? now : digests());
  const withoutItems = index.passages ? 0 : entries.shown().filter(({ items }) => items === 0).length;
  return {
    index: index.name,
    public: onlyPublic,
    onlyCleared,
    ...(index.passages && { passages: true }),
    uncleared: 0,
    ...entries.summary(),
    ...(withoutItems > 0 && { withoutItems }),
    documents: due.length,
    ...delivered,
    cursor,
  };
}
