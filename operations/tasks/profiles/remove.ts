// Stops using a profile. Its records stay as they are.
import * as z from 'zod';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { removeProfile as deactivate, findProfile } from '../../../pipeline/profiles/repository.ts';
import { defineTask } from '../task.ts';

export const removeProfile = defineTask({
  input: z.strictObject({ name: z.string() }),
  async run({ store }, input): Promise<{ name: string; hash: string }> {
    const { name, hash, active } = await findProfile(store, input.name);
    if (!active) throw new MinutebookError('bad_args', `That version of "${name}" was already replaced or removed.`);
    await deactivate(store, { name, hash });
    return { name, hash };
  },
});
