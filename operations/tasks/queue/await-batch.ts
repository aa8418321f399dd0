// Waits until every document of a batch has its result.
import { setTimeout as sleep } from 'node:timers/promises';
import { type BatchStatus, statusOfBatch } from '#pipeline/jobs/intake/batch-status.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Call } from '../task.ts';

/** Milliseconds between two looks into the store; its listings take about a second for 50,000 documents. */
const lookEvery = { small: 500, large: 5_000 };
/** Documents from which a batch is large. */
const large = 1_000;
/** Seconds between two reports of progress. */
const reportEvery = 10;

export interface BatchHooks {
  readonly onWaiting?: (status: BatchStatus) => void;
}

/** After an interruption, it gives the status as it is. */
export async function awaitBatch(store: Store, batch: string, call: Call<BatchHooks>): Promise<BatchStatus> {
  const { signal, onWaiting } = call;
  let told = performance.now();
  for (;;) {
    const status = await statusOfBatch(store, batch);
    if (status.left === 0 || signal.aborted) return status;
    if (performance.now() - told > reportEvery * 1000) {
      onWaiting?.(status);
      told = performance.now();
    }
    const pause = status.documents < large ? lookEvery.small : lookEvery.large;
    await sleep(pause, undefined, { signal }).catch(() => undefined);
  }
}
