// The pool behind document workers, PDF readers and OCR processes: one task per process, first come first served.
import { addAbortListener, setMaxListeners } from 'node:events';
import { Pool } from 'tarn';

export interface PooledProcess {
  /** False once it has exited, was killed, or is due for replacement. */
  isReusable(): boolean;
  /** Resolves when the process has exited. */
  end(): Promise<unknown>;
}

export interface ProcessPool<Process> {
  /**
   * Runs `task` in the next free slot. `current` returns the slot's process, and replaces it if it is not reusable, so a
   * retry after a crash gets a new one. Rejects with the abort reason if `signal` aborts or the pool closes during the wait.
   */
  use<Result>(task: (current: () => Process) => Promise<Result>, signal?: AbortSignal): Promise<Result>;
  /** Ends every process, busy or not. */
  close(): Promise<void>;
}

interface Slot<Process> {
  process: Process | null;
}

/** An idle server gives its memory back after this long; a restart costs under a second. */
const defaultIdleMillis = 5 * 60_000;

/** The longest timer Node supports. Tasks have time limits of their own, so waiting needs none. */
const acquireTimeoutMillis = 2 ** 31 - 1;

/** Opens a pool of up to `size` processes, each started on first use. */
export function openProcessPool<Process extends PooledProcess>(
  size: number,
  start: () => Process,
  idleTimeoutMillis: number = defaultIdleMillis,
): ProcessPool<Process> {
  const running = new Set<Process>();
  const closing = new AbortController();
  setMaxListeners(0, closing.signal);
  const end = async (process: Process | null): Promise<void> => {
    if (process === null) return;
    await process.end();
    running.delete(process);
  };
  const slots = new Pool<Slot<Process>>({
    create: async () => ({ process: null }),
    destroy: (slot) => end(slot.process),
    min: 0,
    max: size,
    idleTimeoutMillis,
    acquireTimeoutMillis,
  });
  const processOf = (slot: Slot<Process>): Process => {
    closing.signal.throwIfAborted();
    if (slot.process?.isReusable()) return slot.process;
    void end(slot.process);
    slot.process = start();
    running.add(slot.process);
    return slot.process;
  };
  return {
    async use(task, signal) {
      const slot = await acquire(slots, signal ? AbortSignal.any([signal, closing.signal]) : closing.signal);
      try {
        return await task(() => processOf(slot));
      } finally {
        // A process that is due for replacement gives its memory back now, not at the next task.
        if (slot.process?.isReusable() === false) {
          void end(slot.process);
          slot.process = null;
        }
        slots.release(slot);
      }
    },
    async close() {
      closing.abort();
      await Promise.all([...running].map(end));
      await slots.destroy();
    },
  };
}

/** An aborted request keeps its turn and passes the slot on: tarn's own abort can leave later requests waiting. */
function acquire<Resource>(pool: Pool<Resource>, signal: AbortSignal): Promise<Resource> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const listener = addAbortListener(signal, () => reject(signal.reason));
    pool.acquire().promise.then((resource) => {
      listener[Symbol.dispose]();
      if (signal.aborted) pool.release(resource);
      else resolve(resource);
    }, reject);
  });
}
