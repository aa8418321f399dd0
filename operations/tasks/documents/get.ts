// The current record of a document, by its id or a unique start of it.
import * as z from 'zod';
import { findDocument, readRecord } from '../../../pipeline/store/records/repository.ts';
import type { MinutesRecord } from '../../../schemas/record.ts';
import { defineTask } from '../task.ts';

export const get = defineTask({
  input: z.strictObject({ id: z.string() }),
  async run({ store }, { id }): Promise<MinutesRecord | null> {
    const document = await findDocument(store, id);
    return (await readRecord(store, document?.record ?? null))?.record ?? null;
  },
});
