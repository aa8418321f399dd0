// The limits of one worker process, with their reasons.

export interface WorkerLimits {
  readonly documentSeconds: number;
  readonly heapMegabytes: number;
  readonly closeSeconds: number;
}

export const workerLimits: WorkerLimits = {
  // Without progress: each stage, meeting and OCR page restarts the clock, so only a hang reaches this.
  documentSeconds: 600,
  // Page models take about 0.1 GB per million characters, and reading accepts 8 million.
  heapMegabytes: 1_536,
  // For a graceful shutdown, before the worker is killed.
  closeSeconds: 5,
};

/** Some hundred pages of text. */
const maxSmallBytes = 2 * 2 ** 20;

/** Such a file may need a worker's whole heap, and hold up its timers. */
export function mayBeVolume(fileBytes: number): boolean {
  return fileBytes > maxSmallBytes;
}
