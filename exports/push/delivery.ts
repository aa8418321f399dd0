// Sends batches in order while the next one is built, and saves each cursor once everything before it is confirmed.

import { MinutebookError } from '#pipeline/system/errors.ts';
import { replacedGroups } from '../passages/replacements.ts';
import type { CursorBatch } from './batches.ts';
import { pushLimits } from './limits.ts';
import type { Confirm, SearchIndex } from './search-index.ts';
import { shrinkingSender } from './shrinking.ts';

export interface Delivered {
  readonly upserted: number;
  /** Includes withheld items that were never in the index, but no such passages. */
  readonly deleted: number;
}

interface SavedCursor {
  readonly cursor: string;
  save(cursor: string): Promise<void>;
}

/** After a rejection the cursor stays, but the other batches are still sent, so one bad item blocks no deletion. */
export async function deliver(
  index: SearchIndex,
  batches: AsyncIterable<CursorBatch>,
  state: SavedCursor,
): Promise<Delivered> {
  const counts = { upserted: 0, deleted: 0 };
  const shrinking = { ...index, send: shrinkingSender(index) };
  const checkpoints = openCheckpoints(index, state);
  const onDeleted = (count: number): void => {
    counts.deleted += count;
  };
  let sending: Promise<Confirm> | null = null;
  try {
    for await (const batch of batches) {
      await sending;
      sending = awaitedLater(sendAndPrune(shrinking, batch, onDeleted));
      await checkpoints.add(sending, batch.cursor);
      counts.upserted += batch.upserts.length;
      counts.deleted += batch.deletions.length;
    }
  } finally {
    await checkpoints.finish();
  }
  return counts;
}

/** Deleting comes second, so that a document stays searchable, and an engine can keep the vectors of unchanged text. */
async function sendAndPrune(
  index: SearchIndex,
  batch: CursorBatch,
  onDeleted: (count: number) => void,
): Promise<Confirm> {
  const confirms = [await index.send(batch)];
  if (index.passages)
    for (const group of replacedGroups(batch.replaced)) confirms.push(await index.passages.prune(group, onDeleted));
  return async () => (await Array.fromAsync(confirms, (confirm) => confirm())).flat();
}

interface Checkpoints {
  /** Waits only if too many batches are unconfirmed. */
  add(sending: Promise<Confirm>, cursor: string | null): Promise<void>;
  finish(): Promise<void>;
}

function openCheckpoints(index: SearchIndex, state: SavedCursor): Checkpoints {
  const confirmations: Promise<void>[] = [];
  let rejection: string | undefined;
  let confirmed = state.cursor;
  let saved = state.cursor;
  let saving = Promise.resolve();
  /** A save can queue behind other work of the engine, so it skips to the latest cursor. */
  const save = async (): Promise<void> => {
    if (saved === confirmed) return;
    saved = confirmed;
    await state.save(saved);
  };
  const confirm = async (sending: Promise<Confirm>, cursor: string | null): Promise<void> => {
    await confirmations.at(-1);
    const [first] = await (await sending)();
    rejection ??= first;
    if (rejection === undefined) confirmed = cursor ?? confirmed;
    saving = awaitedLater(saving.then(save));
  };
  return {
    async add(sending, cursor) {
      confirmations.push(awaitedLater(confirm(sending, cursor)));
      if (confirmations.length > pushLimits.unconfirmedBatches) await confirmations.shift();
    },
    async finish() {
      await confirmations.at(-1)?.finally(() => saving);
      if (rejection !== undefined)
        throw new MinutebookError(
          'index_unavailable',
          `The index ${index.name} rejected some changes; the others were applied. The first rejection: ${rejection}`,
        );
    },
  };
}

/** Prevents an unhandled rejection in the meantime. */
function awaitedLater<Value>(promise: Promise<Value>): Promise<Value> {
  promise.catch(() => undefined);
  return promise;
}
