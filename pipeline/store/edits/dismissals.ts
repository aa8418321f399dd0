// Remembers the doubts and recurring prompts that a user has dismissed. Each is an empty object, named by its id.
import type { Store } from '../objects/store.ts';

const prefix = 'links/dismissed/';

export async function readDismissals(store: Store): Promise<Set<string>> {
  return new Set(await Array.fromAsync(store.list(prefix), ({ key }) => key.slice(prefix.length)));
}

export async function isDismissed(store: Store, id: string): Promise<boolean> {
  return (await store.stat(prefix + id)) !== null;
}

export async function dismiss(store: Store, id: string): Promise<void> {
  await store.putIfAbsent(prefix + id, new Uint8Array());
}

export async function undoDismissal(store: Store, id: string): Promise<void> {
  await store.delete(prefix + id);
}
