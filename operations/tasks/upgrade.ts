// Takes every step of an upgrade that needs no judgement. Each can be repeated, so an interrupted upgrade is run again.

import * as z from 'zod';
import { answerIn } from '#pipeline/jobs/intake/publication-answer.ts';
import { readAnswers } from '#pipeline/store/edits/publication-answers.ts';
import { completeArrivals } from '#pipeline/store/records/arrivals.ts';
import { updateAllCurrentKeys } from '#pipeline/store/records/current-keys.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import type { TaskContext } from '../archive/context.ts';
import { convertSources } from '../earlier/sources.ts';
import type { RunHooks } from '../runs/run.ts';
import { isUpgradeDue } from '../upgrade/due.ts';
import { listChecks, readFindings, saveFindings, survey } from '../upgrade/survey.ts';
import { retry } from './process/retry.ts';
import { answerPublication } from './publication/answer.ts';
import { allFiles } from './publication/selected-files.ts';
import { verify } from './store/verify.ts';
import { type Call, defineTask } from './task.ts';
import { updateOutputs } from './updates/outputs.ts';

interface Hooks extends RunHooks {
  /** Asks whether the public may see the files that have no answer. */
  readonly askPublication?: (files: number) => Promise<PublicationAnswer | undefined>;
}

const flag = z.boolean().optional();
const input = z.strictObject({ alreadyPublic: flag, needsApproval: flag, byWording: flag });

export const upgrade = defineTask({
  input,
  async run(context, options, call: Call<Hooks>) {
    const { store, catalogue } = context;
    const { signal } = call;
    if ((await readFindings(store, 'before')) === null) {
      const found = await survey(store, 'before', signal);
      signal.throwIfAborted();
      await saveFindings(store, 'before', found);
    }
    await convertSources(store);
    await completeArrivals(store);
    const answered = await answerMissing(context, answerIn(options), call);
    const run = await retry.run(context, retry.input.parse({}), call);
    const unfinished = { isFinished: false, answered, run, faults: [], outputs: [], checks: [] };
    if (run.stop !== null || signal.aborted) return unfinished;
    await catalogue.caughtUp();
    await context.protectAll(null);
    await updateAllCurrentKeys(store, signal);
    const { faults } = await verify.run(context, { repair: false }, call);
    const { outputs } = await updateOutputs.run(context, { force: false }, { signal });
    const found = await survey(store, 'after', signal);
    if (signal.aborted) return unfinished;
    await saveFindings(store, 'after', found);
    return { isFinished: true, answered, run, faults, outputs, checks: await listChecks(store) };
  },
});

/** Returns the number of files that got the answer. A file that has ever had one keeps what it has. */
async function answerMissing(
  context: TaskContext,
  given: PublicationAnswer | undefined,
  call: Call<Hooks>,
): Promise<number> {
  const answers = await readAnswers(context.store);
  const documents = [...(await allFiles(context.store))].filter((file) => !answers.has(file));
  if (documents.length === 0) return 0;
  const answer = given ?? (await call.askPublication?.(documents.length));
  return answer ? (await answerPublication.run(context, { answer, documents }, call)).changed : 0;
}

export const upgradeChecks = defineTask({
  input: z.strictObject({}),
  run: async ({ store }) => ({ isDue: await isUpgradeDue(store), checks: await listChecks(store) }),
});
