// Events of the queues into words about documents: what workers anywhere have just done.
import * as z from 'zod';
import type { ErrorCode } from '#schemas/failure.ts';
import { openEventStreams, type StreamEvent } from './event-streams.ts';
import {
  documentErrorIn,
  eventsKeyOf,
  type JobResult,
  jobResult,
  lastQueueOf,
  type QueueName,
  queueNames,
} from './jobs.ts';

export type WatchEvent =
  /** A part of the way is done; in the queue `emit` it was the last. */
  | { readonly kind: 'done'; readonly queue: QueueName; readonly result: JobResult }
  /** The document has failed. One that a transient error stopped has not: it waits for a sweep. */
  | { readonly kind: 'failed'; readonly queue: QueueName; readonly id: string; readonly code: ErrorCode };

export interface Watch {
  /** At once, whether the queue answers or not. */
  close(): void;
}

export interface WatchAddress {
  readonly redis: URL;
  /** From `queuePlaceOf`. */
  readonly place: string;
  readonly version: string;
}

const jsonText = z.string().transform((text, context) => {
  try {
    const value: unknown = JSON.parse(text);
    return value;
  } catch {
    context.addIssue('not JSON');
    return z.NEVER;
  }
});

/** The document of a job, by the job's number. */
const idInJob = /^[do]-([0-9a-f]{64})-/;

/** Starts to listen. Events that come while the connection is away are heard when it is back. */
export function openWatch({ redis, place, version }: WatchAddress, listener: (event: WatchEvent) => void): Watch {
  const queueAt = new Map(queueNames.map((queue) => [eventsKeyOf(place, version, queue), queue]));
  return openEventStreams(redis, [...queueAt.keys()], (key, event) => {
    const queue = queueAt.get(key);
    const word = queue === undefined ? null : wordOf(queue, event);
    if (word) listener(word);
  });
}

/** Null for what is nothing to those who watch: a job was added, was begun, stalled. */
function wordOf(
  queue: QueueName,
  { event, jobId = '', returnvalue = '', failedReason }: StreamEvent,
): WatchEvent | null {
  if (event === 'completed') {
    const result = resultIn(returnvalue);
    return result && { kind: 'done', queue: lastQueueOf(queue, result.pages !== null), result };
  }
  const id = idInJob.exec(jobId)?.[1];
  const code = documentErrorIn(failedReason);
  return event === 'failed' && id !== undefined && code !== null ? { kind: 'failed', queue, id, code } : null;
}

/** What a job has left as JSON. */
function resultIn(returnvalue: string): JobResult | null {
  return jsonText.pipe(jobResult).safeParse(returnvalue).data ?? null;
}
