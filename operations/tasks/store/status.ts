// Counts the read, failed, unfinished and outdated documents of a store.
import * as z from 'zod';
import { countJobs } from '../../../assist/runs/jobs.ts';
import { readOverruledKinds } from '../../../catalogue/kinds/overruled.ts';
import { defaultConfiguration } from '../../../pipeline/config/configuration.ts';
import { buildWith } from '../../../pipeline/config/current-build.ts';
import { statusOf } from '../../../pipeline/store/records/status.ts';
import { outdatedProfiles } from '../../runs/profile-upgrade.ts';
import { defineTask } from '../task.ts';

export const status = defineTask({
  input: z.strictObject({}),
  async run({ store }) {
    const { ofRecord, gradedPapers } = await readOverruledKinds(store);
    const counts = await statusOf(store, buildWith(defaultConfiguration).version, ofRecord);
    const papers = gradedPapers > 0 ? { gradedPapers } : {};
    return { ...counts, ...papers, modelJobs: await countJobs(store), warnings: await outdatedProfiles(store) };
  },
});
