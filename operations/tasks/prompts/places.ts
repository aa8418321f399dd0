// Lists the places of a recurring prompt.

import * as z from 'zod';
import { placesOfPrompt } from '../../../catalogue/prompts/prompts.ts';
import { defineTask } from '../task.ts';

export const promptPlaces = defineTask({
  input: z.strictObject({ id: z.string() }),
  run: async ({ store, catalogue }, { id }) => ({
    places: await placesOfPrompt(store, (use) => catalogue.read(false, use), id),
  }),
});
