// Adds the PDFs and scans in files, folders, ZIP files and buckets to a batch, a few at a time.
import PQueue from 'p-queue';
import { MinutebookError } from '../errors.ts';
import type { FindingAid } from '../metadata/finding-aid.ts';
import type { NamedFile } from '../metadata/matching.ts';
import { supplyAtIntake } from '../metadata/supply.ts';
import { type Fault, faultOf } from '../run/result.ts';
import { eachSource, listSources, type Skipped, type Source } from '../run/sources.ts';
import { isS3Address } from '../store/s3-address.ts';
import type { Store } from '../store/store.ts';
import type { Admitter, Receipt } from './admission.ts';
import { type Arrival, acceptArrival, asValue, isStreamedZip, withStreamedZip } from './arrivals.ts';
import { eachInBucket } from './bucket-sources.ts';
import type { Priority } from './jobs.ts';
import { queueLimits } from './limits.ts';

/** The result of one file's intake. */
export type Admission = { readonly file: NamedFile } & ({ readonly receipt: Receipt } | { readonly fault: Fault });

export interface Enqueuing {
  readonly intake: Admitter;
  /** From `intake.openBatch`. */
  readonly batch: string;
  readonly paths: readonly string[];
  readonly priority: Priority;
  /** `store.place`: files inside the store are skipped. */
  readonly place: string;
  readonly aid?: FindingAid | undefined;
  /** Makes each folder of images one document. Only for paths on this machine. */
  readonly joinPages?: boolean | undefined;
  readonly transcriptions?: boolean | undefined;
  readonly textFiles?: boolean | undefined;
  readonly signal: AbortSignal;
  onAdmission(admission: Admission): void;
  onSkipped?(skipped: Skipped): void;
  /** With `joinPages`, gets all sources before the first is accepted. Otherwise gets the local scans after the last. */
  onListed?(sources: readonly Source[]): Promise<unknown>;
}

/**
 * Passes every file to the intake. A bad file is reported and does not stop the others. Rejects on a transient error;
 * the same command then resumes. Resolves early when the signal is aborted.
 */
export async function enqueue(order: Enqueuing): Promise<void> {
  const listing = order.joinPages ? joinedArrivalsOf(order) : arrivalsOf(order);
  if (order.aid === undefined) return admitAll(listing, order);
  const arrivals = await Array.fromAsync(listing);
  order.aid.match(arrivals.filter((arrival) => !isStreamedZip(arrival)));
  return admitAll(arrivals, order);
}

async function* joinedArrivalsOf({
  paths,
  place,
  transcriptions,
  textFiles,
  onSkipped,
  onListed,
}: Enqueuing): AsyncIterable<Arrival> {
  if (paths.some(isS3Address))
    throw new MinutebookError('bad_args', '--join-pages needs files on this machine. Download the images first.');
  const { sources, skipped } = await listSources(paths, isS3Address(place) ? null : place, {
    joinPages: true,
    transcriptions,
    textFiles,
  });
  for (const one of skipped) onSkipped?.(one);
  await onListed?.(sources);
  yield* sources;
}

async function* arrivalsOf({
  paths,
  place,
  transcriptions,
  textFiles,
  onSkipped,
  onListed,
}: Enqueuing): AsyncIterable<Arrival> {
  const scans: Source[] = [];
  for (const path of paths) {
    const finds = isS3Address(path)
      ? eachInBucket(path, place)
      : eachSource([path], isS3Address(place) ? null : place, paths.length > 1, { transcriptions, textFiles });
    for await (const find of finds) {
      if ('source' in find) yield find.source;
      else onSkipped?.(find.skipped);
      if ('source' in find && 'kind' in find.source && find.source.kind === 'scan') scans.push(find.source);
    }
  }
  await onListed?.(scans);
}

async function admitAll(arrivals: AsyncIterable<Arrival> | Iterable<Arrival>, order: Enqueuing): Promise<void> {
  const inFlight = new PQueue({ concurrency: queueLimits.intakeAtOnce });
  const errors: unknown[] = [];
  let previous: Promise<unknown> = Promise.resolve();
  try {
    for await (const arrival of arrivals) {
      if (errors.length > 0 || order.signal.aborted) break;
      const { promise, resolve } = Promise.withResolvers<void>();
      const turn = { start: previous, end: resolve };
      previous = previous.then(() => promise);
      void inFlight.add(() =>
        admit(arrival, order, turn)
          .catch((error: unknown) => errors.push(error))
          .finally(turn.end),
      );
      await inFlight.onEmpty();
    }
  } finally {
    await inFlight.onIdle();
  }
  if (errors.length > 0) throw errors[0];
}

/** Metadata is stored in the order of the files, so that the same one of several identical files always wins. */
interface Turn {
  readonly start: Promise<unknown>;
  end(): void;
}

async function admit(file: Arrival, order: Enqueuing, turn: Turn): Promise<void> {
  const { intake, batch, priority, aid, onAdmission } = order;
  if ('open' in file && isStreamedZip(file)) {
    await turn.start;
    const folder = order.paths.join() === file.path ? '' : file.relative;
    return withStreamedZip(
      file,
      { folder, maxBytes: Infinity, transcriptions: order.transcriptions },
      (sources, skipped) => {
        for (const one of skipped) order.onSkipped?.(one);
        aid?.match(sources);
        return admitAll(sources, order);
      },
    );
  }
  const supply = (store: Store, id: string): Promise<boolean> =>
    turn.start.then(() => supplyAtIntake(store, aid, file, id)).finally(turn.end);
  const result = await acceptArrival(intake, file, { priority, batch, ...(aid && { supply }) }).catch(asValue);
  onAdmission(result instanceof Error ? { file, fault: faultOf(result, 'intake') } : { file, receipt: result });
}
