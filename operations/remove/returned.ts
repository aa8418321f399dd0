// After an import: deals with the files that have the words of a removed document.

import { reportOn } from '#pipeline/jobs/intake/local/report.ts';
import type { Skipped, Source } from '#pipeline/readers/formats/source.ts';
import { isReturnHold } from '#pipeline/stages/edits/added-corrections.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { TaskContext } from '../archive/context.ts';
import type { CompletedRun } from '../runs/run.ts';

const warning = 'It revises a document that was removed, so it stays out. To get it, import this file by itself.';

/** Erases those that nobody has asked for, and counts them as skipped. The privacy check withholds the others. */
export async function eraseReturned(
  { store, catalogue, protectAll }: TaskContext,
  run: CompletedRun,
  isUnasked: (source: Source) => boolean,
): Promise<CompletedRun> {
  const read = run.outcomes.filter(({ status }) => status === 'read' || status === 'partly-read');
  if (read.length === 0 || (await Array.fromAsync(store.list(keys.allRemovedWords))).length === 0) return run;
  const { findReturns } = await import('#catalogue/versions/removed.ts');
  await protectAll(null);
  const found = await findReturns(store, (use) => catalogue.read(false, use));
  const returns = read.flatMap((outcome) => {
    const own = found.find(({ meeting }) => meeting.record.file.sha256 === outcome.id);
    return own ? { ...own, outcome } : [];
  });
  // The other meetings of a volume were not removed.
  const erased = returns.filter(
    ({ isSure, meeting, outcome }) => isSure && !meeting.range && isUnasked(outcome.source),
  );
  const ids = new Set(erased.map(({ meeting }) => meeting.record.id));
  const { planRemoval } = await import('./plan.ts');
  const { removeFiles } = await import('./remove.ts');
  const plans = (await Array.fromAsync(ids, (id) => planRemoval(store, id))).filter((plan) => plan !== null);
  if (plans.length > 0)
    await removeFiles(store, plans, { isRepeated: true, catalogue: catalogue.customFile() }, protectAll);
  catalogue.allChanged();
  const { left = [], outcomes = [] } = Object.groupBy(run.outcomes, ({ id }) =>
    id && ids.has(id) ? 'left' : 'outcomes',
  );
  const revised = new Set(erased.flatMap(({ meeting, isRevised }) => (isRevised ? meeting.record.id : [])));
  const named = new Set([...ids, ...(run.report.returned ?? []).map(({ id }) => id)]);
  const returned = returns.flatMap(({ meeting: { record, log }, outcome }) => {
    const correction = log.find((entry) => isReturnHold(entry) && !entry.undone)?.number;
    return correction && !named.has(record.id) ? { name: outcome.source.name, id: record.id, correction } : [];
  });
  const report = {
    ...run.report,
    ...reportOn(outcomes, outcomes.length),
    skipped: [
      ...run.report.skipped,
      ...left.map(
        ({ id, source: { path } }): Skipped => ({
          path,
          reason: 'removed before',
          ...(revised.has(id ?? '') && { warning }),
        }),
      ),
    ],
    ...(returned.length > 0 && { returned: [...(run.report.returned ?? []), ...returned] }),
  };
  return {
    ...run,
    outcomes,
    report,
    sources: run.sources.filter((each) => !left.some(({ source }) => source === each)),
  };
}
