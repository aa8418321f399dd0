// Derives cluster progress from queue events: backlog, throughput, time remaining and failures.

import type { ErrorCode } from '#schemas/failure.ts';
import { type QueueName, queueNames } from './jobs.ts';
import { type MonitorAddress, openMonitor } from './monitor.ts';
import type { QueueDepth } from './queues.ts';

/** Seconds over which speed is measured: long enough to even out large and small documents. */
const measuredOver = 60;

export interface ClusterProgress {
  readonly depth: Readonly<Record<QueueName, QueueDepth>>;
  readonly workers: number;
  /** Documents that are not done: waiting or active. */
  readonly left: number;
  /** Since the watch began. */
  readonly done: number;
  readonly failures: Readonly<Partial<Record<ErrorCode, number>>>;
  /** Over the last minute. */
  readonly documentsPerSecond: number;
  readonly pagesPerSecond: number;
  /** Null while nothing has been done. */
  readonly secondsLeft: number | null;
}

export interface ProgressWatch {
  now(): Promise<ClusterProgress>;
  close(): Promise<void>;
}

interface Ended {
  readonly at: number;
  readonly pages: number;
}

export function watchProgress(address: MonitorAddress): ProgressWatch {
  const began = performance.now();
  const failures: Partial<Record<ErrorCode, number>> = {};
  let recent: Ended[] = [];
  let done = 0;
  const monitor = openMonitor(address, (event) => {
    if (event.kind === 'failed') failures[event.code] = (failures[event.code] ?? 0) + 1;
    else if (event.queue !== 'emit') return;
    else done += 1;
    recent.push({ at: performance.now(), pages: event.kind === 'done' ? (event.result.pages ?? 0) : 0 });
  });
  return {
    async now() {
      const { depth, workers } = await monitor.totals();
      const at = performance.now();
      recent = recent.filter((ended) => at - ended.at < measuredOver * 1000);
      const seconds = Math.max(1, Math.min(measuredOver, (at - began) / 1000));
      const documentsPerSecond = recent.length / seconds;
      const pagesPerSecond = recent.reduce((sum, { pages }) => sum + pages, 0) / seconds;
      const left = documentsIn(depth);
      const secondsLeft = documentsPerSecond === 0 ? null : Math.round(left / documentsPerSecond);
      return { depth, workers, left, done, failures, documentsPerSecond, pagesPerSecond, secondsLeft };
    },
    close: monitor.close,
  };
}

/** A document is in one queue at a time; OCR jobs belong to a document that is already counted in `extract`. */
function documentsIn(depth: ClusterProgress['depth']): number {
  return queueNames
    .filter((name) => name !== 'ocr')
    .reduce((sum, name) => sum + depth[name].waiting + depth[name].active + depth[name].delayed, 0);
}
