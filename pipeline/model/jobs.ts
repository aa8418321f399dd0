// The files that wait for the language model. They are noted in the store, so no restart or loss of Redis forgets one.
import { randomUUID } from 'node:crypto';
import * as z from 'zod';
import { type ModelChoice, modelChoice } from '../../schemas/model-choice.ts';
import { parseStored } from '../store/json.ts';
import type { Store } from '../store/store.ts';
import { addTokens, noUsage, type Usage } from './budget.ts';
import type { Tokens } from './request.ts';

/** The jobs of one `enqueue`, or of one server's uploads. They share a choice and its budget. */
export interface JobGroup {
  readonly id: string;
  readonly choice: ModelChoice;
}

export interface ModelJob {
  readonly key: string;
  readonly fileId: string;
  readonly group: string;
}

export interface JobCounts {
  readonly waiting: number;
  /** Their budget is spent. */
  readonly stopped: number;
}

const storedJob = z.object({ formatVersion: z.literal(1), choice: modelChoice });
const empty = new Uint8Array();

export const newGroup = (origin: 'batch' | 'uploads', choice: ModelChoice): JobGroup => ({
  id: `${origin}-${randomUUID()}`,
  choice,
});

/** Replaces an earlier job for the file. */
export async function addJob(store: Store, fileId: string, { id, choice }: JobGroup): Promise<void> {
  const key = `model-jobs/${fileId}.${id}.json`;
  const earlier = await listJobs(store, fileId);
  await store.putIfAbsent(key, Buffer.from(`${JSON.stringify({ formatVersion: 1, choice })}\n`));
  for (const job of earlier) if (job.key !== key) await store.delete(job.key);
}

export async function listJobs(store: Store, fileId = ''): Promise<ModelJob[]> {
  return (await Array.fromAsync(store.list(`model-jobs/${fileId}`))).flatMap(({ key }) => {
    const [, id, group] = /\/([0-9a-f]{64})\.([\w-]{1,60})\.json$/.exec(key) ?? [];
    return id && group ? [{ key, fileId: id, group }] : [];
  });
}

/** Null if the job is gone. */
export async function groupOf(store: Store, { key, group }: ModelJob): Promise<JobGroup | null> {
  const bytes = await store.get(key);
  return bytes && { id: group, choice: parseStored(storedJob, bytes, key).choice };
}

/** Of one group, or of all. */
export async function countJobs(store: Store, only?: string): Promise<JobCounts> {
  const counts = { waiting: 0, stopped: 0 };
  for (const [group, { length }] of Map.groupBy(await listJobs(store), (job) => job.group))
    if (only === undefined || group === only) counts[(await isSpent(store, group)) ? 'stopped' : 'waiting'] += length;
  return counts;
}

/** The counts are in the key, so that one listing gives their sum. */
export async function noteUsage(store: Store, group: string, { input, output }: Tokens): Promise<void> {
  await store.putIfAbsent(`model-usage/${group}/${randomUUID()}.${input}.${output}`, empty);
}

export async function usageOf(store: Store, group: string): Promise<Usage> {
  const usage = noUsage();
  for await (const { key } of store.list(`model-usage/${group}/`)) {
    const [, input = 0, output = 0] = key.split('.').map(Number);
    usage.requests += 1;
    addTokens(usage, { input, output });
  }
  return usage;
}

export async function markSpent(store: Store, group: string): Promise<void> {
  await store.putIfAbsent(`model-usage/${group}.spent`, empty);
}

export async function isSpent(store: Store, group: string): Promise<boolean> {
  return (await store.stat(`model-usage/${group}.spent`)) !== null;
}
