// One node of a cluster: a worker pool, the queue consumer that feeds it, and the periodic sweep.
import os from 'node:os';
import { checkModelFiles } from '#pipeline/stages/tagger/model-files.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { openRunLog } from '#pipeline/store/records/run-log.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { availableEngine } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import { openWorkerPool } from '../workers/pool.ts';
import { type ConsumerEvent, openConsumer } from './consumer.ts';
import { type QueueName, queuePlaceOf } from './jobs.ts';
import { queueLimits } from './limits.ts';
import { openQueues } from './queues.ts';
import { demandFitRedis } from './redis.ts';
import { type Swept, sweep } from './sweep.ts';

export type WorkerNodeEvent = ConsumerEvent | { readonly kind: 'swept'; readonly swept: Swept };

export interface WorkerNodeOptions {
  /** Address of the store. */
  readonly store: string;
  readonly redis: URL;
  readonly configuration: Configuration;
  readonly jobs: number;
  readonly stages: readonly QueueName[];
  readonly onEvent: (event: WorkerNodeEvent) => void;
}

export interface WorkerNode {
  /** Shuts down gracefully within half a minute. Unfinished jobs are requeued. */
  close(): Promise<void>;
}

/** Rejects if the tagger's model, the store or the queue is unavailable, or if Redis is configured to evict keys. */
export async function openWorkerNode(options: WorkerNodeOptions): Promise<WorkerNode> {
  const { redis, configuration, jobs, stages } = options;
  const onEvent = withoutRepeatedErrors(options.onEvent);
  checkModelFiles();
  await demandFitRedis(redis);
  const store = await openStore(options.store, { create: true });
  const place = await queuePlaceOf(store);
  const build = buildWith(configuration);
  const log = openRunLog(store);
  log.write({ event: 'started', command: 'work', version: build.version, jobs, documents: 0 });
  const queues = openQueues({ redis, place, version: build.version, patient: true });
  const ocrProcesses = Math.max(1, Math.floor(os.availableParallelism() / jobs));
  const settings = { store: options.store, configuration, ocrProcesses };
  const pool = openWorkerPool({ size: jobs, settings, signal: new AbortController().signal });
  const consumer = openConsumer({ redis, store, place, build, configuration, stages, pool, queues, log, onEvent });
  const heartbeat = periodically(queueLimits.heartbeatMilliseconds, onEvent, async () => {
    if (stages.includes('ocr')) await queues.engines.announce(availableEngine(configuration));
    await queues.heartbeat.send();
  });
  const sweeping = periodically(queueLimits.sweepLookMilliseconds, onEvent, async () => {
    if (!(await queues.takeTurn('sweep', queueLimits.sweepMilliseconds))) return;
    onEvent({ kind: 'swept', swept: await sweep(store, build, queues) });
  });
  const started = performance.now();
  return {
    async close() {
      sweeping.close();
      heartbeat.close();
      await Promise.all([
        queues.heartbeat.stop(),
        queues.engines.leave(),
        consumer.close(queueLimits.graceMilliseconds),
      ]);
      await pool.close();
      log.write({ event: 'ended', interrupted: false, seconds: (performance.now() - started) / 1000 });
      // An unavailable store must not block the shutdown.
      await log.close().catch((error: unknown) => onEvent({ kind: 'trouble', message: faultOf(error, 'log').message }));
      await queues.close();
    },
  };
}

/** During an outage every command fails in the same way. */
function withoutRepeatedErrors(onEvent: WorkerNodeOptions['onEvent']): WorkerNodeOptions['onEvent'] {
  const recent = new Set<string>();
  return (event) => {
    if (event.kind === 'trouble') {
      if (recent.has(event.message)) return;
      recent.add(event.message);
      setTimeout(() => recent.delete(event.message), queueLimits.repeatErrorMilliseconds).unref();
    }
    onEvent(event);
  };
}

/** Runs `work` on a timer, without overlap. Errors are reported, and the next tick tries again. */
function periodically(
  milliseconds: number,
  onEvent: WorkerNodeOptions['onEvent'],
  work: () => Promise<void>,
): { close(): void } {
  let busy = false;
  const tick = (): void => {
    if (busy) return;
    busy = true;
    work()
      .catch((error: unknown) => onEvent({ kind: 'trouble', message: faultOf(error, 'sweep').message }))
      .finally(() => {
        busy = false;
      });
  };
  const timer = setInterval(tick, milliseconds);
  tick();
  return { close: () => clearInterval(timer) };
}
