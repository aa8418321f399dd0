// The NDJSON log of a run. Paths, times, durations and worker ids are kept here and never in a record.
import { randomBytes } from 'node:crypto';
import * as z from 'zod';
import { errorCode } from '#schemas/failure.ts';
import { rejectionReason } from '#schemas/rejection.ts';
import { returnedFile } from '#schemas/returned-file.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';
import { summary } from './summary.ts';

const time = z.iso.datetime();
const id = z.string();

const started = z.strictObject({
  event: z.literal('started'),
  time,
  command: z.string(),
  version: z.string(),
  jobs: z.int(),
  documents: z.int(),
});

/** A file was hashed. This maps its name to a document id. */
const taken = z.strictObject({
  event: z.literal('taken'),
  time,
  id,
  name: z.string(),
  path: z.string(),
  /** The path within the imported folder, if that is more than the name. */
  relative: z.string().optional(),
  size: z.int(),
  /** An earlier file of this run with the same bytes. */
  duplicateOf: z.string().nullable(),
  /** The paths of the transcriptions that came with it. */
  transcriptions: z.array(z.string()).optional(),
});

/**
 * Follows a `taken` whose path is relative to the working folder, with the absolute one. It has a line of its own, because
 * earlier releases skip a line with more fields.
 */
const located = z.strictObject({ event: z.literal('located'), time, id, path: z.string() });

/** What came from a web address, and how to tell whether it has changed. Removing one of the files erases the line. */
const downloaded = z.strictObject({
  event: z.literal('downloaded'),
  time,
  /** Digests of the address, and of the one that the user gave. */
  key: z.string(),
  start: z.string(),
  /** The last three are digests: of the address after redirects, of the file, and of a page's text. */
  validators: z.partialRecord(z.enum(['etag', 'modified', 'length', 'final', 'bytes', 'words']), z.string().optional()),
  /** As an agenda system has listed it. `heading` is the file's first line, and `isSkipped` says that this ruled it out. */
  listed: z
    .strictObject({
      day: z.string(),
      kind: z.string(),
      stamp: z.string(),
      meeting: z.string(),
      heading: z.string(),
      isSkipped: z.literal(true),
    })
    .partial()
    .optional(),
  files: z.array(z.strictObject({ id, path: z.string(), name: z.string(), relative: z.string(), size: z.int() })),
});

const done = z.strictObject({
  event: z.literal('done'),
  time,
  id,
  name: z.string(),
  version: z.string(),
  status: z.enum(['read', 'partly-read', 'failed', 'stopped']),
  code: errorCode.nullable(),
  message: z.string().nullable(),
  stage: z.string().nullable(),
  summary: summary.nullable(),
  worker: z.int(),
  stages: z.array(z.strictObject({ stage: z.string(), milliseconds: z.number() })),
  notes: z.array(z.string()),
});

/** A file that was rejected before it had an id. */
const refused = z.strictObject({
  event: z.literal('refused'),
  time,
  path: z.string(),
  code: errorCode,
  message: z.string(),
  reason: rejectionReason.optional(),
});

/** The new document `id` replaces `earlier`. It has a line of its own, because removing a document erases its lines. */
const replaced = z.strictObject({
  event: z.literal('replaced'),
  time,
  id,
  name: z.string(),
  earlier: id,
});

const returned = returnedFile.extend({ event: z.literal('returned'), time });

const ended = z.strictObject({
  event: z.literal('ended'),
  time,
  interrupted: z.boolean(),
  seconds: z.number(),
});

export const runEvent = z.discriminatedUnion('event', [
  started,
  taken,
  located,
  downloaded,
  done,
  refused,
  replaced,
  returned,
  ended,
]);
export type RunEvent = z.infer<typeof runEvent>;

type WithoutTime<Event> = Event extends unknown ? Omit<Event, 'time'> & { readonly time?: string } : never;

/** As in `Arrival`. */
export interface RunStart {
  readonly kind: 'import' | 'queue';
  readonly run: string;
  readonly delivery: string;
}

export interface RunLog {
  readonly runId: string;
  readonly start: RunStart;
  /** Adds a line; lines keep the order of the calls. */
  write(event: WithoutTime<RunEvent>): void;
  /** Waits until every line so far is in the store; rejects if one could not be written. */
  flush(): Promise<void>;
  /** Waits for the last line; rejects if one could not be written. */
  close(): Promise<void>;
}

/**
 * Starts a run log. Lines that arrive during a write are batched into the next one. A failed write is retried with the
 * next line, so the log survives a store outage.
 */
export function openRunLog(store: Store, given?: RunStart): RunLog {
  const now = new Date().toISOString();
  const start = given ?? { kind: 'queue', run: now, delivery: now };
  const runId = `${now.replaceAll(/[-:]|\.\d+/g, '')}-${randomBytes(3).toString('hex')}`;
  let waiting: string[] = [];
  let added = 0;
  let written = 0;
  let writing: Promise<void> | null = null;
  const writeNext = async (): Promise<void> => {
    const lines = waiting;
    waiting = [];
    try {
      await store.append(keys.run(runId), Buffer.from(lines.join('')));
      written += lines.filter((line) => line !== '\n').length;
    } catch (error) {
      // A partial line may have been written. Readers skip it, and the retry starts on a new line.
      waiting = ['\n', ...lines, ...waiting];
      throw error;
    } finally {
      writing = null;
    }
  };
  const flush = async (): Promise<void> => {
    const wanted = added;
    while (written < wanted) {
      writing ??= Promise.resolve().then(writeNext);
      await writing;
    }
  };
  return {
    runId,
    start,
    write(event) {
      waiting.push(`${JSON.stringify({ time: new Date().toISOString(), ...event })}\n`);
      added += 1;
      // The next `flush` or `close` reports the error. An unhandled rejection would end the process.
      flush().catch(() => undefined);
    },
    flush,
    close: flush,
  };
}

/** All events of all runs, oldest run first. Truncated lines are skipped. */
export async function* runEvents(store: Store): AsyncIterable<RunEvent> {
  for await (const { key } of store.list('runs/')) yield* eventsAt(store, key);
}

/** The events of one run, none if there is no such run. */
export function eventsOfRun(store: Store, runId: string): AsyncIterable<RunEvent> {
  return eventsAt(store, keys.run(runId));
}

/** Lines that `wanted` does not match are skipped without being parsed. */
export async function* eventsAt(store: Store, key: string, wanted?: RegExp): AsyncIterable<RunEvent> {
  const bytes = await store.get(key);
  for (const line of (bytes === null ? '' : Buffer.from(bytes).toString()).split('\n')) {
    const event = wanted?.test(line) === false ? null : eventOf(line);
    if (event !== null) yield event;
  }
}

/** By key, the bytes of each run log. */
export const logSizes = async (store: Store): Promise<Map<string, number>> =>
  new Map(await Array.fromAsync(store.list('runs/'), ({ key, size }) => [key, size] as const));

/** The events behind the bytes that `read` gives for each log. It moves those on, to the end of the last whole line. */
export async function eventsAfter(store: Store, read: Map<string, number>): Promise<RunEvent[]> {
  const events: RunEvent[][] = [];
  for (const [key, size] of await logSizes(store)) {
    const start = read.get(key) ?? 0;
    if (size <= start) continue;
    const bytes = Buffer.concat(await Array.fromAsync((await store.open(key, { start, end: size - 1 })) ?? []));
    const length = bytes.lastIndexOf('\n') + 1;
    events.push(
      bytes
        .toString('utf8', 0, length)
        .split('\n')
        .flatMap((line) => eventOf(line) ?? []),
    );
    read.set(key, start + length);
  }
  return events.flat();
}

function eventOf(line: string): RunEvent | null {
  if (!(line.startsWith('{') && line.endsWith('}'))) return null;
  try {
    return runEvent.safeParse(JSON.parse(line)).data ?? null;
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}
