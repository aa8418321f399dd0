// Ctrl-C and SIGTERM into an aborted signal: the first asks to stop in good order, the second stops at once.
import { type StopSignal, stopExitCodes, stopSignals } from '../../pipeline/stop-signals.ts';
import { notice } from './terminal.ts';

/**
 * Milliseconds within which a second signal is taken for the first one's echo: a terminal sends Ctrl-C to the launcher
 * and to us, and the launcher passes it on.
 */
const echoWithin = 500;

export interface Interruption {
  readonly signal: AbortSignal;
  /** That of the signal, null if there was none. */
  exitCode(): number | null;
}

/** Starts to listen; until then a signal ends the process as usual. */
export function listenForInterruption(message = 'Stopping. Finished documents are saved.'): Interruption {
  const controller = new AbortController();
  let first: { name: StopSignal; at: number } | null = null;
  const onSignal = (name: StopSignal): void => {
    if (first === null) {
      first = { name, at: performance.now() };
      // The terminal is gone, and a failed write to it must not end the clean-up.
      if (name === 'SIGHUP')
        for (const stream of [process.stdout, process.stderr])
          stream.removeAllListeners('error').on('error', () => undefined);
      controller.abort();
      notice(`${message} Press Ctrl-C again to stop immediately.`);
    } else if (performance.now() - first.at > echoWithin) process.exit(stopExitCodes[name]);
  };
  for (const name of stopSignals) process.on(name, onSignal);
  return { signal: controller.signal, exitCode: () => first && stopExitCodes[first.name] };
}
