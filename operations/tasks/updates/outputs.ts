// Publishes and pushes to every website and index that the store remembers.
import * as z from 'zod';
import { lockUpdates } from '#operations/updates/lock.ts';
import { type PlaceHooks, updateEachOutput } from '#operations/updates/outputs.ts';
import { type Call, defineTask } from '../task.ts';

export const updateOutputs = defineTask({
  /** With `force`, also to those whose inputs have not changed. */
  input: z.strictObject({ force: z.boolean().default(false) }),
  async run(context, { force }, call: Call<PlaceHooks>) {
    await using _lock = await lockUpdates(context.store);
    return { outputs: await updateEachOutput(context, force, call) };
  },
});
