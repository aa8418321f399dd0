// Feeds a stream of entries to the scheduler, with backpressure, and reports each outcome.

import PQueue from 'p-queue';
import type { Original } from '#pipeline/store/originals/original.ts';
import type { RunLog } from '#pipeline/store/records/run-log.ts';
import { versionWith, withInputs } from '#pipeline/store/records/versions.ts';
import { type Fault, faultOf, isTransient } from '#pipeline/system/faults.ts';
import type { Entry, Outcome } from './outcome.ts';
import type { Result } from './result.ts';
import { buildOf, openScheduler, type Scheduler, type SchedulerOptions } from './scheduler.ts';

export interface Batch extends SchedulerOptions {
  readonly entries: AsyncIterable<Entry>;
  readonly log: RunLog | null;
  /** Called once per entry, in order of completion. If it rejects, the batch stops. */
  onOutcome(outcome: Outcome, result: Result | null): void | Promise<void>;
}

/** The error that stopped a batch early. Null if it finished or the user interrupted it. */
export type Stop = Fault | null;

/** Two per worker, so that none is idle while a result is written or the next file is hashed. */
const inFlightPerWorker = 2;

/**
 * Processes all entries, and resolves when every started document has its outcome. A transient error that outlasts the
 * retry policy stops the batch: finished documents stay finished, and the same command resumes from there.
 */
export async function runBatch(batch: Batch): Promise<Stop> {
  const stopping = new AbortController();
  const signal = AbortSignal.any([batch.signal, stopping.signal]);
  const scheduler = openScheduler({ ...batch, signal });
  const inFlight = new PQueue({ concurrency: batch.pool.size * inFlightPerWorker });
  let stop: Stop = null;
  const run = async (entry: TaskEntry): Promise<void> => {
    const fault = await runEntry(entry, scheduler, batch).catch((error: unknown) => faultOf(error, 'hand over'));
    stop ??= fault;
    if (stop !== null) stopping.abort();
    await entry.release?.();
  };
  try {
    for await (const entry of batch.entries) {
      if (signal.aborted && 'task' in entry) await entry.release?.();
      if (signal.aborted) break;
      if ('outcome' in entry) await batch.onOutcome(entry.outcome, null);
      else void inFlight.add(() => run(entry));
      await inFlight.onEmpty();
    }
  } catch (error) {
    // Creating an entry writes to the store, which may be full or unreachable.
    const fault = faultOf(error, 'intake');
    if (!isTransient(fault.code)) throw error;
    stop ??= fault;
  } finally {
    await inFlight.onIdle();
  }
  return stop;
}

type TaskEntry = Extract<Entry, { task: unknown }>;

async function runEntry({ source, task }: TaskEntry, scheduler: Scheduler, batch: Batch): Promise<Stop> {
  const result = await scheduler.run(task);
  const { status, fault, summary } = result;
  batch.log?.write(doneEvent(task.original, buildOf(task, batch).version, result));
  await batch.onOutcome(
    { source, id: task.original.sha256, status, fault, failedBefore: false, duplicateOf: null, summary },
    result,
  );
  return status === 'stopped' ? fault : null;
}

/** The run log event for a finished document. */
export function doneEvent({ sha256, name }: Pick<Original, 'sha256' | 'name'>, version: string, result: Result) {
  return {
    event: 'done' as const,
    id: sha256,
    name,
    version: withInputs(versionWith(version, result.summary?.profile), result.digest),
    status: result.status,
    code: result.fault?.code ?? null,
    message: result.fault?.message ?? null,
    stage: result.fault?.stage ?? null,
    summary: result.summary,
    worker: result.worker,
    stages: [...result.passages],
    notes: [...result.notes],
  };
}
