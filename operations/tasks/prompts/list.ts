// Lists the telephone numbers, e-mail addresses and closures that recur, and the batches that made items public.

import * as z from 'zod';
import type { ReadCatalogue } from '../../../catalogue/database.ts';
import { readLogs } from '../../../catalogue/look-alikes/logs.ts';
import { listPrompts, openingsIn } from '../../../catalogue/prompts/prompts.ts';
import type { PromptList } from '../../../schemas/edits/prompts.ts';
import { promptPlace } from '../../../schemas/edits/prompts.ts';
import { defineTask } from '../task.ts';

export const prompts = defineTask({
  input: z.strictObject({
    document: promptPlace.shape.document.optional().describe('only its prompts, and no openings'),
  }),
  async run({ store, catalogue }, { document }): Promise<PromptList> {
    const read: ReadCatalogue = (use) => catalogue.read(false, use);
    await catalogue.caughtUp();
    return {
      prompts: await listPrompts(store, read, document),
      openings: document ? [] : openingsIn(await readLogs(store, read)),
    };
  },
});
