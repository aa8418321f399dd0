// Tells whether a store has, or has removed, a document that is known by the start of its id.
import type { Store } from '../objects/store.ts';

/** All `starts` have the same length. */
export async function knowsAny(store: Store, starts: readonly string[]): Promise<boolean> {
  const [wanted, length] = [new Set(starts), starts[0]?.length ?? 0];
  for (const folder of ['originals/', 'removals/ids/', 'records/'])
    for await (const { key } of store.list(folder))
      if (wanted.has(key.slice(folder.length, folder.length + length))) return true;
  return false;
}
