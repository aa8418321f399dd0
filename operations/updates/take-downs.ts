// Withdraws from public output what its publisher has taken down, and ends that when the file returns.

import { endTakeDown, readTakeDowns, takeDown } from '#pipeline/store/edits/take-downs.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { GoneFile } from '#schemas/replacement.ts';
import type { Place } from '#schemas/updates.ts';
import type { FailedDownload } from '#schemas/web.ts';
import { keyOf } from '#sources/earlier-downloads.ts';
import type { Held, Holdings } from '#sources/holdings.ts';
import { DownloadError, failureAt } from '#sources/web/failures.ts';
import type { TaskContext } from '../archive/context.ts';
import { isPaused, readPlaces } from './places.ts';

interface Losses {
  readonly gone: GoneFile[];
  readonly failures: FailedDownload[];
}

/** For a delivery that has run to its end. */
export async function followTakeDowns(context: TaskContext, holdings: Holdings): Promise<Losses> {
  const { store, catalogue } = context;
  const present = holdings.present();
  for (const mark of await readTakeDowns(store)) if (present.has(mark.file)) await endTakeDown(store, mark);
  const { places } = await readPlaces(store);
  const all = await Array.fromAsync(await holdings.bySource(), (held) => {
    const source = places.find((each) => each.place === held.address && !isPaused(store, each));
    return lossesOf(context, held, source);
  }).finally(catalogue.allChanged);
  return { gone: all.flatMap(({ gone }) => gone), failures: all.flatMap(({ failures }) => failures) };
}

async function lossesOf(context: TaskContext, { address, files }: Held, source: Place | undefined): Promise<Losses> {
  const { store } = context;
  const marked = new Set((await readTakeDowns(store)).map(({ file }) => file));
  const absent = files.filter(({ id, state }) => state !== 'kept' || marked.has(id));
  if (source?.keepsPublic || absent.every(({ id, state }) => state === 'unlisted' && !marked.has(id)))
    return { gone: absent.map(({ id, path }) => ({ id, path })), failures: [] };
  const { replaced, approved } = await standingsOf(context, marked);
  // A person has seen that these vanished with most others, and has let them be.
  const spared = new Set(
    source?.last?.problems.flatMap(({ code, dismissed, document }) =>
      code === 'missing' && dismissed ? document : [],
    ),
  );
  const counted = files.filter(({ id }) => !marked.has(id) && !replaced.has(id) && !spared.has(id));
  const vanished = counted.filter(({ state }) => state === 'vanished').length;
  const isMass = vanished > 1 && vanished > counted.length / 2;
  const gone: GoneFile[] = [];
  for (const { id, path, state } of absent) {
    const isMissing = state === 'vanished' && !marked.has(id) && (isMass || spared.has(id));
    const isNew = state !== 'unlisted' && !isMissing && !marked.has(id);
    if (isNew) await takeDown(store, id, keyOf(address));
    // A draft often goes when its minutes come.
    if (replaced.has(id) || approved.has(id)) continue;
    if (isNew || marked.has(id)) gone.push({ id, path, state: 'taken-down', ...(isNew && { isNew }) });
    else gone.push({ id, path, ...(isMissing && { state: 'missing' }) });
  }
  const message = `${vanished} of its ${counted.length} files have vanished at once, so none of them was withdrawn.`;
  return { gone, failures: isMass ? [failureAt(address, new DownloadError('vanished', message))] : [] };
}

/** The files that are only earlier versions, and the marked ones that a person has approved since. */
async function standingsOf(
  { protectAll }: TaskContext,
  marked: ReadonlySet<string>,
): Promise<Record<'replaced' | 'approved', Set<string>>> {
  // A take-down does not wait for a check that fails.
  const store = await protectAll(null).catch((error: unknown) => {
    if (!(error instanceof MinutebookError)) throw error;
  });
  const files = [...Map.groupBy(Object.values(store?.checked ?? {}), ({ file }) => file)];
  return {
    replaced: new Set(files.flatMap(([file, own]) => (own.every(({ successor }) => successor) ? file : []))),
    approved: new Set(
      files.flatMap(([file, own]) => (marked.has(file) && own.every(({ isTakenDown }) => !isTakenDown) ? file : [])),
    ),
  };
}
