// Compares a finished import with the earlier ones from the same folders and buckets, by their run logs.
import { existsSync } from 'node:fs';
import path from 'node:path';
import PQueue from 'p-queue';
import type { GoneFile, RenamedFile } from '../../schemas/replacement.ts';
import { withParents } from '../formats/source.ts';
import { keys } from '../store/objects/keys.ts';
import { isS3Address } from '../store/objects/s3/address.ts';
import type { Store } from '../store/objects/store.ts';
import { storeNewName } from '../store/originals/new-name.ts';
import { type Arrival, arrivalsIn } from '../store/records/arrivals.ts';
import { documentState, readRecord } from '../store/records/repository.ts';
import { orCorruption } from '../system-errors.ts';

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
  readonly hasEarlier: boolean;
  /** A file has arrived where another was before. */
  readonly hasReusedPlaces: boolean;
}

/** Hides the latency of S3. Each upload has a log of its own. */
const logsAtOnce = 16;

const placeOf = (file: string): string => (isS3Address(file) ? file : path.resolve(file)).normalize('NFC');

/** Stores the new names. The caller makes the records of those files again. */
export async function compareWithEarlier(
  store: Store,
  { runId, paths, listed, unchanged = [] }: Delivery,
): Promise<Differences> {
  const logs = (await Array.fromAsync(store.list('runs/'))).filter(({ key }) => key !== keys.run(runId));
  const reads = logs.map(
    ({ key }) =>
      () =>
        arrivalsIn(store, key),
  );
  const earlier = (await new PQueue({ concurrency: logsAtOnce }).addAll(reads)).flat();
  const roots = paths.map((root) => placeOf(root).replace(/[/\\]?$/, isS3Address(root) ? '/' : path.sep));
  const inside = earlier.filter(({ place }) => roots.some((root) => place.startsWith(root)));
  const last = new Map(
    inside.toSorted((one, other) => one.time.localeCompare(other.time)).map((one) => [one.place, one]),
  );
  const same = new Set(unchanged.map(placeOf));
  const now = [
    ...[...last.values()].filter(({ place }) => withParents(place).some((each) => same.has(each))),
    ...(earlier.length > 0 ? await arrivalsIn(store, keys.run(runId)) : []),
  ];
  const present = new Set([...now.map(({ place }) => place), ...listed.map(placeOf)]);
  const isEmpty = ({ place }: Arrival): boolean => !present.has(place) && (isS3Address(place) || !existsSync(place));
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
  const missing = [...last.values()].filter((each) => !after?.has(each.file) && isEmpty(each));
  const gone = new Map(missing.map(({ file, relative }) => [file, { id: file, path: relative }]));
  const known = new Set(earlier.map(({ file }) => file));
  const places = new Set(earlier.map(({ place }) => place));
  const hasReusedPlaces = now.some(({ file, place }) => !known.has(file) && places.has(place));
  return { renamed, gone: [...gone.values()], hasEarlier: known.size > 0, hasReusedPlaces };
}

async function currentName(store: Store, id: string): Promise<string | null> {
  const loaded = await orCorruption(readRecord(store, (await documentState(store, id)).record));
  if (loaded === null || loaded instanceof Error) return null;
  const { name, path: relative = name } = loaded.record.file;
  return relative.normalize('NFC');
}
