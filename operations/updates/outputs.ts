// Publishes and pushes to the remembered outputs whose inputs have changed.
import fs from 'node:fs';
import path from 'node:path';
import { hasSiteState } from '#exports/site/folder/site-folder.ts';
import { siteVersion } from '#exports/site/version.ts';
import type { Checked, ProtectedStore } from '#pipeline/public/protected-store.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';
import { isSource, type Place, type PlaceResult } from '#schemas/updates.ts';
import type { TaskContext } from '../archive/context.ts';
import { type Call, parseInput } from '../tasks/task.ts';
import { internalInputs, publicInputs } from './inputs.ts';
import { digestOf, isPaused, readPlaces } from './places.ts';
import { type Attempt, failedWith, joinResults, pausedResult, saveResult } from './results.ts';

export interface PlaceHooks {
  /** Called before a source is looked at, and before an output is written. */
  readonly onPlace?: ((place: Pick<Place, 'kind' | 'place'>) => void) | undefined;
}

/** `isComplete` is false if the next update should try again, even though nothing has changed. */
type Written = Pick<Attempt, 'count' | 'problems'> & Sameness & { readonly isComplete: boolean };

interface Sameness {
  /** A website was built again, and no file of it changed. */
  readonly isSame?: boolean | undefined;
}

/** The caller holds the lock. A failure of one output stops no other. `earlier` are the results of this update so far. */
export async function updateEachOutput(
  context: TaskContext,
  force: boolean,
  { signal, onPlace }: Call<PlaceHooks>,
  earlier: readonly PlaceResult[] = [],
): Promise<PlaceResult[]> {
  const { store } = context;
  let check: Promise<ProtectedStore> | undefined;
  let isFresh = true;
  // The first output takes over the check that has found it outdated.
  const protectAll: TaskContext['protectAll'] = (id) => {
    const reused = isFresh && check;
    isFresh = false;
    return reused || context.protectAll(id);
  };
  async function inputsOf({ options }: Place): Promise<string> {
    if (options.all) return internalInputs(store);
    if (check === undefined) [check, isFresh] = [context.protectAll(), true];
    return publicInputs(await check);
  }
  async function attempt(output: Place): Promise<Attempt & Sameness> {
    const { kind, place, options, logo } = output;
    // It may be on a drive that is not connected, or a preview that was thrown away.
    if (kind === 'site' && !isS3Address(place) && !hasSiteState(place))
      throw new MinutebookError('bad_args', 'The website is no longer there. Publish it again, or remove this output.');
    const logoTime = typeof options.logo === 'string' && fs.statSync(options.logo, { throwIfNoEntry: false })?.mtimeMs;
    const stamp = digestOf(siteVersion, options, logo, logoTime, await inputsOf(output));
    if (!force && output.stamps.includes(stamp))
      return { state: 'unchanged', count: output.last?.count ?? 0, problems: [] };
    onPlace?.(output);
    const write = kind === 'site' ? publishTo : pushTo;
    const checked = options.all ? undefined : (await check)?.checked;
    const writing = write({ ...context, protectAll }, output, signal, checked);
    const { problems, isComplete, ...written } = await writing.finally(() => {
      isFresh = false;
    });
    const stamps = isComplete ? [stamp] : [];
    return { state: 'updated', ...written, stamps, problems: problems.map((problem) => ({ ...problem, stamp })) };
  }
  const outputs = (await readPlaces(store)).places.filter((place) => !isSource(place));
  return Array.fromAsync(outputs, async (output) => {
    if (isPaused(store, output)) return pausedResult(output);
    const result: Attempt & Sameness = await attempt(output).catch((error: unknown) => ({
      ...failedWith(error),
      stamps: [],
    }));
    signal.throwIfAborted();
    const saved = await saveResult(store, output, result);
    const before = earlier.find(({ id }) => id === output.id);
    return joinResults(before, result.isSame && !force ? { ...saved, state: 'unchanged' } : saved);
  });
}

async function publishTo(context: TaskContext, { place, options, logo }: Place, signal: AbortSignal): Promise<Written> {
  const { publish } = await import('../tasks/output/publish.ts');
  const { problemsOfSite } = await import('./output-problems.ts');
  await using temporary = logo ? await fs.promises.mkdtempDisposable(temporaryPrefix('minutebook-logo-')) : undefined;
  const given = temporary && { logo: path.join(temporary.path, 'logo') };
  if (given && logo) fs.writeFileSync(given.logo, logo, 'base64');
  const input = parseInput(publish.input, { ...options, ...given, out: place, remember: false });
  const report = await publish.run(context, input, { signal });
  const isSame = report.files.written + report.files.deleted === 0;
  const isComplete = report.withoutPdf.length === 0;
  return { count: report.published, problems: problemsOfSite(report), isSame, isComplete };
}

async function pushTo(
  context: TaskContext,
  { options }: Place,
  signal: AbortSignal,
  checked: Checked | undefined,
): Promise<Written> {
  const { push } = await import('../tasks/output/push.ts');
  const { problemsOfIndex } = await import('./output-problems.ts');
  const summary = await push.run(context, parseInput(push.input, { ...options, remember: false }), { signal });
  return { count: summary.documents, problems: problemsOfIndex(summary, checked), isComplete: !summary.outdated };
}
