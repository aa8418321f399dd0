// Works through the store's jobs for the language model, in a server or a worker, as their files are imported.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, listedMeetings } from '#pipeline/store/records/repository.ts';
import { baseVersion } from '#pipeline/store/records/versions.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import type { ModelClient } from '../endpoint/client.ts';
import type { Coordination } from '../endpoint/coordination.ts';
import { isEndpointFailure } from '../endpoint/reply.ts';
import { type Assisted, currentRecord } from '../reading/assist.ts';
import { budgetOf, groupOf, isFrom, isMarked, listJobs, type ModelJob, markGroup, removeJob } from './jobs.ts';
import type { AssistReport } from './report.ts';
import { type Reading, readWithModel } from './run.ts';
import { UselessAnswers } from './useless-answers.ts';

export interface JobRunner extends Omit<Reading, 'choice'> {
  readonly client: ModelClient;
  /** Takes the jobs of this group. Default: those for workers. */
  readonly group?: string;
  readonly exclusively?: Coordination['exclusively'] | undefined;
  /** Milliseconds to wait after a failure, if not the default. */
  readonly retryPause?: number;
  /** For each document that `assist --enqueue` selected. */
  onDocument?(result: Assisted): void;
  onReport(report: AssistReport): void;
  onError(message: string): void;
}

/** In milliseconds. Imported files wait up to `gather` for the rest of their group, so that a sample is varied. */
const pauses = { idle: 2_000, gather: 60_000, afterFailure: 30_000 } as const;
/** A document can cause a time-out or an HTTP error, and must not hold up the others for ever. */
const maxAttempts = 3;
/** A wrong key or address, an empty account or an outage: no document causes these. */
const endpointStatuses: ReadonlySet<number | undefined> = new Set([401, 402, 403, 404, 502, 503, 529]);

/** What a group remembers from one pass to the next. */
interface Failures {
  /** By job. */
  readonly attempts: Map<string, number>;
  /** By document: an answer that is of no use is not stored, and must not be paid for again with its file's job. */
  readonly unusable: Map<string, Assisted>;
  readonly useless: UselessAnswers;
}

/** Resolves after the signal aborts. */
export async function runJobs(runner: JobRunner): Promise<void> {
  const { store, signal, retryPause = pauses.afterFailure, exclusively = (work) => work(signal) } = runner;
  const readySince = new Map<string, number>();
  const failures = new Map<string, Failures>();
  let pause: number = pauses.idle;
  const onFailure = (error: unknown): void => {
    if (!signal.aborted) runner.onError(faultOf(error, 'model').message);
    pause = retryPause;
  };
  const pass = async (lost: AbortSignal): Promise<void> => {
    const run = { ...runner, signal: AbortSignal.any([signal, lost]) };
    for (const [group, jobs] of Map.groupBy(await listJobs(store), (job) => job.group)) {
      const isOwn = runner.group ? runner.group === group : isFrom('batch', group) || isFrom('selected', group);
      if (run.signal.aborted || !isOwn || (await isMarked(store, group, 'spent'))) continue;
      const ready = isFrom('selected', group) ? jobs : await imported(store, jobs, run.signal);
      if (ready.length === 0) continue;
      const since = readySince.getOrInsertComputed(group, () => performance.now());
      if (ready.length < jobs.length && performance.now() - since < pauses.gather) continue;
      readySince.delete(group);
      const known = failures.getOrInsertComputed(group, () => ({
        attempts: new Map(),
        unusable: new Map(),
        useless: new UselessAnswers(),
      }));
      if (await runGroup(ready, run, known).catch(onFailure)) pause = retryPause;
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
    const { record, failure, pending } = await documentState(store, job.id);
    // An answer that was stored just before a crash leaves its file pending, and the run rebuilds it.
    if (pending === null ? (record ?? failure) : record && baseVersion(record.version) === baseVersion(pending))
      ready.push(job);
  }
  return ready;
}

/** True if the endpoint failed. Those files keep their jobs. */
async function runGroup(jobs: readonly ModelJob[], run: JobRunner, failures: Failures): Promise<boolean> {
  const [{ store }, { attempts, unusable, useless }] = [run, failures];
  const group = jobs[0] && (await groupOf(store, jobs[0]));
  if (!group) return false;
  const isSelected = isFrom('selected', group.id);
  const open = new Map(jobs.map((job) => [job.id, job]));
  const [failed, suspected] = [new Set<string>(), new Set<string>()];
  const onReply: Reading['onReply'] = (reply, document) => {
    if ('answer' in reply || !isEndpointFailure(reply.failure)) return;
    const { failure, status } = reply;
    const id = isSelected ? document.id : document.fileId;
    failed.add(id);
    if (failure === 'timeout' || (failure === 'http-error' && !endpointStatuses.has(status))) suspected.add(id);
  };
  const guard: Reading['guard'] = async (id, assist) => {
    const result = unusable.get(id) ?? (await (run.guard ? run.guard(id, assist) : assist()));
    if (result.failure && !isEndpointFailure(result.failure)) unusable.set(id, result);
    const job = isSelected && result.status !== 'waiting' && open.get(id);
    if (job) run.onDocument?.(result);
    if (job && result.status !== 'failed' && open.delete(id)) await removeJob(store, job);
    return result;
  };
  const ids = new Set(open.keys());
  const report = await readWithModel(isSelected ? { ids } : { files: ids }, {
    ...run,
    choice: { ...(isSelected && { modelReads: 'all' }), ...group.choice },
    budget: run.budget ?? (await budgetOf(store, group)),
    useless,
    guard,
    onReply,
  });
  run.onReport(report);
  if (useless.areTooMany || (report.documents.failed && failed.size === 0)) await markGroup(store, group.id, 'failed');
  for (const job of open.values()) {
    const { key, id } = job;
    if (suspected.has(id)) attempts.set(key, (attempts.get(key) ?? 0) + 1);
    const isDone = report.stop === null ? !failed.has(id) : !isSelected && (await isAnswered(store, id, report));
    const isGivenUp = (attempts.get(key) ?? 0) >= maxAttempts;
    if (isGivenUp) await markGroup(store, group.id, 'failed');
    if (isDone || isGivenUp) await removeJob(store, job);
  }
  if (report.stop === 'budget' || useless.areTooMany) await markGroup(store, group.id, 'spent');
  return failed.size > 0;
}

/** After a spent budget, the count of stopped jobs should not include what is finished. */
async function isAnswered(store: Store, fileId: string, { stop, pages }: AssistReport): Promise<boolean> {
  if (stop !== 'budget' || pages?.waiting) return false;
  const meetings = await listedMeetings(store, await documentState(store, fileId));
  for (const { id } of meetings) if (!(await currentRecord(store, id)).extraction.model) return false;
  return meetings.length > 0;
}
