import type { Listing } from '#catalogue/inventory.ts';
import { type LeftOutCounts, withOmission } from '#pipeline/public/left-out.ts';
import type { Protect } from '#pipeline/public/protected-store.ts';
import { lackingIn } from '#pipeline/public/unanswered.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { ChangeFeed } from '../changes/feed.ts';
import { readPlacements } from '../search/placements.ts';
import type { SiteAddress } from '../search/site-links.ts';
import { exportCatalogue } from '../selection/catalogue.ts';
import { batchesOf } from './batches.ts';
import { type Delivered, deliver } from './delivery.ts';
import { pushLimits } from './limits.ts';
import type { SearchIndex } from './search-index.ts';
import { digestsOf, nameOf, sentPlacements } from './sent-placements.ts';
import { type PushState, resumeState } from './state.ts';
import { passageUpdatesOf, pendingChanges, resending, type Update, updatesOf } from './updates.ts';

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

export interface PushSummary extends Delivered, LeftOutCounts {
  readonly index: string;
  readonly public: boolean;
  readonly onlyCleared: boolean;
  /** `upserted` and `deleted` count passages. Omitted for items. */
  readonly passages?: true;
  /** Those of `documents` that have a public view but are not cleared. With `onlyCleared` they are left out. */
  readonly uncleared: number;
  /** Documents that are withheld until they are extracted again. Omitted if there are none. */
  readonly outdated?: number;
  /** Likewise, until their history is repaired. */
  readonly damaged?: number;
  /** Documents that an index of items lacks, because they have none. Omitted if there are none. */
  readonly withoutItems?: number;
  /** The ids of the documents in the index with words that may be a masked name. Omitted if there are none. */
  readonly undecided?: readonly string[];
  /** Documents that were new, changed or removed, or that the catalogue places differently. */
  readonly documents: number;
  readonly cursor: string;
}

/** Can be killed at any point: the next push repeats what was not confirmed, which is harmless. */
export async function pushChanges(order: PushOrder): Promise<PushSummary> {
  const { store, feed, index, onlyPublic, onlyCleared = false, batchBytes = pushLimits.batchBytes } = order;
  const publicStore = onlyPublic ? await order.protect() : undefined;
  const listing = onlyPublic ? undefined : await order.listFromLogs?.();
  const head = await feed.head(publicStore, listing);
  if (order.reset) await index.drop();
  const state = await resumeState(index, head, { onlyPublic, onlyCleared });
  await order.beforeWrite?.();
  const changes = state.cursor === head ? [] : await pendingChanges(feed, state.cursor);
  // A record that was made meanwhile is withheld. Noting that makes the next push send it.
  if (publicStore && (changes.at(-1)?.cursor ?? head) !== head) await feed.head(publicStore);
  const signal = order.signal ?? new AbortController().signal;
  const file = await exportCatalogue({ ...order, publicStore, onlyCleared, isFollowed: !!listing, signal }).update();
  const placements = await readPlacements(file, publicStore, order);
  const [sent, digests] = [sentPlacements(store, state.identity), digestsOf(placements)];
  const isMoved = nameOf(digests) !== state.placements;
  const before = isMoved ? await sent.read(state.placements) : digests;
  const changed = new Set(changes.map(({ document }) => document));
  const moved = new Map([...placements].filter(([id]) => !changed.has(id) && before.get(id) !== digests.get(id)));
  const cursor = changes.at(-1)?.cursor ?? state.cursor;
  const toSend = [...changes, ...Array.from(moved, ([id, placement]) => resending(id, placement, cursor))];
  if (toSend.length > 0) await index.adapt?.(file, onlyPublic);
  const tally = newTally(state);
  let saved = state;
  const save = async (more: Partial<PushState>): Promise<void> => {
    saved = { ...saved, ...more, undecided: [...tally.undecided] };
    await index.saveState(saved);
  };
  // Until they are confirmed, the moved documents may have either placement. An edit may also be undone meanwhile.
  const meanwhile = isMoved
    ? await sent.write(new Map([...digests].filter(([id]) => !moved.has(id))))
    : nameOf(digests);
  if (moved.size > 0) await save({ placements: meanwhile });
  const progress = order.startProgress?.(changed.size + moved.size);
  const convert = index.passages ? passageUpdatesOf : updatesOf;
  const updates = observed(convert(store, toSend, { publicStore, onlyCleared, placements }), signal, (update) => {
    if (update.completes === undefined) return;
    count(tally, update.completes, update);
    progress?.add();
  });
  const checkpoints = { cursor: state.cursor, save: (at: string) => save({ cursor: at, placements: meanwhile }) };
  const delivered = await deliver(index, batchesOf(updates, index.encode, batchBytes), checkpoints).finally(
    progress?.end,
  );
  if (toSend.length > 0) await index.refresh?.();
  const held = await index.count();
  if (saved.placements !== nameOf(digests) || saved.count !== held)
    await save({ placements: await sent.write(digests), count: held });
  if (isMoved) await sent.deleteAllBut(nameOf(digests));
  const { uncleared, leftOut, outdated, undecided } = tally;
  const { unanswered = 0, damaged: found = 0 } = publicStore ? lackingIn(publicStore.checked) : {};
  const damaged = Math.max(tally.damaged, found);
  const withoutItems = index.passages ? 0 : [...placements.values()].filter(({ hasItems }) => !hasItems).length;
  return {
    index: index.name,
    public: onlyPublic,
    onlyCleared,
    ...(index.passages && { passages: true }),
    uncleared,
    ...leftOut,
    // The index lacks them whether or not they have changed.
    ...(unanswered > 0 && { unanswered }),
    ...(outdated > 0 && { outdated }),
    ...(damaged > 0 && { damaged }),
    ...(withoutItems > 0 && { withoutItems }),
    ...(undecided.size > 0 && { undecided: [...undecided].sort() }),
    documents: changed.size + moved.size,
    ...delivered,
    cursor,
  };
}

/** Of the documents of one push. Only `undecided` covers the whole index. */
interface Tally {
  uncleared: number;
  outdated: number;
  damaged: number;
  leftOut: LeftOutCounts;
  readonly undecided: Set<string>;
}

function newTally({ undecided }: PushState): Tally {
  return { uncleared: 0, outdated: 0, damaged: 0, leftOut: {}, undecided: new Set(undecided) };
}

function count(tally: Tally, document: string, update: Update): void {
  tally.leftOut = withOmission(tally.leftOut, update.omission);
  for (const flag of ['uncleared', 'outdated', 'damaged'] as const) if (update[flag]) tally[flag] += 1;
  if (update.undecided) tally.undecided.add(document);
  else tally.undecided.delete(document);
}

async function* observed(
  updates: AsyncIterable<Update>,
  signal: AbortSignal,
  onUpdate: (update: Update) => void,
): AsyncIterable<Update> {
  for await (const update of updates) {
    signal.throwIfAborted();
    yield update;
    onUpdate(update);
  }
}
