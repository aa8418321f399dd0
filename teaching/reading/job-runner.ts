// Works through the store's jobs for the language model, in a server or a worker, as their files are imported.

import { setTimeout as sleep } from 'node:timers/promises';
import { currentRecord } from '../../pipeline/model/assist.ts';
import { billedTokens } from '../../pipeline/model/budget.ts';
import type { ModelClient } from '../../pipeline/model/client.ts';
import type { Coordination } from '../../pipeline/model/coordination.ts';
import { groupOf, isSpent, listJobs, type ModelJob, markSpent, noteUsage, usageOf } from '../../pipeline/model/jobs.ts';
import { isEndpointFailure } from '../../pipeline/model/reply.ts';
import { documentState, listedMeetings } from '../../pipeline/records/repository.ts';
import { faultOf } from '../../pipeline/run/result.ts';
import type { Store } from '../../pipeline/store/store.ts';
import type { AssistReport } from './report.ts';
import { type Reading, readWithModel } from './run.ts';

export interface JobRunner extends Omit<Reading, 'choice' | 'mode' | 'send' | 'usage'> {
  readonly client: ModelClient;
  /** Takes only the jobs of this group. */
  readonly group?: string;
  readonly exclusively?: Coordination['exclusively'] | undefined;
  onReport(report: AssistReport): void;
  onError(message: string): void;
}

/** In milliseconds. Imported files wait up to `gather` for the rest of their group, so that a sample is varied. */
const pauses = { idle: 2_000, gather: 60_000, afterFailure: 30_000 } as const;
/** A document can cause a time-out or an HTTP error, and must not hold up the others for ever. */
const maxAttempts = 3;

/** Resolves after the signal aborts. */
export async function runJobs(runner: JobRunner): Promise<void> {
  const { store, signal, exclusively = (work) => work(signal) } = runner;
  const [readySince, attempts] = [new Map<string, number>(), new Map<string, number>()];
  let pause: number = pauses.idle;
  const onFailure = (error: unknown): void => {
    if (!signal.aborted) runner.onError(faultOf(error, 'model').message);
    pause = pauses.afterFailure;
  };
  const pass = async (lost: AbortSignal): Promise<void> => {
    const run = { ...runner, signal: AbortSignal.any([signal, lost]) };
    for (const [group, jobs] of Map.groupBy(await listJobs(store), (job) => job.group)) {
      if (run.signal.aborted || (runner.group ?? group) !== group || (await isSpent(store, group))) continue;
      const ready = await imported(store, jobs, run.signal);
      if (ready.length === 0) continue;
      const since = readySince.get(group) ?? performance.now();
      readySince.set(group, since);
      if (ready.length < jobs.length && performance.now() - since < pauses.gather) continue;
      readySince.delete(group);
      if (await runGroup(ready, run, attempts).catch(onFailure)) pause = pauses.afterFailure;
    }
    // Within the lock, so that the other nodes pause too.
    if (pause > pauses.idle) await sleep(pause, null, { signal });
    pause = pauses.idle;
  };
  while (!signal.aborted) {
    pause = pauses.idle;
    await exclusively(pass).catch(onFailure);
    await sleep(pause, null, { signal }).catch(() => undefined);
  }
}

async function imported(store: Store, jobs: readonly ModelJob[], signal: AbortSignal): Promise<ModelJob[]> {
  const ready: ModelJob[] = [];
  for (const job of jobs) {
    signal.throwIfAborted();
    const { record, failure, pending } = await documentState(store, job.fileId);
    // An answer that was stored just before a crash leaves its file pending, and the run rebuilds it.
    if (record || (failure && pending === null)) ready.push(job);
  }
  return ready;
}

/** True if the endpoint failed. Those files keep their jobs. */
async function runGroup(jobs: readonly ModelJob[], run: JobRunner, attempts: Map<string, number>): Promise<boolean> {
  const { store, client, signal } = run;
  const group = jobs[0] && (await groupOf(store, jobs[0]));
  if (!group) return false;
  const [failed, suspected] = [new Set<string>(), new Set<string>()];
  const send: Reading['send'] = async (request, { fileId }) => {
    const reply = await client(request, signal);
    await noteUsage(store, group.id, billedTokens(request, reply));
    const failure = 'failure' in reply ? reply.failure : undefined;
    if (isEndpointFailure(failure)) failed.add(fileId);
    if (failure === 'timeout' || failure === 'http-error') suspected.add(fileId);
    return reply;
  };
  const files = new Set(jobs.map(({ fileId }) => fileId));
  const usage = await usageOf(store, group.id);
  const report = await readWithModel({ files }, { ...run, choice: group.choice, mode: 'endpoint', send, usage });
  run.onReport(report);
  for (const { key, fileId } of jobs) {
    if (suspected.has(fileId)) attempts.set(key, (attempts.get(key) ?? 0) + 1);
    const isDone = report.stop === null ? !failed.has(fileId) : await isAnswered(store, fileId, report);
    if (isDone || (attempts.get(key) ?? 0) >= maxAttempts) await store.delete(key);
  }
  if (report.stop === 'budget') await markSpent(store, group.id);
  return failed.size > 0;
}

/** After a spent budget, the count of stopped jobs should not include what is finished. */
async function isAnswered(store: Store, fileId: string, { stop, pages }: AssistReport): Promise<boolean> {
  if (stop !== 'budget' || pages?.waiting) return false;
  const meetings = await listedMeetings(store, await documentState(store, fileId));
  for (const { id } of meetings) if (!(await currentRecord(store, id)).extraction.model) return false;
  return meetings.length > 0;
}
