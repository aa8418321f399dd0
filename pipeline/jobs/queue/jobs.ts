// Documents into jobs and back: names, numbers and what a job carries. What is worked on stays in the store.

import { createHash } from 'node:crypto';
import type { JobsOptions } from 'bullmq';
import * as z from 'zod';
import type { Store } from '#pipeline/store/objects/store.ts';
import { isTransient } from '#pipeline/system/faults.ts';
import { type ErrorCode, errorCode } from '#schemas/failure.ts';
import type { Part, Task } from '../workers/result.ts';
import { queueLimits } from './limits.ts';

/** The queues, in the order in which a document passes them. */
export const queueNames = ['read', 'ocr', 'extract', 'emit'] as const;
export type QueueName = (typeof queueNames)[number];

/** Somebody waits for it, or it is one of many. Lower numbers go first. */
export const priorities = { interactive: 1, bulk: 10 } as const;
export type Priority = keyof typeof priorities;

const passage = z.strictObject({ stage: z.string(), milliseconds: z.number() });

/** What a job carries; it has come over the network, so it is checked. */
export const jobData = z.strictObject({
  /** SHA-256 of the PDF. */
  id: z.string().regex(/^[0-9a-f]{64}$/),
  /** The name it came with: the label of its record. */
  name: z.string(),
  /** In bytes. */
  size: z.int().nonnegative(),
  priority: z.enum(['interactive', 'bulk']),
  /** The run whose log knows the document: its batch. */
  batch: z.string().nullable(),
  attemptsBefore: z.int().nonnegative(),
  /** Set if the import has chosen this engine instead of `auto`. Other choices have queues of their own. */
  ocrEngine: z.literal('tesseract.js').optional(),
  /** Pages to recognise, only in the queue `ocr`. */
  pages: z.array(z.int().positive()).optional(),
  /** Stages passed so far, for the run log. */
  passages: z.array(passage).default([]),
});
export type JobData = z.infer<typeof jobData>;

/** What a job leaves behind for those who watch. */
export const jobResult = z.strictObject({
  id: z.string(),
  batch: z.string().nullable(),
  status: z.enum(['read', 'partly-read']),
  /** Of the whole document, at its end; null before. */
  pages: z.int().nonnegative().nullable(),
  /** Stages passed in this job. */
  passages: z.array(passage),
});
export type JobResult = z.infer<typeof jobResult>;

/** The last stage that a job passed. A `read` job can finish its document, and then counts as one of `emit`. */
export const lastQueueOf = (queue: QueueName, isFinished: boolean): QueueName =>
  queue === 'read' && isFinished ? 'emit' : queue;

/** One document and version is one job in each queue, however often it is added. */
export function jobIdOf(id: string, version: string): string {
  return `d-${id}-${version}`;
}

/** One range of pages is one job. */
export function pagesJobIdOf(id: string, version: string, pages: readonly number[]): string {
  return `o-${id}-${version}-${pages[0] ?? 0}-${pages.at(-1) ?? 0}`;
}

/**
 * What a worker is to do for a job. The bytes are fetched from the store when they are needed.
 */
export function taskOf(queue: QueueName, { id, name, size, attemptsBefore, pages }: JobData, mayFinish = false): Task {
  const part: Part =
    queue === 'ocr'
      ? { kind: 'ocr', pages: pages ?? [] }
      : { kind: queue, ...(queue === 'read' && mayFinish && { mayFinish }) };
  return { original: { path: '', name, sha256: id, size, stored: true }, attemptsBefore, deliver: false, part };
}

/** A job is away as soon as it has ended: the store knows how. Until then its number keeps a second one out. */
export function stageOptionsOf(jobId: string, priority: Priority): JobsOptions {
  return {
    jobId,
    priority: priorities[priority],
    attempts: queueLimits.attempts,
    // The workers use `backoffAfter`.
    backoff: { type: 'custom' },
    removeOnComplete: true,
    removeOnFail: true,
    keepLogs: 0,
    stackTraceLimit: 0,
  };
}

/** In milliseconds. BullMQ's own exponential backoff has no maximum, and its jitter only shortens a wait. */
export function backoffAfter(attempts: number): number {
  const { backoffMilliseconds, maxBackoffMilliseconds, jitter } = queueLimits;
  const wait = Math.min(backoffMilliseconds * 2 ** (attempts - 1), maxBackoffMilliseconds);
  return Math.round(wait * (1 + jitter * (2 * Math.random() - 1)));
}

/** BullMQ's reason for failing a job that lost too many workers. Only this text tells that from a failed child. */
export const stalledReason = 'job stalled more than allowable limit';

/** Null if the reason of a failed attempt does not blame the document: a transient error, a lost lock or a child. */
export function documentErrorIn(reason: string | undefined): ErrorCode | null {
  const code = reason === stalledReason ? 'internal' : errorCode.safeParse(reason).data;
  return code === undefined || isTransient(code) ? null : code;
}

/** Names a store in Redis, which stores on several S3 servers may share. */
export async function queuePlaceOf(store: Store): Promise<string> {
  const identity = await store.identity?.();
  return identity ? `${store.place} ${identity}` : store.place;
}

/** What the keys of a queue begin with: stores and versions of the pipeline share a server without meeting. */
export function prefixOf(place: string, version: string): string {
  return `minutebook-${createHash('sha256').update(place).digest('hex').slice(0, 8)}-${version}`;
}

/** The stream into which BullMQ writes what happens in a queue. */
export function eventsKeyOf(place: string, version: string, queue: QueueName): string {
  return `${prefixOf(place, version)}:${queue}:events`;
}
