import * as z from 'zod';
import { upgradeProfiles } from '#operations/earlier/profiles.ts';
import { watchApprovals } from '#operations/runs/approvals.ts';
import { jobsOption, readingOptions } from '#operations/runs/options.ts';
import { type CompletedRun, completeRun, emptyRun, type RunHooks, type RunPlan } from '#operations/runs/run.ts';
import { eachStored } from '#pipeline/jobs/intake/local/entries.ts';
import { keptOptions } from '#pipeline/stages/edits/kept-options.ts';
import { updateAllCurrentKeys } from '#pipeline/store/records/current-keys.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { selectForRetry } from '#pipeline/store/records/retry-selection.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { ignoreReadOnly } from '#pipeline/system/system-errors.ts';
import { errorCode } from '#schemas/failure.ts';
import { type Call, defineTask } from '../task.ts';

export const retry = defineTask({
  input: readingOptions.extend({ code: errorCode.optional(), jobs: jobsOption }),
  async run({ store, address, catalogue, jobs, warn }, options, call: Call<RunHooks>): Promise<CompletedRun> {
    const configuration = resolveConfiguration(options);
    const upgrade = await upgradeProfiles(store, true, call.signal);
    const { code, limits } = options;
    // Most limits cost a document some of its pages instead of failing it.
    const partlyRead = code === undefined ? limits !== undefined : code === 'partial';
    const optionsOf = keptOptions(store, options);
    const documents = await selectForRetry(store, buildWith(configuration).version, {
      code,
      partlyRead,
      versionOf: async (document) => buildWith(await optionsOf(document)).version,
    });
    const warnings = warn(upgrade.warnings);
    await updateAllCurrentKeys(store, call.signal).catch(ignoreReadOnly);
    if (documents.length === 0) return { ...(await emptyRun(store)), warnings };
    const plan: RunPlan = {
      command: 'retry',
      store: address,
      configuration,
      optionsOf,
      total: documents.length,
      entries: (intake) => eachStored(documents, intake),
      skipped: [],
      lostApprovals: await watchApprovals(store, documents),
    };
    return { ...(await completeRun(plan, options.jobs ?? jobs, call).finally(catalogue.allChanged)), warnings };
  },
});

/** Processes one failed document again, and waits for the result. */
export const retryDocument = defineTask({
  input: z.strictObject({
    id: z.string(),
    /** The server's. A document that has a record keeps the options of its import. */
    configuration: z.custom<Configuration>(),
  }),
  async run({ store, rebuilder }, { id, configuration }): Promise<{ readonly id: string } | null> {
    const { originalSize, record } = await documentState(store, id);
    if (originalSize === null) return null;
    await rebuilder.rebuild(id, record === null ? configuration : undefined);
    return { id };
  },
});
