// Updates the full catalogue from the store's logs, and lists the whole store only now and then.
// How far the logs were read is kept beside the catalogue.
import fs from 'node:fs';
import * as z from 'zod';
import { editedSince } from '#pipeline/store/edits/recent.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { eventsAfter, logSizes } from '#pipeline/store/records/run-log.ts';

const position = z.object({
  /** When the store was last listed, in milliseconds. */
  listed: z.number(),
  /** The number of the last note of an edit. */
  edit: z.int(),
  /** The bytes that were read of each run log. */
  runs: z.record(z.string(), z.int()),
  /** Files that were taken in. A worker's line may come a moment after their records. */
  waiting: z.array(z.string()),
});
type Position = z.infer<typeof position>;

/** Milliseconds after which a listing mends what a crash has left out of the logs. */
export const listingInterval = 900_000;
/** Above this many files, listing the store is cheaper than looking each one up. */
const maxLookups = 200;
const maxWaiting = 10;

const positionFile = (catalogue: string): string => `${catalogue.replace(/\.sqlite$/, '')}.position`;

/** Makes the next update list the store. */
export const forgetPosition = (catalogue: string): void => fs.rmSync(positionFile(catalogue), { force: true });

/** `update` takes in the given files, or all. `also` are those that the caller has changed itself. */
export async function updateFromLogs(
  store: Store,
  catalogue: string,
  also: readonly string[],
  update: (only: readonly string[] | undefined) => Promise<unknown>,
): Promise<void> {
  const file = positionFile(catalogue);
  const before = readPosition(file);
  const age = Date.now() - (before?.listed ?? 0);
  const { last: edit, files } = await editedSince(store, before?.edit ?? -1);
  const [only, waiting] = [new Set([...also, ...(files ?? []), ...(before?.waiting ?? [])]), new Set(before?.waiting)];
  const isFollowed = before !== undefined && files !== null && age >= 0 && age < listingInterval;
  const runs = isFollowed ? new Map(Object.entries(before.runs)) : await logSizes(store);
  for (const event of isFollowed ? await eventsAfter(store, runs) : []) {
    if (event.event === 'taken') waiting.add(event.id);
    if (event.event === 'taken' || event.event === 'done') only.add(event.id);
    if (event.event === 'done') waiting.delete(event.id);
  }
  const isListed = !isFollowed || only.size > maxLookups;
  const next: Position = {
    listed: isListed ? Date.now() : before.listed,
    edit,
    runs: Object.fromEntries(runs),
    waiting: isFollowed ? [...waiting].slice(-maxWaiting) : [],
  };
  await update(isListed ? undefined : [...only]);
  fs.writeFileSync(file, JSON.stringify(next));
}

/** One that is missing or half written costs a listing. */
function readPosition(file: string): Position | undefined {
  try {
    return position.parse(JSON.parse(fs.readFileSync(file, 'utf8')));
  } catch {
    return undefined;
  }
}
