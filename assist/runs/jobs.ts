// The one queue of the language model. Its jobs are kept in the store, so no restart or loss of Redis forgets one.
import { randomUUID } from 'node:crypto';
import * as z from 'zod';
import type { ModelJobs } from '#pipeline/jobs/intake/intake.ts';
import { parseStored } from '#pipeline/store/objects/json.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { type ModelChoice, modelChoice } from '#schemas/assist/model-choice.ts';
import { Budget, countRequest, noUsage, type Usage } from '../endpoint/budget.ts';
import type { Tokens } from '../reading/request.ts';

/** The jobs of one `enqueue`, or of one server's uploads. They share a choice and its budget. */
export interface JobGroup {
  readonly id: string;
  readonly choice: ModelChoice;
}

export interface ModelJob {
  readonly key: string;
  /** Of a file with all its meetings, or of one `selected` document. */
  readonly id: string;
  readonly group: string;
  /** The keys of the earlier jobs for the same id, which this one replaces. */
  readonly replaced: readonly string[];
}

export interface JobCounts {
  readonly waiting: number;
  /** Their budget is spent, or too many answers were useless. */
  readonly stopped: number;
}

const storedJob = z.object({ formatVersion: z.literal(1), choice: modelChoice });
const empty = new Uint8Array();

/**
 * Workers send a `batch` of files and `selected` documents, a server its `uploads`, and the `app` those for an endpoint
 * that was set in it.
 */
type Origin = 'batch' | 'selected' | 'uploads' | 'app';

export const newGroup = (origin: Origin, choice: ModelChoice): JobGroup => ({
  id: `${origin}-${Date.now()}-${randomUUID()}`,
  choice,
});

export const isFrom = (origin: Origin, group: string): boolean => group.startsWith(`${origin}-`);

export async function addJob(store: Store, id: string, group: JobGroup): Promise<void> {
  const bytes = Buffer.from(`${JSON.stringify({ formatVersion: 1, choice: group.choice })}\n`);
  await store.putIfAbsent(`model-jobs/${id}.${group.id}.json`, bytes);
}

/** Lets an intake add the files that it accepts to a group. */
export function jobsForIntake(store: Store, group: JobGroup): ModelJobs {
  return { ...group, add: (id) => addJob(store, id, group) };
}

/** For each file and each selected document, the job of the newest group. */
export async function listJobs(store: Store): Promise<ModelJob[]> {
  const all = (await Array.fromAsync(store.list('model-jobs/'))).flatMap(({ key }) => {
    const [, id, group] = /\/([0-9a-f]{64})\.([\w-]{1,60})\.json$/.exec(key) ?? [];
    return id && group ? [{ key, id, group }] : [];
  });
  const timeOf = ({ group }: { group: string }): number => Number(group.split('-')[1]) || 0;
  // The first meeting of a file has the file's id.
  return [...Map.groupBy(all, ({ id, group }) => `${id} ${isFrom('selected', group)}`).values()].flatMap((jobs) => {
    const [newest, ...earlier] = jobs.sort((a, b) => timeOf(b) - timeOf(a));
    return newest ? [{ ...newest, replaced: earlier.map(({ key }) => key) }] : [];
  });
}

export async function removeJob(store: Store, { key, replaced }: ModelJob): Promise<void> {
  for (const each of [...replaced, key]) await store.delete(each);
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
    if (only === undefined || group === only)
      counts[(await isMarked(store, group, 'spent')) ? 'stopped' : 'waiting'] += length;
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
    countRequest(usage, { input, output });
  }
  return usage;
}

/** The group's budget, less what any process has used of it. */
export async function budgetOf(store: Store, { id, choice }: JobGroup): Promise<Budget> {
  return new Budget(choice, { usage: await usageOf(store, id), onCharge: (tokens) => noteUsage(store, id, tokens) });
}

/** `spent`: it has stopped for good. `failed`: a document got no usable answer. */
type Mark = 'spent' | 'failed';

export async function markGroup(store: Store, group: string, mark: Mark): Promise<void> {
  await store.putIfAbsent(`model-usage/${group}.${mark}`, empty);
}

export async function isMarked(store: Store, group: string, mark: Mark): Promise<boolean> {
  return (await store.stat(`model-usage/${group}.${mark}`)) !== null;
}
