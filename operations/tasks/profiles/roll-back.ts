// Returns to the previous version of a profile, and updates its documents.
import * as z from 'zod';
import { openLearner } from '../../../learning/store/learner.ts';
import { findProfile, rollBackProfile as rollBack } from '../../../pipeline/profiles/repository.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';
import { updateDocuments } from './update.ts';

export const rollBackProfile = defineTask({
  input: z.strictObject({ name: z.string() }),
  async run(context, input, call: Call<ProgressHooks>) {
    const { store } = context;
    const profile = await findProfile(store, input.name);
    await rollBack(store, profile);
    const affected = await openLearner(store).affected(profile.name);
    return { name: profile.name, update: await updateDocuments(context, affected, call) };
  },
});
