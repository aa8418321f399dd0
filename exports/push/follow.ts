// Repeats a push until it is aborted.
import { setTimeout as sleep } from 'node:timers/promises';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type PushOrder, type PushSummary, pushChanges } from './push.ts';
import { EngineAway } from './retry.ts';

export interface FollowOptions {
  readonly intervalMilliseconds: number;
  /** Runs each push. */
  readonly push?: typeof pushChanges;
  /** Called after the first push, and after each that found changes. */
  onPush(summary: PushSummary): void;
  onRetry(message: string): void;
}

/** Milliseconds without the lock of the output. Another run asks for it at least every two seconds. */
const enginePause = 5_000;

/**
 * Waits through an outage of the engine, and after the first push also through one of the store, and while an archive
 * mask is being added. Rejects when the order's signal is aborted, or on a permanent error.
 */
export async function followChanges(order: PushOrder, options: FollowOptions): Promise<never> {
  const { push = pushChanges } = options;
  let [hasBegun, isFirst] = [false, true];
  async function beforeWrite(): Promise<void> {
    if (!hasBegun) await order.beforeWrite?.();
    hasBegun = true;
  }
  for (;;) {
    let pause = options.intervalMilliseconds;
    try {
      const summary = await push({ ...order, reset: !!order.reset && !hasBegun, beforeWrite });
      if (isFirst || summary.documents > 0) options.onPush(summary);
      isFirst = false;
    } catch (error) {
      const isPassing =
        error instanceof MinutebookError && (error.row.retry === 'backoff' || error.code === 'conflict');
      // Each failed request to the engine has been reported.
      if (error instanceof EngineAway) pause = enginePause;
      else if (isPassing && !isFirst) options.onRetry(error.message);
      else throw error;
    }
    await sleep(pause, undefined, { signal: order.signal });
  }
}
