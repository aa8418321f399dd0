import { buildWith } from '../../../pipeline/config/current-build.ts';
import { resolveConfiguration } from '../../../pipeline/config/options.ts';
import { keptOptions } from '../../../pipeline/edits/kept-options.ts';
import { eachStored } from '../../../pipeline/intake/local/entries.ts';
import { updateAllCurrentKeys } from '../../../pipeline/store/records/current-keys.ts';
import { selectForRetry } from '../../../pipeline/store/records/retry-selection.ts';
import { ignoreReadOnly } from '../../../pipeline/system-errors.ts';
import { errorCode } from '../../../schemas/failure.ts';
import { watchApprovals } from '../../runs/approvals.ts';
import { jobsOption, readingOptions } from '../../runs/options.ts';
import { upgradeProfiles } from '../../runs/profile-upgrade.ts';
import { type CompletedRun, completeRun, emptyRun, type RunHooks, type RunPlan } from '../../runs/run.ts';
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
