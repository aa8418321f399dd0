// Lets all clients of a process make one request at a time to each host, since several sources may share one.
import PQueue from 'p-queue';

export interface Turn {
  /** `next` is the earliest time for its next request. */
  readonly host: { next: number };
  end(): void;
}

const hosts = new Map<string, { readonly queue: PQueue; next: number }>();

/** Waits until the earlier requests to the host have ended. */
export function takeTurn(name: string, signal: AbortSignal): Promise<Turn> {
  const host = hosts.getOrInsertComputed(name, () => ({ queue: new PQueue({ concurrency: 1 }), next: 0 }));
  return new Promise((resolve, reject) => {
    host.queue.add(() => new Promise<void>((end) => resolve({ host, end })), { signal }).catch(reject);
  });
}
