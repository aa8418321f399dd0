// Adds the PDFs and scans in files, folders, ZIP files and buckets to a batch, a few at a time.

import PQueue from 'p-queue';
import { LeftOut, NotJoined } from '#pipeline/readers/formats/source.ts';
import type { NamedFile } from '#pipeline/stages/edits/metadata/matching.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Fault, faultOf } from '#pipeline/system/faults.ts';
import type { Priority } from '../queue/jobs.ts';
import { queueLimits } from '../queue/limits.ts';
import { eachInBucket } from './files/bucket-sources.ts';
import { asValue, type InputFile, isStreamedZip, withStreamedZip } from './files/input-files.ts';
import { eachSource, listSources, type Skipped, type Source } from './files/listing.ts';
import type { Intake, Receipt } from './intake.ts';
import type { RegisterOptions } from './register.ts';

/** The result of one file's intake. */
export type EnqueueResult = { readonly file: NamedFile } & ({ readonly receipt: Receipt } | { readonly fault: Fault });

export interface EnqueueOptions
  extends Pick<RegisterOptions, 'aid' | 'onStricterAnswer' | 'onReplacement' | 'onReturn'> {
  readonly intake: Intake;
  /** From `intake.openBatch`. */
  readonly batch: string;
  readonly paths: readonly string[];
  readonly priority: Priority;
  /** `store.place`: files inside the store are skipped. */
  readonly place: string;
  /** Makes each folder of images one document. Only for paths on this machine. */
  readonly joinPages?: boolean | undefined;
  readonly transcriptions?: boolean | undefined;
  readonly textFiles?: boolean | undefined;
  readonly signal: AbortSignal;
  onResult(result: EnqueueResult): void;
  onSkipped?(skipped: Skipped): void;
  /** With `joinPages`, gets all sources before the first is accepted. Otherwise gets the local scans after the last. */
  onListed?(sources: readonly Source[]): Promise<unknown>;
}

/**
 * Passes every file to the intake. A bad file is reported and does not stop the others. Rejects on a transient error;
 * the same command then resumes. Resolves early when the signal is aborted.
 */
export async function enqueue(options: EnqueueOptions): Promise<void> {
  const listing = options.joinPages ? joinedFilesOf(options) : filesOf(options);
  if (options.aid === undefined) return acceptAll(listing, options);
  const files = await Array.fromAsync(listing);
  options.aid.match(files.filter((file) => !isStreamedZip(file)));
  return acceptAll(files, options);
}

async function* joinedFilesOf(options: EnqueueOptions): AsyncIterable<InputFile> {
  const { paths, place, onSkipped, onListed } = options;
  if (paths.some(isS3Address))
    throw new MinutebookError('bad_args', '--join-pages needs files on this machine. Download the images first.');
  const { sources, skipped } = await listSources(paths, isS3Address(place) ? null : place, options);
  for (const one of skipped) onSkipped?.(one);
  await onListed?.(sources);
  yield* sources;
}

async function* filesOf(options: EnqueueOptions): AsyncIterable<InputFile> {
  const { paths, place, transcriptions, textFiles, onSkipped, onListed } = options;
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

async function acceptAll(
  files: AsyncIterable<InputFile> | Iterable<InputFile>,
  options: EnqueueOptions,
): Promise<void> {
  const inFlight = new PQueue({ concurrency: queueLimits.intakeAtOnce });
  const errors: unknown[] = [];
  let previous: Promise<unknown> = Promise.resolve();
  try {
    for await (const file of files) {
      if (errors.length > 0 || options.signal.aborted) break;
      const { promise, resolve } = Promise.withResolvers<void>();
      const turn = { start: previous, end: resolve };
      previous = previous.then(() => promise);
      void inFlight.add(() =>
        acceptOne(file, options, turn)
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

async function acceptOne(file: InputFile, options: EnqueueOptions, turn: Turn): Promise<void> {
  const { intake, batch, priority, aid, onStricterAnswer, onResult, onReplacement, onReturn } = options;
  if ('open' in file && isStreamedZip(file)) {
    await turn.start;
    const folder = options.paths.join() === file.path ? '' : file.relative;
    return withStreamedZip(
      file,
      { folder, maxBytes: Infinity, transcriptions: options.transcriptions },
      (sources, skipped) => {
        for (const one of skipped) options.onSkipped?.(one);
        aid?.match(sources);
        return acceptAll(sources, options);
      },
    );
  }
  const inOrder = (store: () => Promise<boolean>): Promise<boolean> => turn.start.then(store).finally(turn.end);
  const result = await intake
    .accept(file, { priority, batch, onStricterAnswer, onReplacement, onReturn, ...(aid && { aid, inOrder }) })
    .catch(asValue);
  if (result instanceof NotJoined && 'singles' in file && file.singles) {
    await turn.start;
    aid?.match(file.singles);
    return acceptAll(file.singles, options);
  }
  if (result instanceof LeftOut) return options.onSkipped?.(result.skipped);
  onResult(result instanceof Error ? { file, fault: faultOf(result, 'intake') } : { file, receipt: result });
}
