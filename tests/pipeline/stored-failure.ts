// Reads the last failure of a given version, whether or not it is current.
import { documentState, readFailure } from '../../pipeline/records/repository.ts';
import type { Store } from '../../pipeline/store/store.ts';

export const storedFailure = async (store: Store, id: string, version: string) =>
  readFailure(store, (await documentState(store, id)).failures.get(version) ?? null);
