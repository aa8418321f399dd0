// Updates the catalogue and runs the check-up after an import, if that takes little time compared with the import.

import type { CheckUp } from '#catalogue/check-up/schema.ts';
import { reportOn } from '#pipeline/jobs/intake/local/report.ts';
import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { withSettledKind } from '#pipeline/store/records/quality.ts';
import { manyDocuments, prepareForManyDocuments } from '#pipeline/system/config/compiler-flags.ts';
import type { TaskContext } from '../archive/context.ts';
import type { ArchiveOptions } from '../archive/options.ts';
import type { CompletedRun, RunReport } from './run.ts';

/** The store may hold `perNew` documents for each new one and `max` in all. A folder may always hold `folder`. */
const documentLimits = { perNew: 3, folder: 50, max: 20_000 } as const;

/** Null if the store is too large, or if the check-up fails: the import has succeeded all the same. */
export async function checkUpAfterImport(
  { store, address }: Pick<TaskContext, 'store' | 'address'>,
  outcomes: readonly Outcome[],
  signal: AbortSignal,
  watch: ArchiveOptions['watchUpdate'] = (update) => update(() => undefined),
): Promise<CheckUp | null> {
  const added = outcomes
    .filter(({ status }) => status === 'read' || status === 'partly-read')
    .reduce((sum, { summary }) => sum + (summary?.meetings ?? 1), 0);
  const { perNew, folder, max } = documentLimits;
  const limit = Math.min(max, Math.max(perNew * added, isS3Address(address) ? 0 : folder));
  if (limit === 0) return null;
  try {
    const { updatedCheckUp } = await import('#catalogue/check-up/after-import.ts');
    return await watch((show) =>
      updatedCheckUp(store, limit, (done, total) => {
        signal.throwIfAborted();
        if (done === 1 && total >= manyDocuments) prepareForManyDocuments();
        show(done, total);
      }),
    );
  } catch {
    return null;
  }
}

/** Grades the files of a run by the kinds that the check-up has just settled. */
export async function withSettledKinds({ outcomes, report }: CompletedRun, store: Store): Promise<RunReport> {
  const { readOverruledKinds } = await import('#catalogue/kinds/overruled.ts');
  const { ofFile } = await readOverruledKinds(store);
  const settled = outcomes.map(({ summary, ...outcome }) => ({
    ...outcome,
    summary: summary && withSettledKind(summary, ofFile(outcome.id)),
  }));
  const { papers, grades, lookFirst } = reportOn(settled, settled.length);
  const { papers: _own, ...rest } = report;
  return { ...rest, ...(papers !== undefined && { papers }), grades, lookFirst };
}
