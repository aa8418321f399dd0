// Gives the text that the evidence in a record refers to. Null if there is no record.

import { documentState, readRecord, readText } from '../../../pipeline/store/records/repository.ts';
import { defineTask } from '../task.ts';
import { byId } from './ids.ts';

export const canonicalText = defineTask({
  input: byId,
  async run({ store }, { id }): Promise<Uint8Array | null> {
    const { record } = await documentState(store, id);
    const loaded = await readRecord(store, record);
    return record && loaded && readText(store, loaded.record, record.version);
  },
});
