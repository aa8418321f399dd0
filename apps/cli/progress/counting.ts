// Documents as they pass into a progress bar on a terminal, or into plain lines elsewhere. All on standard error.
import { Presets, SingleBar } from 'cli-progress';
import type { Settings } from '../settings.ts';
import { counted, notice } from '../terminal.ts';

/** Seconds between two plain lines. */
const lineEvery = 10;

export interface Counting {
  /** One more document is done. */
  add(): void;
  end(): void;
}

/** Starts to count up to `total`, unless the user wants quiet; ends when `signal` is aborted. */
export function startCounting(
  total: number,
  { quiet }: Pick<Settings, 'quiet'>,
  signal?: AbortSignal,
  suffix: () => string = () => '',
  unit = 'document',
): Counting {
  if (quiet || total < 2) return { add: () => undefined, end: () => undefined };
  const counting = process.stderr.isTTY ? countingBar(total, suffix, unit) : countingLines(total, suffix, unit);
  signal?.addEventListener('abort', counting.end);
  return {
    add: counting.add,
    end() {
      signal?.removeEventListener('abort', counting.end);
      counting.end();
    },
  };
}

function countingBar(total: number, suffix: () => string, unit: string): Counting {
  const format = ` {bar} {value} of {total} ${unit}s{suffix} · {eta_formatted} left`;
  const options = { format, stream: process.stderr, barsize: 24, clearOnComplete: true, hideCursor: true };
  const bar = new SingleBar(options, Presets.shades_classic);
  bar.start(total, 0, { suffix: suffix() });
  return { add: () => void (bar.isActive && bar.increment({ suffix: suffix() })), end: () => bar.stop() };
}

function countingLines(total: number, suffix: () => string, unit: string): Counting {
  let done = 0;
  let lastLine = performance.now();
  return {
    add() {
      done += 1;
      if ((performance.now() - lastLine) / 1000 < lineEvery) return;
      lastLine = performance.now();
      notice(`${done.toLocaleString('en')} of ${counted(total, unit)}${suffix()}`);
    },
    end: () => undefined,
  };
}
