// Processes files or stored documents on this machine: opens the worker pool and the run log, and closes them afterwards.

import { runBatch, type Stop } from '#pipeline/jobs/workers/batch.ts';
import type { ModelsOffer } from '#pipeline/jobs/workers/engine-offer.ts';
import type { Entry, Outcome } from '#pipeline/jobs/workers/outcome.ts';
import type { WorkerPool } from '#pipeline/jobs/workers/pool.ts';
import type { Result } from '#pipeline/jobs/workers/result.ts';
import type { RetryPolicy } from '#pipeline/jobs/workers/scheduler.ts';
import type { ProfileOffer } from '#pipeline/stages/profiles/offer.ts';
import { addProfiles, currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import { checkModelFiles } from '#pipeline/stages/tagger/model-files.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { beginDelivery, endDelivery } from '#pipeline/store/records/deliveries.ts';
import { openRunLog, type RunLog } from '#pipeline/store/records/run-log.ts';
import type { Build } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import type { IntakeContext } from '../register.ts';
import { borrowed, openLocalPool } from './pools.ts';

export interface RunOptions extends Pick<IntakeContext, 'onLeftOut' | 'optionsOf'> {
  /** Name of the command, for the run log. */
  readonly command: string;
  /** Of an import: its absolute paths, and its addresses without secrets. */
  readonly paths?: readonly string[];
  /** Address of the store, null to keep nothing. */
  readonly store: string | null;
  readonly configuration: Configuration;
  /** With a store, these profiles are added to it. */
  readonly offer?: ProfileOffer | undefined;
  /** Without a store, a file gives one record unless this is set. */
  readonly split?: boolean | undefined;
  /** Only without a store: the address of one in which a language model has read the same files. */
  readonly prepared?: string | undefined;
  /** Only without a store: deliver the explanation of each meeting. */
  readonly explain?: boolean | undefined;
  /** Called before the first scan is read, if the OCR models are missing. */
  readonly offerModels?: ModelsOffer | undefined;
  readonly jobs: number;
  /** Workers that several runs on one store use at once, instead of `jobs` of its own. */
  readonly shared?: WorkerPool | undefined;
  readonly signal: AbortSignal;
  /** How many entries there will be. */
  readonly total: number;
  /** What there is to do, made as it is needed. */
  entries(intake: IntakeContext): AsyncIterable<Entry>;
  onOutcome(outcome: Outcome, result: Result | null): void | Promise<void>;
}

export interface RunResult {
  /** In the order in which they became known. */
  readonly outcomes: readonly Outcome[];
  readonly stop: Stop;
  /** Of its log, if it has a store. */
  readonly runId?: string | undefined;
  /** True if there were profiles to select from. */
  readonly hadProfiles: boolean;
  /** From the first file to the last. */
  readonly seconds: number;
}

/** Waits of 2, 4 and 8 s: long enough for a server restart, short enough for a person who is waiting. */
const retry: RetryPolicy = { retries: 3, minTimeout: 2_000 };

/** Runs a session to its end. Rejects with a MinutebookError if the model, store or log is unavailable. */
export async function runDocuments(session: RunOptions): Promise<RunResult> {
  if (session.configuration.tagger !== false) checkModelFiles();
  const store = await openStore(session.store, { create: true });
  const build = buildWith(session.configuration);
  const { offer } = session;
  if (offer && session.store !== null) await addProfiles(store, offer.profiles);
  // Loading them here lets a damaged profile stop the run before it fails every document.
  const hadProfiles = (await currentProfiles(store)).profiles.length > 0 || offer !== undefined;
  const log = session.store === null ? null : await startLog(store, build, session);
  const { configuration, shared, split, prepared, explain } = session;
  const pool = shared
    ? borrowed(shared, configuration)
    : openLocalPool({
        ...session,
        jobs: Math.min(session.jobs, session.total),
        settings: { store: session.store, ...(session.store === null && { offer, split, prepared, explain }) },
      });
  const outcomes: Outcome[] = [];
  const started = performance.now();
  const seconds = (): number => (performance.now() - started) / 1000;
  try {
    const maxBytes = session.configuration.limits.fileBytes ?? readLimits.fileBytes;
    const { onLeftOut, optionsOf } = session;
    const entries = session.entries({ store, build, maxBytes, log, offer, onLeftOut, optionsOf });
    const onOutcome = (outcome: Outcome, result: Result | null): void | Promise<void> => {
      outcomes.push(outcome);
      return session.onOutcome(outcome, result);
    };
    const { signal } = session;
    const stop = await runBatch({ entries, pool, store, build, signal, log, retry, onOutcome });
    if (log && session.command === 'import' && stop === null && !signal.aborted)
      await endDelivery(store, session.paths ?? []);
    return { outcomes, stop, runId: log?.runId, hadProfiles, seconds: seconds() };
  } finally {
    await pool.close();
    log?.write({ event: 'ended', interrupted: session.signal.aborted, seconds: seconds() });
    await log?.close();
  }
}

async function startLog(store: Store, build: Build, { command, jobs, total, paths = [] }: RunOptions): Promise<RunLog> {
  const run = new Date().toISOString();
  const delivery = command === 'import' ? await beginDelivery(store, run, paths) : run;
  const log = openRunLog(store, { kind: 'import', run, delivery });
  log.write({ event: 'started', command, version: build.version, jobs, documents: total });
  return log;
}
