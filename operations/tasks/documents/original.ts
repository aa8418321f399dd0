// Opens the original PDF of a document, or a range of its bytes. Null if there is none.

import * as z from 'zod';
import { keys } from '../../../pipeline/store/objects/keys.ts';
import { nameInResult } from '../../../pipeline/store/records/backlog.ts';
import { documentState } from '../../../pipeline/store/records/repository.ts';
import { defineTask } from '../task.ts';
import { byId } from './ids.ts';

export const original = defineTask({
  input: byId.extend({ range: z.strictObject({ start: z.int(), end: z.int() }).optional() }),
  async run({ store }, { id, range }) {
    const document = await documentState(store, id);
    // A viewer asks for many ranges, which need no file name and so no record.
    const name = (range ? null : await nameInResult(store, document)) ?? `${id}.pdf`;
    const pieces = await store.open(keys.original(document.fileId), range);
    return pieces && { name, pieces };
  },
});
