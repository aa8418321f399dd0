// Notes the arrivals of a run.
import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import {
  type Arrival,
  completeArrivals,
  digestOfPlace,
  placeDigits,
  readArrivals,
  storeArrival,
  type Whereabouts,
} from '#pipeline/store/records/arrivals.ts';
import type { RunLog } from '#pipeline/store/records/run-log.ts';
import type { InputFile } from './files/input-files.ts';

export const whereaboutsOf = (file: InputFile, { name, relative = name }: Original): Whereabouts => ({
  place: ('open' in file || file.isFromElsewhere ? file.path : path.resolve(file.path)).normalize('NFC'),
  relative: relative.normalize('NFC'),
});

/** Milliseconds for which a queue keeps the list of all arrivals. A server gets each upload by itself. */
const listingLifetime = 60_000;
const listings = new WeakMap<Store | RunLog, { readonly expires: number; readonly arrivals: Promise<Arrival[]> }>();

/** For an import, those before it. It may lack the latest arrivals of other processes, and have those of removed files. */
export function earlierArrivals(store: Store, log: RunLog): Promise<readonly Arrival[]> {
  const [owner, lifetime] = log.start.kind === 'import' ? [log, Infinity] : [store, listingLifetime];
  const known = listings.get(owner);
  if (known && performance.now() < known.expires) return known.arrivals;
  const arrivals = completeArrivals(store).then(() => readArrivals(store));
  arrivals.catch(() => listings.delete(owner));
  listings.set(owner, { expires: performance.now() + lifetime, arrivals });
  return arrivals;
}

function arrivalNow({ start }: RunLog, { sha256: file, size }: Pick<Original, 'sha256' | 'size'>): Arrival {
  return { ...start, file, size, time: new Date().toISOString(), place: '0', name: '0' };
}

/** `pagesOf` are the ids of stored files whose page images it has. True if the file is new to its place. */
export async function noteArrival(
  store: Store,
  log: RunLog,
  file: InputFile,
  original: Original,
  pagesOf: readonly string[],
): Promise<boolean> {
  await completeArrivals(store);
  const [own, where] = [await readArrivals(store, [original.sha256]), whereaboutsOf(file, original)];
  const now = arrivalNow(log, original);
  for (const id of pagesOf) await storeArrival(store, own, { ...now, kind: 'pages', place: id.slice(0, placeDigits) });
  const arrival = { ...now, place: digestOfPlace(where.place), name: digestOfPlace(where.relative) };
  if (!(await storeArrival(store, own, arrival, { ...where, saved: await savedAt(file) }))) return false;
  (await listings.get(store)?.arrivals)?.push(arrival);
  return true;
}

/** Unknown for an object in a bucket and an entry of a ZIP file. */
async function savedAt(file: InputFile): Promise<string | undefined> {
  if ('open' in file) return file.saved;
  if (file.entry) return undefined;
  const time = file.isFromElsewhere
    ? new Date(file.modified ?? '')
    : (await stat(file.file ?? file.path).catch(() => null))?.mtime;
  return time?.toJSON() ?? undefined;
}

/** For a file without a record that is about to be read. If it came with an earlier run, it is news only now. */
export async function noteAttempt(store: Store, log: RunLog, original: Original): Promise<void> {
  await completeArrivals(store);
  const own = await readArrivals(store, [original.sha256]);
  if (own.some(({ run }) => run !== log.start.run))
    await storeArrival(store, own, { ...arrivalNow(log, original), kind: 'again' });
}
