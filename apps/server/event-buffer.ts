// Batches the events of the workers for one subscriber.
import type { Intake } from '#pipeline/jobs/intake/intake.ts';
import type { WatchEvent } from '#pipeline/jobs/queue/watch.ts';

export interface EventBuffer extends Disposable {
  /** The events since the last call. Waits up to `seconds` for the first, or until the server closes. */
  next(seconds: number): Promise<readonly WatchEvent[]>;
}

export function bufferEvents(intake: Intake, closing: AbortSignal): EventBuffer {
  const events: WatchEvent[] = [];
  let arrival = Promise.withResolvers<void>();
  const wake = (): void => arrival.resolve();
  const unsubscribe = intake.subscribe((event) => {
    events.push(event);
    wake();
  });
  closing.addEventListener('abort', wake);
  return {
    async next(seconds) {
      arrival = Promise.withResolvers();
      const timer = setTimeout(wake, seconds * 1000);
      if (events.length === 0 && !closing.aborted) await arrival.promise;
      clearTimeout(timer);
      return events.splice(0);
    },
    [Symbol.dispose]() {
      unsubscribe();
      closing.removeEventListener('abort', wake);
    },
  };
}
