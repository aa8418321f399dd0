// Says whether the store has a document's original, and a record of it.

import { documentState } from '../../../pipeline/store/records/repository.ts';
import { defineTask } from '../task.ts';
import { byId } from './ids.ts';

export const documentParts = defineTask({
  input: byId,
  async run({ store }, { id }) {
    const { originalSize, record } = await documentState(store, id);
    return { originalSize, hasRecord: record !== null };
  },
});
