// Compares a finished import with the earlier ones from the same folders and buckets.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { withParents } from '#pipeline/readers/formats/source.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { storeNewName } from '#pipeline/store/originals/new-name.ts';
import {
  digestOfPlace,
  isDelivered,
  readArrivals,
  readWhereabouts,
  type Whereabouts,
} from '#pipeline/store/records/arrivals.ts';
import { arrivalsIn } from '#pipeline/store/records/logged-arrivals.ts';
import { documentState, readRecord } from '#pipeline/store/records/repository.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { GoneFile, RenamedFile } from '#schemas/replacement.ts';

export interface Delivery {
  readonly runId: string;
  /** The files, folders and `s3://` addresses that the user named. */
  readonly paths: readonly string[];
  /** The paths of the files that were found there, also of the skipped and refused ones. */
  readonly listed: readonly string[];
  /** Those that were not imported again, because they are as before. A ZIP file stands for all in it. */
  readonly unchanged?: readonly string[] | undefined;
}

export interface Differences {
  readonly renamed: RenamedFile[];
  readonly gone: GoneFile[];
  /** The ids of the files that the store had before, and that have come from a new web address. */
  readonly moved: readonly string[];
  readonly hasEarlier: boolean;
  /** The files that have arrived where another was the last to come, whose id is `before`. */
  readonly overwriting: readonly (Placed & { readonly before: string })[];
}

type Placed = Whereabouts & { readonly file: string };

const placeOf = (file: string): string => (isS3Address(file) ? file : path.resolve(file)).normalize('NFC');

/** Stores the new names. The caller makes the records of those files again. */
export async function compareWithEarlier(
  store: Store,
  { runId, paths, listed, unchanged = [] }: Delivery,
): Promise<Differences> {
  const taken = await arrivalsIn(store, keys.run(runId));
  const same = new Set(unchanged.map(placeOf));
  const stored = (await readArrivals(store)).filter(isDelivered);
  // The log gets its first line after the run has started.
  const earlier = stored.filter(({ time }) => taken[0] === undefined || time < taken[0].run);
  const latest = new Map(earlier.map(({ place, file }) => [place, file]));
  const staying = new Set([
    ...taken.map(({ file, place }) => file + digestOfPlace(place)),
    ...[...same].map(digestOfPlace).map((place) => latest.get(place) + place),
  ]);
  // Only the paths of files that may have left a place are read.
  const unsettled = new Set(earlier.flatMap(({ file, place }) => (staying.has(file + place) ? [] : file)));
  const present = new Set([...taken.map(({ place }) => place), ...listed.map(placeOf), ...same]);
  const roots = paths.map((root) => placeOf(root).replace(/[/\\]?$/, isS3Address(root) ? '/' : path.sep));
  const wanted = earlier.filter(({ file }) => roots.length > 0 && unsettled.has(file));
  const found = await readWhereabouts(store, wanted);
  const inside = wanted.flatMap((arrival): Placed | [] => {
    const where = found.get(arrival);
    return where && roots.some((root) => where.place.startsWith(root)) ? { ...where, file: arrival.file } : [];
  });
  const last = inside.filter(({ file, place }) => latest.get(digestOfPlace(place)) === file);
  const now: Placed[] = [...last.filter(({ place }) => withParents(place).some((each) => same.has(each))), ...taken];
  for (const { place } of now) present.add(place);
  const isEmpty = ({ place }: Placed): boolean => !present.has(place) && (isS3Address(place) || !existsSync(place));
  const [before, after] = [inside, now].map((all) => Map.groupBy(all, ({ file }) => file));
  const renamed: RenamedFile[] = [];
  for (const [id, own] of after ?? []) {
    const left = before?.get(id)?.filter(({ place }) => !own.some((each) => each.place === place)) ?? [];
    const from = left.length > 0 ? await currentName(store, id) : null;
    const [to] = own.map(({ relative }) => relative);
    // A copy under a second name is no new name.
    if (!from || !to || own.some(({ relative }) => relative === from)) continue;
    if (!left.some((each) => each.relative === from && (isEmpty(each) || present.has(each.place)))) continue;
    await storeNewName(store, id, to);
    renamed.push({ id, from, to });
  }
  const missing = last.filter((each) => !after?.has(each.file) && isEmpty(each));
  const gone = new Map(missing.map(({ file, relative }) => [file, { id: file, path: relative }]));
  const known = new Set(earlier.map(({ file }) => file));
  const overwriting = taken.flatMap((each) => {
    const before = latest.get(digestOfPlace(each.place)) ?? each.file;
    return before === each.file ? [] : { ...each, before };
  });
  const places = new Set(earlier.map(({ file, place }) => file + place));
  const moved = taken.flatMap(({ file, place }) =>
    known.has(file) && /^https?:/.test(place) && !places.has(file + digestOfPlace(place)) ? file : [],
  );
  return { renamed, moved, gone: [...gone.values()], hasEarlier: known.size > 0, overwriting };
}

async function currentName(store: Store, id: string): Promise<string | null> {
  const loaded = await orCorruption(readRecord(store, (await documentState(store, id)).record));
  if (loaded === null || loaded instanceof Error) return null;
  const { name, path: relative = name } = loaded.record.file;
  return relative.normalize('NFC');
}
