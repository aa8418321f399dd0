// Processes one failed document again, and waits for the result.
import * as z from 'zod';
import type { Configuration } from '../../../pipeline/config/configuration.ts';
import { documentState } from '../../../pipeline/store/records/repository.ts';
import { defineTask } from '../task.ts';

export const retryDocument = defineTask({
  input: z.strictObject({
    id: z.string(),
    /** The server's. A document that has a record keeps the options of its import. */
    configuration: z.custom<Configuration>(),
  }),
  async run({ store, rebuilder }, { id, configuration }): Promise<{ readonly id: string } | null> {
    const { originalSize, record } = await documentState(store, id);
    if (originalSize === null) return null;
    await rebuilder.rebuild(id, record === null ? configuration : undefined);
    return { id };
  },
});
