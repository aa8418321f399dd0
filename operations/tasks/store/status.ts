// The state of the store: its documents, failures, last report and health.
import * as z from 'zod';
import { countJobs } from '#assist/runs/jobs.ts';
import { readOverruledKinds } from '#catalogue/kinds/overruled.ts';
import { outdatedProfiles } from '#operations/earlier/profiles.ts';
import { repairHistories } from '#operations/repair.ts';
import { rejectedFiles } from '#pipeline/jobs/intake/files/rejected.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { isReachable, probeConcurrentWrites } from '#pipeline/store/objects/probe.ts';
import { currentFailures, statusOf } from '#pipeline/store/records/status.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { defineTask } from '../task.ts';

/** Counts the read, failed, unfinished and outdated documents of a store. */
export const status = defineTask({
  input: z.strictObject({}),
  async run({ store }) {
    const { ofRecord, gradedPapers } = await readOverruledKinds(store);
    const counts = await statusOf(store, buildWith(defaultConfiguration).version, ofRecord);
    const papers = gradedPapers > 0 ? { gradedPapers } : {};
    return { ...counts, ...papers, modelJobs: await countJobs(store), warnings: await outdatedProfiles(store) };
  },
});

/** Lists the documents whose last attempt failed, and the files that were rejected before they became documents. */
export const failures = defineTask({
  input: z.strictObject({ onlyRejected: z.boolean().default(false) }),
  run: async ({ store }, { onlyRejected }) => ({
    failures: onlyRejected ? [] : await Array.fromAsync(currentFailures(store)),
    rejected: await rejectedFiles(store),
  }),
});

// Keeps the whole text of the latest report that was too long to show.

export const saveReport = defineTask({
  input: z.strictObject({ text: z.string() }),
  async run({ store }, { text }): Promise<void> {
    await store.delete(keys.lastReport);
    await store.putIfAbsent(keys.lastReport, Buffer.from(text));
  },
});

export const lastReport = defineTask({
  input: z.strictObject({}),
  async run({ store }): Promise<string | null> {
    const bytes = await store.get(keys.lastReport);
    return bytes && Buffer.from(bytes).toString();
  },
});

/** Checks that a bucket enforces conditional writes, on which every store relies. */
export const probeWrites = defineTask({ input: z.strictObject({}), run: ({ store }) => probeConcurrentWrites(store) });

/** Says whether the store answers. */
export const storeIsReachable = defineTask({ input: z.strictObject({}), run: ({ store }) => isReachable(store) });

/** Takes in both sides of sync conflicts, and accepts the loss of missing corrections. */
export const repair = defineTask({
  input: z.strictObject({}),
  run: async (context) => ({ repaired: (await Array.fromAsync(repairHistories(context))).length }),
});
