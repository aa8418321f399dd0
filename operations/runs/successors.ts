// After an import: gives renamed files their names, lets new files take over, and reports what they have replaced.

import { MinutebookError } from '../../pipeline/errors.ts';
import { compareWithEarlier, type Delivery } from '../../pipeline/intake/earlier-deliveries.ts';
import { hasInputs } from '../../pipeline/store/edits/repository.ts';
import type { Replacement, SourceChanges } from '../../schemas/replacement.ts';
import type { TaskContext } from '../archive/context.ts';
import type { CompletedRun } from './run.ts';

interface Finished extends Delivery {
  /** The ids of the files that were read for the first time. */
  readonly files: readonly string[];
  /** Those that the intake has found by their page images. */
  readonly replacements?: readonly Replacement[] | undefined;
}

export async function withSourceChanges(
  context: TaskContext,
  run: CompletedRun,
  paths: readonly string[],
  unchanged?: readonly string[],
): Promise<CompletedRun> {
  const { runId = '', outcomes, report } = run;
  const files = outcomes.flatMap(({ id, status }) => (id && (status === 'read' || status === 'partly-read') ? id : []));
  const listed = [...report.skipped, ...run.sources].map(({ path }) => path);
  const changes = await sourceChanges(context, {
    runId,
    paths,
    listed,
    unchanged,
    files,
    replacements: report.replacements,
  });
  return { ...run, report: { ...report, ...changes } };
}

export async function sourceChanges(context: TaskContext, delivery: Finished): Promise<SourceChanges> {
  const differences = await compareWithEarlier(context.store, delivery).catch(unlessOurs);
  const { renamed = [], gone = [], hasEarlier, hasReusedPlaces } = differences ?? {};
  for (const { id } of renamed) await context.rebuilder.rebuild(id).catch(unlessOurs);
  const mayReplace = hasEarlier && delivery.files.length > 0 && (hasReusedPlaces || (await mayHaveVersions(context)));
  const found = (mayReplace && (await replacementsBy(context, delivery.files).catch(unlessOurs))) || [];
  const ids = new Set(found.map(({ id }) => id));
  const replacements = [...found, ...(delivery.replacements ?? []).filter(({ id }) => !ids.has(id))];
  return {
    ...(replacements.length > 0 && { replacements }),
    ...(renamed.length > 0 && { renamed }),
    ...(gone.length > 0 && { gone }),
  };
}

/** The import has succeeded all the same, and the privacy check repeats the work before any output. */
function unlessOurs(error: unknown): undefined {
  if (!(error instanceof MinutebookError)) throw error;
}

/** Building the first catalogue can take minutes, so that is done only if somebody has edited a file. */
async function mayHaveVersions({ store, catalogue }: TaskContext): Promise<boolean> {
  return (await catalogue.readAsShown(() => true).catch(unlessOurs)) ?? (await hasInputs(store));
}

/** The meetings of these files that have taken over from versions which came before them. */
export async function replacementsBy(
  { catalogue, protectAll }: Pick<TaskContext, 'catalogue' | 'protectAll'>,
  files: readonly string[],
): Promise<Replacement[]> {
  const { earlierVersions } = await import('../../catalogue/versions/earlier.ts');
  const versions = (await catalogue.read(false, earlierVersions)).filter(({ cameFirst }) => cameFirst);
  const wanted = new Set(files);
  const bySuccessor = Map.groupBy(
    versions.filter(({ successorFile }) => wanted.has(successorFile)),
    ({ successor }) => successor,
  );
  if (bySuccessor.size === 0) return [];
  const store = await protectAll(null);
  const { notCarried } = await import('../../catalogue/versions/taking-over/corrections.ts');
  return Array.fromAsync(bySuccessor, async ([id, earlier]): Promise<Replacement> => {
    const replaces = earlier.map((each) => each.id);
    const lost = await notCarried(store, id, replaces);
    return {
      name: earlier[0]?.successorPath ?? '',
      id,
      replaces,
      earlierNames: earlier.map(({ path }) => path),
      ...lost,
    };
  });
}
