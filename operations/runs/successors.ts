// After an import: gives renamed files their names, lets new files take over, and reports what they have replaced.

import type { EarlierVersion } from '#catalogue/versions/lists.ts';
import { compareWithEarlier, type Delivery, type Differences } from '#pipeline/jobs/intake/earlier-deliveries.ts';
import { reportOn } from '#pipeline/jobs/intake/local/report.ts';
import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import type { Source } from '#pipeline/readers/formats/source.ts';
import { hasInputs } from '#pipeline/store/edits/repository.ts';
import { documentState, readRecord } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type {
  LostCorrection,
  Replacement,
  RestoredFile,
  SourceChanges,
  UnorderedVersions,
} from '#schemas/replacement.ts';
import type { TaskContext } from '../archive/context.ts';
import { eraseReturned } from '../remove/returned.ts';
import type { CompletedRun } from './run.ts';

interface Finished extends Delivery {
  /** The ids of the files that were read for the first time. */
  readonly files: readonly string[];
  /** Those that the intake has found by their page images. */
  readonly replacements?: readonly Replacement[] | undefined;
}

export async function withSourceChanges(
  context: TaskContext,
  finished: CompletedRun,
  paths: readonly string[],
  unchanged: readonly string[],
  isUnasked: (source: Source) => boolean,
): Promise<CompletedRun> {
  const run = (await eraseReturned(context, finished, isUnasked).catch(unlessOurs)) ?? finished;
  const { runId = '', outcomes, report } = run;
  const files = outcomes.flatMap(({ id, status }) => (id && (status === 'read' || status === 'partly-read') ? id : []));
  const listed = [...report.skipped, ...run.sources].map(({ path }) => path);
  const { moved, ...found } = await sourceChanges(context, {
    runId,
    paths,
    listed,
    unchanged,
    files,
    replacements: report.replacements,
  });
  const unordered = (await unorderedAmong(context, outcomes, files).catch(unlessOurs)) ?? [];
  const changes = { ...found, ...(unordered.length > 0 && { unordered }) };
  if (moved.length === 0) return { ...run, report: { ...report, ...changes } };
  // Their records were made again only for the address.
  const counted = outcomes.map(
    (each): Outcome =>
      each.summary && moved.includes(each.id ?? '') ? { ...each, status: 'known', summary: null } : each,
  );
  return { ...run, outcomes: counted, report: { ...report, ...reportOn(counted, counted.length), ...changes } };
}

export async function sourceChanges(
  context: TaskContext,
  delivery: Finished,
): Promise<SourceChanges & Pick<Differences, 'moved'>> {
  const differences = await compareWithEarlier(context.store, delivery).catch(unlessOurs);
  const { renamed = [], gone = [], moved = [], hasEarlier, overwriting = [] } = differences ?? {};
  for (const { id } of renamed) await context.rebuilder.rebuild(id).catch(unlessOurs);
  const files = delivery.files.filter((id) => !moved.includes(id));
  const { fresh, known = [] } = Object.groupBy(overwriting, ({ file }) => (files.includes(file) ? 'fresh' : 'known'));
  const restored = (known.length > 0 && (await restoredAmong(context, known).catch(unlessOurs))) || [];
  const mayReplace = hasEarlier && files.length > 0 && (fresh || (await mayHaveVersions(context)));
  const found = (mayReplace && (await replacementsBy(context, files).catch(unlessOurs))) || [];
  const ids = new Set(found.map(({ id }) => id));
  const replacements = [...found, ...(delivery.replacements ?? []).filter(({ id }) => !ids.has(id))];
  return {
    moved,
    ...(replacements.length > 0 && { replacements }),
    ...(restored.length > 0 && { restored }),
    ...(renamed.length > 0 && { renamed }),
    ...(gone.length > 0 && { gone }),
  };
}

/** The catalogue is brought up to date only if it has such versions, or two of the `read` files may be versions. */
async function unorderedAmong(
  { store, catalogue }: TaskContext,
  outcomes: readonly Outcome[],
  read: readonly string[],
): Promise<UnorderedVersions[]> {
  if (outcomes.length < 2) return [];
  const meetings = await Array.fromAsync(read, async (id) => {
    const loaded = await orCorruption(readRecord(store, (await documentState(store, id)).record));
    const record = loaded instanceof Error ? undefined : loaded?.record;
    return record?.meeting.date && !isPaperKind(record.documentKind)
      ? { date: record.meeting.date, body: record.meeting.body }
      : [];
  });
  const days = [...Map.groupBy(meetings.flat(), ({ date }) => date).values()].filter(({ length }) => length > 1);
  const mayBeVersions = days.length > 0 && (await mayHaveOneBody(days));
  if (!mayBeVersions && read.length === outcomes.length) return [];
  const { unorderedVersions } = await import('#catalogue/versions/lists.ts');
  if (!mayBeVersions && !(await catalogue.readAsShown(unorderedVersions))?.length) return [];
  const ids = new Set(outcomes.map(({ id }) => id));
  return (await catalogue.read(false, unorderedVersions)).filter(({ id }) => ids.has(id));
}

/** True if two meetings of any of these days may be of one body. */
async function mayHaveOneBody(days: readonly (readonly { readonly body: string | null }[])[]): Promise<boolean> {
  const { mayBeOneName } = await import('#catalogue/versions/comparison.ts');
  return days.some((own) =>
    own.some(({ body }, at) =>
      own.slice(0, at).some((other) => !body || !other.body || mayBeOneName(body, other.body)),
    ),
  );
}

/** An old copy may come from a backup, or undo a mistake. Only a person can tell which. */
async function restoredAmong({ catalogue }: TaskContext, files: Differences['overwriting']): Promise<RestoredFile[]> {
  const { earlierVersions } = await import('#catalogue/versions/lists.ts');
  return (await catalogue.read(false, earlierVersions)).flatMap(({ id, file, successorFile, isOrdered }) => {
    const own = files.find((each) => each.file === file && each.before === successorFile);
    return own && !isOrdered ? { id, path: own.relative } : [];
  });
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
  const { earlierVersions, lostItems } = await import('#catalogue/versions/lists.ts');
  const wanted = new Set(files);
  const { versions, shortened } = await catalogue.read(false, (db) => {
    const versions = earlierVersions(db).filter(
      ({ cameFirst, successorFile }) => cameFirst && wanted.has(successorFile),
    );
    return { versions, shortened: lostItems(db, versions) };
  });
  if (versions.length === 0) return [];
  const store = await protectAll(null);
  const lost = await lostCorrectionsOf({ store, protectAll }, versions);
  const { readProtected } = await import('#catalogue/protection/meeting.ts');
  const bySuccessor = Map.groupBy(versions, ({ successor }) => successor);
  return Array.fromAsync(bySuccessor, async ([id, earlier]): Promise<Replacement> => {
    const notCarried = lost.get(id);
    return {
      name: earlier[0]?.successorPath ?? '',
      id,
      replaces: earlier.map((each) => each.id),
      earlierNames: earlier.map(({ path }) => path),
      ...(notCarried && { notCarried }),
      ...(shortened.has(id) && { lostItems: shortened.get(id) }),
      ...((await readProtected(store, id))?.record.review?.lostMasks && { isWithheld: true }),
    };
  });
}

/** By the id of the last version: the corrections of these earlier ones that it lacks, and that nobody has dismissed. */
export async function lostCorrectionsOf(
  { store, protectAll }: Pick<TaskContext, 'store' | 'protectAll'>,
  versions: readonly EarlierVersion[],
): Promise<Map<string, LostCorrection[]>> {
  const corrected = Map.groupBy(
    versions.filter(({ isCorrected }) => isCorrected),
    ({ successor }) => successor,
  );
  if (corrected.size === 0) return new Map();
  const { notCarried } = await import('#catalogue/versions/taking-over/corrections.ts');
  const { dismissed } = await (await import('#catalogue/versions/repository.ts')).readVersions(store);
  await protectAll(null).catch(unlessOurs);
  const all = await Array.fromAsync(corrected, async ([id, earlier]) => {
    const lost = await notCarried(
      store,
      id,
      earlier.map((each) => each.id),
    );
    return [id, lost.filter(({ key }) => !dismissed.includes(key))] as const;
  });
  return new Map(all.filter(([, lost]) => lost.length > 0));
}
