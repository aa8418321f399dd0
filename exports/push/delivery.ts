// Sends batches in order while the next one is built, and saves each cursor once everything before it is confirmed.
import { MinutebookError } from '../../pipeline/errors.ts';
import type { CursorBatch } from './batches.ts';
import { pushLimits } from './limits.ts';
import type { Confirm, SearchIndex } from './search-index.ts';
import type { PushState } from './state.ts';

export interface Delivered {
  readonly upserted: number;
  /** Includes withheld items that were never in the index. */
  readonly deleted: number;
}

/** After a rejection the cursor stays, but the other batches are still sent, so one bad item blocks no deletion. */
export async function deliver(
  index: SearchIndex,
  batches: AsyncIterable<CursorBatch>,
  state: PushState,
): Promise<Delivered> {
  const counts = { upserted: 0, deleted: 0 };
  const checkpoints = openCheckpoints(index, state);
  let sending: Promise<Confirm> | null = null;
  try {
    for await (const batch of batches) {
      await sending;
      sending = awaitedLater(index.send(batch));
      await checkpoints.add(sending, batch.cursor);
      counts.upserted += batch.upserts.length;
      counts.deleted += batch.deletions.length;
    }
  } finally {
    await checkpoints.finish();
  }
  return counts;
}

interface Checkpoints {
  /** Waits only if too many batches are unconfirmed. */
  add(sending: Promise<Confirm>, cursor: string | null): Promise<void>;
  finish(): Promise<void>;
}

function openCheckpoints(index: SearchIndex, state: PushState): Checkpoints {
  const confirmations: Promise<void>[] = [];
  let rejection: string | undefined;
  let confirmed = state.cursor;
  let saved = state.cursor;
  let saving = Promise.resolve();
  /** A save can queue behind other work of the engine, so it skips to the latest cursor. */
  const save = async (): Promise<void> => {
    if (saved === confirmed) return;
    saved = confirmed;
    await index.saveState({ ...state, cursor: saved });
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
