import { type LeftOutCounts, withOmission } from '../../pipeline/public/left-out.ts';
import type { Protect } from '../../pipeline/public/protected-store.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import type { ChangeFeed } from '../changes/feed.ts';
import { paperMeetings } from '../search/paper-meetings.ts';
import { exportCatalogue } from '../selection/catalogue.ts';
import { kindSettler } from '../selection/kinds.ts';
import { batchesOf } from './batches.ts';
import { type Delivered, deliver } from './delivery.ts';
import { pushLimits } from './limits.ts';
import type { SearchIndex } from './search-index.ts';
import { resumeState } from './state.ts';
import { passageUpdatesOf, pendingChanges, type Update, updatesOf, withLinkedPapers } from './updates.ts';

interface Progress {
  add(): void;
  end(): void;
}

export interface PushOrder {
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
  readonly batchBytes?: number;
  readonly signal?: AbortSignal;
  readonly startProgress?: (changes: number) => Progress;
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
  /** Documents that were new, changed or removed. */
  readonly documents: number;
  readonly cursor: string;
}

/** Can be killed at any point: the next push repeats what was not confirmed, which is harmless. */
export async function pushChanges(order: PushOrder): Promise<PushSummary> {
  const { store, feed, index, onlyPublic, onlyCleared = false, batchBytes = pushLimits.batchBytes } = order;
  const publicStore = onlyPublic ? await order.protect() : undefined;
  const head = await feed.head(publicStore);
  if (order.reset) await index.drop();
  const state = await resumeState(index, head, { onlyPublic, onlyCleared });
  const changes = state.cursor === head ? [] : await pendingChanges(feed, state.cursor);
  // A record that was made meanwhile is withheld. Noting that makes the next push send it.
  if (publicStore && (changes.at(-1)?.cursor ?? head) !== head) await feed.head(publicStore);
  const progress = order.startProgress?.(changes.length);
  let [uncleared, outdated, damaged] = [0, 0, 0];
  let leftOut: LeftOutCounts = {};
  const signal = order.signal ?? new AbortController().signal;
  using catalogue = exportCatalogue({ store, catalogue: order.catalogue, publicStore, onlyCleared, signal });
  const papers = paperMeetings({ store, publicStore, onlyCleared, catalogue: catalogue.update });
  const toSend = await withLinkedPapers(changes, state.cursor, papers);
  const audience = { publicStore, onlyCleared, papers, withKind: kindSettler(catalogue.update, publicStore) };
  const convert = index.passages ? passageUpdatesOf : updatesOf;
  const updates = observed(convert(store, toSend, audience), order.signal, (update) => {
    // A paper that is only sent again is no change.
    if (update.cursor === state.cursor) return;
    leftOut = withOmission(leftOut, update.omission);
    if (update.uncleared) uncleared += 1;
    if (update.outdated) outdated += 1;
    if (update.damaged) damaged += 1;
    progress?.add();
  });
  const delivered = await deliver(index, batchesOf(updates, index.encode, batchBytes), state).finally(progress?.end);
  if (changes.length > 0) await index.refresh?.();
  const documents = new Set(changes.map(({ document }) => document)).size;
  return {
    index: index.name,
    public: onlyPublic,
    onlyCleared,
    ...(index.passages && { passages: true }),
    uncleared,
    ...leftOut,
    ...(outdated > 0 && { outdated }),
    ...(damaged > 0 && { damaged }),
    documents,
    ...delivered,
    cursor: changes.at(-1)?.cursor ?? state.cursor,
  };
}

async function* observed(
  updates: AsyncIterable<Update>,
  signal: AbortSignal | undefined,
  onUpdate: (update: Update) => void,
): AsyncIterable<Update> {
  for await (const update of updates) {
    signal?.throwIfAborted();
    yield update;
    onUpdate(update);
  }
}
