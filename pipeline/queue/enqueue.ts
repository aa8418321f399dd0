// Adds the PDFs in files, folders and buckets to a batch, a few at a time.
import PQueue from 'p-queue';
import { errorTable, MinutebookError } from '../errors.ts';
import { type Fault, faultOf } from '../run/result.ts';
import { eachSource } from '../run/sources.ts';
import { isS3Address } from '../store/s3-address.ts';
import type { Receipt } from './admission.ts';
import { eachInBucket } from './bucket-sources.ts';
import type { QueueIntake } from './intake.ts';
import type { Priority } from './jobs.ts';
import { queueLimits } from './limits.ts';

/** The result of one file's intake. */
export type Admission = { readonly receipt: Receipt } | { readonly name: string; readonly fault: Fault };

export interface Enqueuing {
  readonly intake: QueueIntake;
  /** From `intake.openBatch`. */
  readonly batch: string;
  readonly paths: readonly string[];
  readonly priority: Priority;
  /** `store.place`: files inside the store are skipped. */
  readonly place: string;
  readonly signal: AbortSignal;
  onAdmission(admission: Admission): void;
}

type Arrival = (options: { priority: Priority; batch: string }) => Promise<Receipt>;

/**
 * Passes every file to the intake. A bad file is reported and does not stop the others. Rejects on a transient error;
 * the same command then resumes. Resolves early when the signal is aborted.
 */
export async function enqueue(order: Enqueuing): Promise<void> {
  const inFlight = new PQueue({ concurrency: queueLimits.intakeAtOnce });
  const errors: unknown[] = [];
  try {
    for (const path of order.paths)
      for await (const { name, arrive } of arrivals(path, order)) {
        if (errors.length > 0 || order.signal.aborted) break;
        void inFlight.add(() => admit(name, arrive, order).catch((error: unknown) => errors.push(error)));
        await inFlight.onEmpty();
      }
  } finally {
    await inFlight.onIdle();
  }
  if (errors.length > 0) throw errors[0];
}

async function* arrivals(
  path: string,
  { intake, place, paths }: Enqueuing,
): AsyncIterable<{ name: string; arrive: Arrival }> {
  if (isS3Address(path)) {
    for await (const { address, name, open } of eachInBucket(path, place))
      yield { name: address, arrive: async (options) => intake.accept(await open(), name, options) };
    return;
  }
  for await (const find of eachSource([path], isS3Address(place) ? null : place)) {
    if (!('source' in find)) continue;
    const { path: file, name, relative } = find.source;
    const shown = paths.length > 1 ? `${path}: ${relative}` : relative;
    yield { name: shown, arrive: (options) => intake.acceptFile(file, name, options) };
  }
}

async function admit(name: string, arrive: Arrival, { batch, priority, onAdmission }: Enqueuing): Promise<void> {
  try {
    onAdmission({ receipt: await arrive({ priority, batch }) });
  } catch (error) {
    if (!(error instanceof MinutebookError) || errorTable[error.code].retry === 'backoff') throw error;
    onAdmission({ name, fault: faultOf(error, 'intake') });
  }
}
