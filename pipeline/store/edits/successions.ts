// Stores that one document has replaced another. This outlasts the run logs, and the removal of the earlier document.
//
//   successions/<later>.<earlier>   empty
import type { Store } from '../objects/store.ts';

/** Both are ids of documents. */
export interface Succession {
  readonly earlier: string;
  readonly later: string;
}

const prefix = 'successions/';
const keyOf = ({ earlier, later }: Succession): string => `${prefix}${later}.${earlier}`;

export async function storeSuccession(store: Store, succession: Succession): Promise<void> {
  await store.putIfAbsent(keyOf(succession), new Uint8Array());
}

export const deleteSuccession = (store: Store, succession: Succession): Promise<void> =>
  store.delete(keyOf(succession));

export async function readSuccessions(store: Store): Promise<Succession[]> {
  const objects = await Array.fromAsync(store.list(prefix));
  return objects.flatMap(({ key }) => {
    const [, later, earlier] = /\/([0-9a-f]{64})\.([0-9a-f]{64})$/.exec(key) ?? [];
    return later && earlier ? { earlier, later } : [];
  });
}
