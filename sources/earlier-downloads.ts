// What the run logs remember of each download, and when its address is asked again.
import { hash } from 'node:crypto';
import path from 'node:path';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, readRecord } from '#pipeline/store/records/repository.ts';
import { eventsAt, type RunEvent } from '#pipeline/store/records/run-log.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { WebEntry } from './source.ts';

type Logged = Extract<RunEvent, { event: 'downloaded' }>;
export type Validators = Logged['validators'];

export interface Download extends Logged {
  /** The keys of all sources that have listed it. */
  readonly starts: ReadonlySet<string>;
  /** Its files each time that they have changed. The last are `files`. */
  readonly history: readonly Logged['files'][];
}

/** An address may name a person, and its line outlives the removal of its file. */
export const keyOf = (address: string): string => hash('sha256', address).slice(0, 32);

export function withDownload(before: Download | undefined, event: Logged): Download {
  const { starts = [], history = [] } = before ?? {};
  const isSame = idsOf(event) === (before && idsOf(before));
  const earlier = isSame ? history.slice(0, -1) : history;
  return { ...event, starts: new Set([...starts, event.start]), history: [...earlier, event.files] };
}

const idsOf = ({ files }: Pick<Logged, 'files'>): string => files.map(({ id }) => id).join();

/** The last download from each address, by its key. */
export async function earlierDownloads(store: Store): Promise<Map<string, Download>> {
  const events: Logged[] = [];
  for await (const { key } of store.list('runs/'))
    for await (const event of eventsAt(store, key, /"event":"downloaded"/))
      if (event.event === 'downloaded') events.push(event);
  const last = new Map<string, Download>();
  for (const event of events.sort((one, other) => Date.parse(one.time) - Date.parse(other.time)))
    last.set(event.key, withDownload(last.get(event.key), event));
  return last;
}

/** A meeting without an id is known by its day and its body, which is the folder of its files. */
export const meetingOf = ({ listed, files: [file] }: Download): string =>
  listed?.meeting ?? `${listed?.day} ${file?.relative.split('/')[0]}`;

/** For an address that no list has any more. Null if it gave no file. */
export function entryOf({ key, listed, files: [file] }: Download): WebEntry | null {
  // The path of a file in a ZIP file goes on after the address.
  const parts = file?.path.split('/') ?? [];
  const end = parts.findLastIndex((_, at) => keyOf(parts.slice(0, at + 1).join('/')) === key) + 1;
  if (!file || end === 0) return null;
  const address = parts.slice(0, end).join('/');
  const { dir, name } = path.posix.parse(
    file.relative
      .split('/')
      .slice(0, end - parts.length || undefined)
      .join('/'),
  );
  const forms = { isFramed: listed !== undefined, mayBePage: file.name.endsWith('.html') };
  return { address, url: new URL(address), name, folder: dir, ...forms };
}

/** A day less than a week, so that a weekly update which starts a minute early still finds it old. */
const [week, year] = [6 * 86_400_000, 366 * 86_400_000];

export const isOld = ({ time }: Download): boolean => Date.now() - Date.parse(time) > week;

const hasValidators = ({ etag, modified, words }: Validators): boolean => !!(etag ?? modified ?? words);

/** A file that is made anew for each request must not fill the logs. */
export function tellsMore(now: Pick<Logged, 'files' | 'validators' | 'listed'>, before: Download): boolean {
  const factsOf = ({ files, listed, validators: { etag, modified, final, words } }: typeof now): string =>
    JSON.stringify([idsOf({ files }), etag, modified, final, words, listed], ['day', 'kind', 'stamp', 'meeting']);
  return isOld(before) || factsOf(now) !== factsOf(before);
}

/**
 * The keys of the downloads that are not repeated now. Only a whole download shows whether a file without validators has
 * changed. That is done weekly, and each time for the last year of meetings, which are the ones that get corrected.
 */
export async function restingKeys(
  store: Store,
  downloads: readonly (readonly [Download, day: string | undefined])[],
): Promise<Set<string>> {
  const times = new Map<Download, number>();
  for (const [download, day] of downloads)
    if (!hasValidators(download.validators)) times.set(download, Date.parse(day ?? (await dayOf(store, download))));
  const newest = [...times.values()].reduce(
    (most, time) => (time <= Date.now() ? Math.max(most, time) : most),
    -Infinity,
  );
  return new Set(
    [...times].flatMap(([download, time]) => (time < newest - year && !isOld(download) ? download.key : [])),
  );
}

async function dayOf(store: Store, { files: [file] }: Download): Promise<string> {
  const loaded = file && (await orCorruption(readRecord(store, (await documentState(store, file.id)).record)));
  return (loaded && !(loaded instanceof Error) && loaded.record.meeting.date) || '';
}
