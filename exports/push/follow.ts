// Repeats a push until it is aborted.
import { setTimeout as sleep } from 'node:timers/promises';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type PushOrder, type PushSummary, pushChanges } from './push.ts';

export interface FollowOptions {
  readonly intervalMilliseconds: number;
  /** Runs each push. */
  readonly push?: typeof pushChanges;
  /** Called after the first push, and after each that found changes. */
  onPush(summary: PushSummary): void;
  onRetry(message: string): void;
}

/**
 * Waits through an outage of the store, and while an archive mask is being added. Rejects when the order's signal is
 * aborted, or on a permanent error.
 */
export async function followChanges(order: PushOrder, options: FollowOptions): Promise<never> {
  const { push = pushChanges } = options;
  options.onPush(await push(order));
  for (;;) {
    await sleep(options.intervalMilliseconds, undefined, { signal: order.signal });
    try {
      const summary = await push({ ...order, reset: false, beforeWrite: undefined });
      if (summary.documents > 0) options.onPush(summary);
    } catch (error) {
      if (!(error instanceof MinutebookError) || (error.row.retry !== 'backoff' && error.code !== 'conflict'))
        throw error;
      options.onRetry(error.message);
    }
  }
}
