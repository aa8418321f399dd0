// Entry point of a worker process: takes documents and sends back their results.

import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { storeOptions } from '#pipeline/stages/edits/stored-options.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { describeBuild } from '#pipeline/system/config/build.ts';
import { compiledEagerly, setTestedFlags } from '#pipeline/system/config/compiler-flags.ts';
import { stageLabels } from '#pipeline/system/config/stage-versions.ts';
import { mayBeVolume } from '#pipeline/system/config/worker-limits.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import { serve } from '#pipeline/system/processes/child.ts';
import { keptPool } from './kept-pool.ts';
import { openPrepared } from './prepared.ts';
import { type Result, stoppedBy, type Task } from './result.ts';
import { openResultOrder } from './result-order.ts';
import type { WorkerMethods, WorkerSettings } from './worker-process.ts';

interface Worker {
  run(task: Task, signal: AbortSignal, onOcr: () => void): Promise<Result>;
}

/** Milliseconds in which a worker exits after its parent has gone, whatever it is waiting for. */
const gracePeriod = 2_000;

/** In milliseconds. There is a minimum because each heartbeat wakes the parent. */
const heartbeatInterval = { reading: 500, min: 200 } as const;

let settings: WorkerSettings | null = null;
let worker: Promise<Worker> | null = null;
const pools = { readers: keptPool(openReaderPool), ocr: keptPool(openOcrPool) };
const inOrder = openResultOrder();
/** Of the unanswered calls. */
const emitters = new Set<(event: null) => void>();
let lastHeartbeat = 0;

const methods: WorkerMethods = {
  start(given) {
    settings = given;
  },
  run(task, { signal, emit }) {
    emitters.add(emit);
    return inOrder((markSlow) => run(task, signal, markSlow)).finally(() => emitters.delete(emit));
  },
};

// A shutdown lets the running documents end as `stopped`, so that nothing partial is left in the store.
serve({ ...methods, reset, closePools }, { gracePeriod, onClose });

function heartbeat(): void {
  if (performance.now() - lastHeartbeat < heartbeatInterval.min) return;
  lastHeartbeat = performance.now();
  emitters.values().next().value?.(null);
}

async function run(task: Task, signal: AbortSignal, onOcr: () => void): Promise<Result> {
  try {
    if (settings === null) throw new Error('A worker got a task before its settings.');
    worker ??= openWorker(settings);
    const opened = await worker;
    // A volume trades time for memory: garbage is collected more often.
    if (mayBeVolume(task.original.size)) setTestedFlags('--heap-growing-percent=10');
    return await opened.run(task, signal, onOcr);
  } catch (error) {
    // The store may have been unreachable: the next task opens it again.
    worker = null;
    return stoppedBy(faultOf(error, 'intake'));
  }
}

async function openWorker({
  store: address,
  configuration,
  offer,
  split,
  prepared: preparedAddress,
  explain,
  ocrProcesses,
}: WorkerSettings): Promise<Worker> {
  const prepared = preparedAddress === undefined ? null : await openPrepared(preparedAddress);
  const store = prepared?.store ?? (await openStore(address, { create: false }));
  const build = describeBuild(stageLabels, configuration);
  await storeOptions(store, build, configuration);
  const ocr = await pools.ocr.open({
    size: ocrProcesses,
    engine: configuration.ocrEngine,
    limits: configuration.ocrLimits ?? {},
  });
  const readers = await pools.readers.open({ size: 1, limits: configuration.limits });
  // The stages load while the reader starts.
  const { processTask } = await compiledEagerly(() => import('./parts.ts'));
  const context: Omit<Context, 'note' | 'signal' | 'recognise'> = {
    store,
    build,
    split: address === null ? split === true : undefined,
    configuration,
    offer,
    onProgress: heartbeat,
    async read(file, signal, companions) {
      // The reader has time limits of its own, which grow with the number of pages.
      using _heartbeat = setInterval(heartbeat, heartbeatInterval.reading);
      return await readers.read(file, signal, companions);
    },
  };
  return {
    async run(task, signal, onOcr) {
      const pages = new Set<number>();
      const recognise: Context['recognise'] = (request, stop) => {
        onOcr();
        if (!request.inspection && !request.words && !request.earlier) pages.add(request.page);
        // A long scan is not a stuck document.
        return ocr.recognise(request, stop).finally(heartbeat);
      };
      const inputs = prepared ? await prepared.inputsOf(task) : task.inputs;
      const result = await processTask({ ...task, inputs, explain }, { ...context, recognise, signal });
      return pages.size > 0 ? { ...result, ocrPageCount: pages.size } : result;
    },
  };
}

/** Lets another `start` follow, with the tagger, the rules and the pools still there. The tests share workers this way. */
function reset(): void {
  worker = null;
}

async function closePools(): Promise<void> {
  await Promise.all([pools.readers.close(), pools.ocr.close()]);
}

async function onClose(): Promise<void> {
  await worker;
  await closePools();
}
