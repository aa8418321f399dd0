import { optionsWithPaddle } from '../../../pipeline/config/build.ts';
import { buildWith } from '../../../pipeline/config/current-build.ts';
import { resolveConfiguration } from '../../../pipeline/config/options.ts';
import { eachStored } from '../../../pipeline/intake/local/entries.ts';
import { selectForRetry } from '../../../pipeline/store/records/retry-selection.ts';
import { errorCode } from '../../../schemas/failure.ts';
import { watchApprovals } from '../../runs/approvals.ts';
import { jobsOption, readingOptions } from '../../runs/options.ts';
import { upgradeProfiles } from '../../runs/profile-upgrade.ts';
import { type CompletedRun, completeRun, emptyRun, type RunHooks, type RunPlan } from '../../runs/run.ts';
import { type Call, defineTask } from '../task.ts';
import type { Warning } from '../warning.ts';

export const retry = defineTask({
  input: readingOptions.extend({ code: errorCode.optional(), jobs: jobsOption }),
  async run({ store, address, catalogue, jobs, warn }, options, call: Call<RunHooks>): Promise<CompletedRun> {
    const configuration = resolveConfiguration(options);
    const upgrade = await upgradeProfiles(store, true, call.signal);
    const { code, limits } = options;
    // Most limits cost a document some of its pages instead of failing it.
    const partlyRead = code === undefined ? limits !== undefined : code === 'partial';
    const { documents, otherOptions } = await selectForRetry(store, buildWith(configuration).version, {
      code,
      partlyRead,
      alike: optionsWithPaddle(configuration),
    });
    const warnings = warn([...upgrade.warnings, ...(otherOptions > 0 ? [skippedWarning(otherOptions)] : [])]);
    if (documents.length === 0) return { ...(await emptyRun(store)), warnings };
    const plan: RunPlan = {
      command: 'retry',
      store: address,
      configuration,
      total: documents.length,
      entries: (intake) => eachStored(documents, intake),
      skipped: [],
      lostApprovals: await watchApprovals(store, documents),
    };
    return { ...(await completeRun(plan, options.jobs ?? jobs, call).finally(catalogue.allChanged)), warnings };
  },
});

const skippedWarning = (count: number): Warning => ({
  code: 'other_options',
  message:
    `Skipping ${count.toLocaleString('en')} outdated or pending ${count === 1 ? 'document' : 'documents'} imported with other options. ` +
    'Run retry with those options, or `minutebook reextract --apply` to use the defaults.',
});
