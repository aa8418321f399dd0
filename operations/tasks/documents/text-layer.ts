// Gives the lines and words of a document's pages. Null if there is no record.

import { textLayerReader } from '../../../pipeline/review/text-layers.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { defineTask } from '../task.ts';
import { byId } from './ids.ts';

/** Each reader keeps the layers that were used last. */
const readers = new WeakMap<Store, ReturnType<typeof textLayerReader>>();

export const textLayer = defineTask({
  input: byId,
  run({ store }, { id }) {
    const read = readers.get(store) ?? textLayerReader(store);
    readers.set(store, read);
    return read(id);
  },
});
