// Withdraws from public output what its publisher no longer shows, and lets the version count that it does show.
import { withOrder } from '#catalogue/versions/changes.ts';
import { changeVersions } from '#catalogue/versions/repository.ts';
import { noteEditOfMany } from '#pipeline/store/edits/recent.ts';
import { endTakeDown, readTakeDowns, type TakeDown, takeDown } from '#pipeline/store/edits/take-downs.ts';
import type { GoneFile, RestoredFile, SourceChanges } from '#schemas/replacement.ts';
import type { Place } from '#schemas/updates.ts';
import type { FailedDownload } from '#schemas/web.ts';
import { keyOf } from '#sources/earlier-downloads.ts';
import { type HeldFile, type Holdings, sightingOf } from '#sources/holdings.ts';
import { DownloadError, failureAt } from '#sources/web/failures.ts';
import type { TaskContext } from '../archive/context.ts';
import { type HeldMeetings, readHeldMeetings, unlessOurs } from './held-meetings.ts';
import { changePlace, isPaused, readPlaces } from './places.ts';

export type Losses = Pick<SourceChanges, 'gone' | 'restored' | 'unchecked'> & {
  readonly failedDownloads?: readonly FailedDownload[];
};

const month = 30 * 86_400_000;

const isOverwritten = ({ places }: HeldFile): boolean => places.every(({ reply }) => reply === 'other');
const isLinked = ({ places }: HeldFile): boolean => places.some((each) => each.reply === 'file' && each.isLinked);
const hasLostLink = ({ places }: HeldFile): boolean =>
  places.some((each) => each.isLinked === false) && !places.some((each) => each.isLinked && each.reply !== 'other');
const hasReturned = ({ places }: HeldFile): boolean =>
  places.some((each) => each.reply === 'file' && (each.isLinked || !each.needsLink));

/** For a delivery that has run to its end. Gives the losses of each of its addresses. */
export async function followTakeDowns(context: TaskContext, holdings: Holdings): Promise<Losses[]> {
  const { store, catalogue } = context;
  const { places } = await readPlaces(store);
  const all = await Array.fromAsync(holdings.starts, (address) => {
    const source = places.find((each) => each.place === address && !isPaused(store, each));
    return lossesOf(context, address, holdings.filesAt(address), source);
  }).finally(catalogue.allChanged);
  // A version that counts again takes over the corrections at once.
  if (all.some(({ restored }) => restored?.length)) await context.protectAll(null).catch(unlessOurs);
  return all;
}

async function lossesOf(context: TaskContext, address: string, files: HeldFile[], source?: Place): Promise<Losses> {
  const { store } = context;
  const { keepsPublic, last } = source ?? {};
  const marks = Map.groupBy(await readTakeDowns(store), ({ file }) => file);
  const back = new Map(files.filter(hasReturned).flatMap(({ id }) => marks.get(id)?.map((mark) => [id, mark]) ?? []));
  const isMarked = (id: string): boolean => marks.has(id) && !back.has(id);
  const seen = Map.groupBy(files, (file) => (isMarked(file.id) ? 'marked' : sightingOf(file, () => false)));
  const overdue = await noteUnseen(context, source, keepsPublic ? [] : (seen.get('unknown') ?? []));
  const down = seen.get('marked')?.filter(({ id }) => marks.get(id)?.some(({ wasReplaced }) => !wasReplaced)) ?? [];
  const absent = seen.get('gone') ?? [];
  const unlinked = files.filter((file) => hasLostLink(file) && !isMarked(file.id) && !absent.includes(file));
  const kept = [...unlinked, ...(keepsPublic ? [...down, ...absent.filter((each) => !isOverwritten(each))] : [])];
  const gone: GoneFile[] = kept.map(({ id, path }) => ({ id, path }));
  const open = keepsPublic ? [] : [...absent, ...down, ...overdue];
  if (open.length + back.size === 0 && !files.some(({ isPutBack }) => isPutBack)) return { gone };

  const held = await readHeldMeetings(context, absent);
  const lost = absent.filter((file) => sightingOf(file, (place) => held.isFollowed(file.id, place)) === 'gone');
  // A draft often goes when its minutes come, and an agenda gives them its address.
  const counts = (file: HeldFile): boolean =>
    !held.isReplaced(file.id) && !(isOverwritten(file) && held.isOutdone(file.id));
  const { missing, failedDownloads } = vanishedAtOnce(
    address,
    files.filter((file) => !isMarked(file.id) && counts(file)),
    keepsPublic ? [] : lost.filter((file) => !isUndone(file, held)),
    last,
  );
  const fresh = lost.filter((file) => (keepsPublic ? isUndone(file, held) : !missing.includes(file)));
  const restored = await restoreShown(context, held, files, { fresh, down: keepsPublic ? [] : down, back });
  for (const id of back.keys()) for (const mark of marks.get(id) ?? []) await endTakeDown(store, mark);
  if (keepsPublic) return { gone, restored };
  for (const file of fresh) await takeDown(store, file.id, keyOf(address), !counts(file));
  const displaced = new Set(
    held.versions.flatMap((each) => (restored.some(({ id }) => id === each.id) ? each.successorFile : [])),
  );
  const told = (all: readonly HeldFile[], more: Partial<GoneFile>): GoneFile[] =>
    all.filter((file) => counts(file) && !displaced.has(file.id)).map(({ id, path }) => ({ id, path, ...more }));
  return {
    gone: [
      ...told(unlinked, {}),
      ...told(fresh, { state: 'taken-down', isNew: true }),
      ...told(down, { state: 'taken-down' }).filter(({ id }) => !held.isApproved(id)),
      ...told(missing, { state: 'missing' }),
    ],
    restored,
    unchecked: told(overdue, {}),
    failedDownloads,
  };
}

/** An earlier version has been put back in its place. */
const isUndone = ({ id, places }: HeldFile, { versions }: HeldMeetings): boolean =>
  versions.some(
    ({ file, successorFile }) => successorFile === id && places.some(({ followers }) => followers.includes(file)),
  );

/** Remembers since when nobody can tell of these files, and returns those for which that is a month. */
async function noteUnseen({ store }: TaskContext, source: Place | undefined, files: HeldFile[]): Promise<HeldFile[]> {
  const unseen = Object.fromEntries(files.map(({ id }) => [id, source?.unseen?.[id] ?? new Date().toISOString()]));
  if (source && JSON.stringify(unseen) !== JSON.stringify(source.unseen ?? {}))
    await changePlace(store, source.id, (place) => ({ ...place, unseen }));
  return files.filter(({ id }) => Date.now() - Date.parse(unseen[id] ?? '') >= month);
}

/** If most of the `counted` files are `lost`, the site has been rebuilt or has broken, and none of them is withdrawn. */
function vanishedAtOnce(
  address: string,
  counted: readonly HeldFile[],
  lost: readonly HeldFile[],
  last: Place['last'],
): { missing: HeldFile[]; failedDownloads: FailedDownload[] } {
  // A person has seen that these vanished with most others, and has let them be.
  const spared = new Set(
    last?.problems.flatMap((each) => (each.code === 'missing' && each.dismissed ? each.document : [])),
  );
  const all = new Set(counted.filter(({ id }) => !spared.has(id)));
  const vanished = lost.filter(({ places }) => places.every(({ reply }) => reply !== 'deleted'));
  const { length } = vanished.filter((file) => all.has(file));
  if (length <= Math.max(1, all.size / 2))
    return { missing: vanished.filter(({ id }) => spared.has(id)), failedDownloads: [] };
  const message = `${length} of its ${all.size} files have vanished at once, so none of them was withdrawn.`;
  return { missing: vanished, failedDownloads: [failureAt(address, new DownloadError('vanished', message))] };
}

interface Changes {
  /** The files that have gone now, and those that had gone before. */
  readonly fresh: readonly HeldFile[];
  readonly down: readonly HeldFile[];
  /** The marks of those that have returned. */
  readonly back: ReadonlyMap<string, TakeDown>;
}

/** The order changes only when a file comes or goes, so a person's later choice holds. */
async function restoreShown(
  { store }: TaskContext,
  { versions, isApproved }: HeldMeetings,
  files: readonly HeldFile[],
  { fresh, down, back }: Changes,
): Promise<RestoredFile[]> {
  const shown = new Map(files.filter(isLinked).map((file) => [file.id, file]));
  const due = versions.filter(({ file, successorFile, successorArrival, isOrdered }) => {
    const mark = back.get(file);
    const isLast = ({ id }: HeldFile): boolean => id === successorFile;
    // It had lost its place only because it was gone.
    const wasLast = isOrdered && mark?.wasReplaced === false && successorArrival < mark.time;
    return (
      shown.has(file) && (fresh.some(isLast) || wasLast || (mark && down.some(isLast) && !isApproved(successorFile)))
    );
  });
  const chosen = [...Map.groupBy(due, ({ successor }) => successor).values()].flatMap((own) => own.slice(0, 1));
  // Of versions that nothing had ordered, the publisher has left one.
  const absent = new Set([...fresh, ...down].map(({ id }) => id));
  const unordered = versions.filter(({ isUnordered, successorFile }) => isUnordered && shown.has(successorFile));
  const settled = [...Map.groupBy(unordered, ({ successor }) => successor)].flatMap(([last, own]) =>
    own.every(({ file }) => absent.has(file)) ? [[...own.map(({ id }) => id), last]] : [],
  );
  const orders = [...settled, ...chosen.map(({ id, successor }) => [successor, id])];
  if (orders.length === 0) return [];
  await changeVersions(store, (stored) => orders.reduce((all, ids) => withOrder(all, ids), stored));
  await noteEditOfMany(store);
  return chosen.map(({ id, file }) => ({ id, path: shown.get(file)?.path ?? '', counts: true }));
}
