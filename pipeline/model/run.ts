// Selects the documents to assist, and works through them a few at a time.

import { Readable } from 'node:stream';
import type { MinutesRecord } from '../../schemas/record.ts';
import { MinutebookError } from '../errors.ts';
import { currentRecords, type RecordRef, readRecord } from '../records/repository.ts';
import { isTransient } from '../run/result.ts';
import { orCorruption } from '../store/faults.ts';
import type { Store } from '../store/store.ts';
import type { Assisted } from './assist.ts';
import type { Usage } from './budget.ts';
import { isEndpointFailure } from './reply.ts';

export interface Selection {
  /** Null for the whole store. */
  readonly ids: ReadonlySet<string> | null;
  readonly filter: keyof typeof filters;
}

/** A review outranks any answer, so reviewed documents are never worth sending. */
const isUnreviewed = ({ review }: MinutesRecord): boolean => review?.status !== 'reviewed';

const filters = {
  unreviewed: isUnreviewed,
  doubtful: (record) =>
    isUnreviewed(record) &&
    (['fair', 'poor'].includes(record.extraction.grade) || record.issues.some(({ code }) => code === 'MODEL_STALE')),
  assisted: ({ extraction, issues }) =>
    extraction.model !== undefined || issues.some(({ code }) => code.startsWith('MODEL_')),
} satisfies Record<string, (record: MinutesRecord) => boolean>;

/** Hides the latency of S3. */
const concurrentReads = 8;
/** After this many in a row, the next documents would fail too. */
const maxEndpointFailures = 3;

/** Lowest estimated quality first, so that a budget is spent where it gains most. */
export async function selectDocuments(store: Store, { ids, filter }: Selection): Promise<string[]> {
  const rate = async (ref: RecordRef): Promise<{ id: string; quality: number }[]> => {
    const loaded = ids && !ids.has(ref.id) ? null : await orCorruption(readRecord(store, ref));
    if (loaded === null) return [];
    // Selected, so that the run reports the damage.
    if (loaded instanceof Error) return [{ id: ref.id, quality: 0 }];
    const { record } = loaded;
    return filters[filter](record) ? [{ id: ref.id, quality: record.extraction.quality ?? 0 }] : [];
  };
  const rated = await Readable.from(currentRecords(store)).flatMap(rate, { concurrency: concurrentReads }).toArray();
  return rated.sort((a, b) => a.quality - b.quality).map(({ id }) => id);
}

export interface AssistRun {
  readonly jobs: number;
  readonly signal: AbortSignal;
  readonly usage: Usage;
  /** Whether failures come from a live endpoint, and so can end the run. */
  readonly isLive: boolean;
  assist(id: string): Promise<Assisted>;
  onDocument(result: Assisted): void;
}

export type AssistStop = 'interrupted' | 'budget' | 'endpoint' | null;

/** A document that fails does not end the run. Rejects if the store fails. */
export async function assistEach(ids: readonly string[], run: AssistRun): Promise<AssistStop> {
  let [next, failuresInRow] = [0, 0];
  const errors: unknown[] = [];
  const stop = (): AssistStop => {
    if (run.signal.aborted) return 'interrupted';
    if (run.isLive && failuresInRow >= maxEndpointFailures) return 'endpoint';
    return run.usage.budgetReached ? 'budget' : null;
  };
  const work = async (): Promise<void> => {
    while (next < ids.length && errors.length === 0 && stop() === null) {
      const id = ids[next++] ?? '';
      const result = await run.assist(id).catch((error) => failedDocument(id, error));
      if (isEndpointFailure(result.failure)) failuresInRow += 1;
      else if (result.status !== 'withheld') failuresInRow = 0;
      run.onDocument(result);
    }
  };
  await Promise.all(Array.from({ length: run.jobs }, () => work().catch((error) => errors.push(error))));
  if (errors.length > 0 && !run.signal.aborted) throw errors[0];
  return stop();
}

/** Rethrows an error that is not about the document. */
export function failedDocument(id: string, error: unknown): Assisted {
  if (!(error instanceof MinutebookError) || isTransient(error.code)) throw error;
  return { id, status: 'failed', message: error.message };
}
