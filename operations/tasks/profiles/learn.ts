// Learns a profile in a store, and rolls one back.
import * as z from 'zod';
import { type Learner, openLearner } from '#learning/store/learner.ts';
import { findProfile, replaceProfile, rollBackProfile as rollBack } from '#pipeline/stages/profiles/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { findResult } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Preview } from '#schemas/learning/teaching.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';
import { type Updated, updateDocuments } from './profiles.ts';

interface Hooks extends ProgressHooks {
  readonly onPreview?: (preview: Preview) => void;
}

/** Learns a profile for each template with reviewed documents. Only `apply` stores them and updates the records. */
export const learnInStore = defineTask({
  input: z.strictObject({
    /** Learns only the template of this document. */
    document: z.string().optional(),
    /** Replaces the earlier list. `none` empties it. */
    leaveOut: z.array(z.string()).optional(),
    apply: z.boolean().default(false),
  }),
  async run(context, options, call: Call<Hooks>): Promise<{ profiles: Preview[]; update?: Updated | null }> {
    const { store } = context;
    const learner = openLearner(store);
    const profiles: Preview[] = [];
    const leaveOut = options.leaveOut && (await storedIds(store, options.leaveOut));
    for (const id of await startingDocuments(store, learner, options.document)) {
      const { profile, preview } = await learner.propose({ document: id, leaveOut });
      if (profiles.some(({ hash }) => hash === preview.hash)) continue;
      profiles.push(preview);
      call.onPreview?.(preview);
      if (options.apply) await replaceProfile(store, profile, preview.replaces);
    }
    if (!options.apply) return { profiles };
    const affected = await Array.fromAsync(profiles, ({ name }) => learner.affected(name));
    return { profiles, update: await updateDocuments(context, [...new Set(affected.flat())], call) };
  },
});

async function storedIds(store: Store, named: readonly string[]): Promise<string[]> {
  const ids = named.filter((id) => id !== 'none');
  return Array.fromAsync(ids, async (id) => (await findResult(store, id)).id ?? id);
}

/** One document of each template to learn. */
async function startingDocuments(store: Store, learner: Learner, named: string | undefined): Promise<string[]> {
  if (named !== undefined) return [(await findResult(store, named)).id ?? named];
  const ids = (await learner.queue(Infinity)).templates.flatMap(({ examples }) => examples[0]?.id ?? []);
  if (ids.length > 0) return ids;
  throw new MinutebookError(
    'bad_args',
    `${store.place} has no reviewed document. Review one with \`minutebook review\`, or learn from files with --gold.`,
  );
}

/** Returns to the previous version of a profile, and updates its documents. */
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
