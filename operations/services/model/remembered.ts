// Keeps the last model and run options of the local app in the store. They only fill in its forms, and hold no key.

import { parseStored } from '#pipeline/store/objects/json.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { isReadOnly, orCorruption } from '#pipeline/system/system-errors.ts';
import { type Remembered, remembered } from './schemas.ts';

/** Damaged settings count as none, so that they can be entered again. */
export async function readRemembered(store: Store): Promise<Remembered | null> {
  const key = keys.modelSettings;
  const found = await orCorruption(store.get(key).then((bytes) => bytes && parseStored(remembered, bytes, key)));
  return found instanceof Error ? null : found;
}

/** A read-only store keeps none. */
export async function remember(store: Store, settings: Remembered): Promise<void> {
  try {
    await store.delete(keys.modelSettings);
    await store.putIfAbsent(keys.modelSettings, Buffer.from(JSON.stringify(remembered.parse(settings))));
  } catch (error) {
    if (!isReadOnly(error)) throw error;
  }
}
