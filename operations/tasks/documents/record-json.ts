// Gives the current record of a document as JSON, or its public view. Null if there is none.

import { readCurrentView } from '#pipeline/public/view.ts';
import { documentState, readRecord } from '#pipeline/store/records/repository.ts';
import { defineTask, publicFlag } from '../task.ts';
import { byId } from './stored.ts';

export const recordJson = defineTask({
  input: byId.extend({ public: publicFlag }),
  async run({ store, protect }, { id, public: isPublic }): Promise<Uint8Array | null> {
    if (!isPublic) return (await readRecord(store, (await documentState(store, id)).record))?.json() ?? null;
    let view = await readCurrentView(await protect(), id);
    // Another process may just have made this record.
    if (view?.outdated) view = await readCurrentView(await protect(id), id);
    return view?.record ? Buffer.from(JSON.stringify(view.record)) : null;
  },
});
