// Reads a stored profile, by its name or its hash.
import * as z from 'zod';
import { findProfile, readStoredProfile } from '../../../pipeline/profiles/repository.ts';
import { defineTask } from '../task.ts';

export const profile = defineTask({
  input: z.strictObject({ name: z.string() }),
  run: async ({ store }, { name }) => readStoredProfile(store, await findProfile(store, name)),
});
