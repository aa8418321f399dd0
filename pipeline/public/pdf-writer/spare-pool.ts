// Keeps the processes of a closed PDF writer for the next one, since a new process takes half a second to start.
import type { SandboxPool } from '#pipeline/system/processes/sandbox/sandbox-pool.ts';

const keptMilliseconds = 30_000;

const holders = new Set<object>();
let spare: { readonly size: number; readonly pool: SandboxPool; readonly timer: NodeJS.Timeout } | undefined;

/** A pool is kept only while something holds it. Returns the function that lets go, and closes it after the last. */
export function holdSparePool(): () => Promise<void> {
  const holder = {};
  holders.add(holder);
  return async () => {
    holders.delete(holder);
    if (holders.size === 0) await takeSparePool()?.close();
  };
}

/** The caller has the pool to itself. Without a `size`, any will do. */
export function takeSparePool(size = spare?.size): SandboxPool | undefined {
  if (!spare || spare.size !== size) return undefined;
  const { pool, timer } = spare;
  clearTimeout(timer);
  spare = undefined;
  return pool;
}

/** The pool must be idle. */
export async function keepOrClose(pool: SandboxPool, size: number): Promise<void> {
  if (holders.size === 0 || spare) return pool.close();
  // Nothing waits for this close, so a folder that cannot be removed must not end the process.
  const expire = (): unknown =>
    takeSparePool()
      ?.close()
      .catch(() => undefined);
  spare = { size, pool, timer: setTimeout(expire, keptMilliseconds).unref() };
}
