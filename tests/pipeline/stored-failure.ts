// Reads the last failure of a given version, whether or not it is current.

import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, readFailure } from '#pipeline/store/records/repository.ts';

export const storedFailure = async (store: Store, id: string, version: string) =>
  readFailure(store, (await documentState(store, id)).failures.get(version) ?? null);
