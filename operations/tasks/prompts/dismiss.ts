// Dismisses a recurring prompt for the whole archive, or restores it.

import * as z from 'zod';
import { defineTask } from '../task.ts';
import { setDismissed } from './answers.ts';

export const dismissPrompt = defineTask({
  input: z.strictObject({ id: z.string(), restore: z.boolean().default(false) }),
  run: async ({ store, catalogue }, { id, restore }) => ({
    places: await setDismissed(store, (use) => catalogue.read(false, use), id, !restore),
  }),
});
