// Imports sample minutes, and picks the record with the most items.
import path from 'node:path';
import * as z from 'zod';
import { completeRun, type RunHooks, type RunPlan } from '#operations/runs/run.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { eachNewContent } from '#pipeline/jobs/intake/local/entries.ts';
import { storedRecord } from '#pipeline/store/records/repository.ts';
import { defaultConfiguration as configuration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Call, defineTask } from '../task.ts';

export const demo = defineTask({
  /** The files are named by their paths below `folder`. */
  input: z.strictObject({ folder: z.string(), files: z.array(z.string()).readonly() }),
  async run({ store, address, jobs, createStore }, { folder, files }, call: Call<RunHooks>) {
    const listed = await listSources(files, null);
    const sources = listed.sources.map((source) => ({ ...source, relative: path.relative(folder, source.path) }));
    await createStore?.();
    const entries: RunPlan['entries'] = (intake) => eachNewContent(sources, intake);
    const plan = { command: 'demo', store: address, configuration, total: sources.length, entries, skipped: [] };
    const run = await completeRun(plan, jobs, call);
    const [best] = run.outcomes.toSorted((one, other) => (other.summary?.items ?? 0) - (one.summary?.items ?? 0));
    if (!best?.id || !best.summary) return { ...run, record: null };
    const record = await storedRecord(store, best.id, buildWith(configuration).version);
    if (record === null) throw new MinutebookError('store_corrupt', 'The sample record is missing from the store.');
    return { ...run, record };
  },
});
