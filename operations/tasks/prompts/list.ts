// The questions that a review asks, and their places.
import * as z from 'zod';
import type { ReadCatalogue } from '#catalogue/database.ts';
import { readLogs } from '#catalogue/look-alikes/logs.ts';
import { listPrompts, openingsIn, placesOfPrompt } from '#catalogue/prompts/prompts.ts';
import { type PromptList, promptPlace } from '#schemas/edits/prompts.ts';
import { defineTask } from '../task.ts';

/** Lists the telephone numbers, e-mail addresses and closures that recur, and the batches that made items public. */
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

/** Lists the places of a recurring prompt. */
export const promptPlaces = defineTask({
  input: z.strictObject({ id: z.string() }),
  run: async ({ store, catalogue }, { id }) => ({
    places: await placesOfPrompt(store, (use) => catalogue.read(false, use), id),
  }),
});
