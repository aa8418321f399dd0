// Extracts outdated documents again and reports how their facts change. Only `apply` stores the new records.
import * as z from 'zod';
import { documentsWhere } from '#exports/selection/where.ts';
import { upgradeProfiles } from '#operations/earlier/profiles.ts';
import { watchApprovals } from '#operations/runs/approvals.ts';
import { jobsOption, readingOptions } from '#operations/runs/options.ts';
import type { Difference } from '#pipeline/jobs/reextract/differences.ts';
import { reextract as extractAgain, type Reextracted, selectOutdated } from '#pipeline/jobs/reextract/reextract.ts';
import { keptOptions } from '#pipeline/stages/edits/kept-options.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';

interface Hooks extends ProgressHooks {
  readonly onDocument?: (done: Reextracted) => void;
}

export const reextract = defineTask({
  input: readingOptions.extend({
    /** An SQL condition. */
    where: z.string().default('true'),
    apply: z.boolean().default(false),
    /** False leaves `results` empty, for a caller that takes each document as it comes. */
    keepResults: z.boolean().default(true),
    jobs: jobsOption,
  }),
  async run({ store, address, catalogue, ...context }, options, { signal, startProgress, onDocument }: Call<Hooks>) {
    const { apply, jobs = context.jobs } = options;
    const configuration = resolveConfiguration(options);
    const ids = await documentsWhere(await catalogue.currentFile(false), options.where, signal);
    const { profiles, warnings } = await upgradeProfiles(store, apply, signal);
    context.warn(warnings);
    const { chosen, upToDate } = await selectOutdated(
      store,
      ids,
      buildWith(configuration),
      keptOptions(store, options),
    );
    const listLostApprovals = await watchApprovals(store, apply ? chosen : []);
    const tally: Tally = { documents: 0, unchanged: 0, failed: 0, changes: {}, results: [] };
    const progress = startProgress?.(chosen.length);
    const { stop, outcomes } = await extractAgain({
      store: address,
      documents: chosen,
      configuration,
      jobs,
      signal,
      apply,
      profiles,
      onDocument(done) {
        progress?.add();
        count(tally, done);
        if (options.keepResults) tally.results.push(resultOf(done));
        onDocument?.(done);
      },
    }).finally(progress?.end);
    if (apply) catalogue.allChanged();
    const lostApprovals = await listLostApprovals(stop !== null);
    const report = { applied: apply, upToDate, ...tally, ...(lostApprovals.length > 0 && { lostApprovals }) };
    return { report, stop, outcomes, warnings };
  },
});

interface Tally {
  documents: number;
  unchanged: number;
  failed: number;
  /** By kind of fact. */
  readonly changes: Record<string, Record<Difference['change'], number>>;
  readonly results: ReturnType<typeof resultOf>[];
}

function count(tally: Tally, { outcome, differences }: Reextracted): void {
  tally.documents += 1;
  if (outcome.status === 'failed') tally.failed += 1;
  if (differences?.length === 0) tally.unchanged += 1;
  for (const { kind, change } of differences ?? []) {
    tally.changes[kind] ??= { added: 0, removed: 0, altered: 0 };
    tally.changes[kind][change] += 1;
  }
}

function resultOf({ document: { id, name, version }, outcome: { status, fault, summary }, differences }: Reextracted) {
  return { id, name, before: version, status, fault, profile: summary?.profile, differences };
}
