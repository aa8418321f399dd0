// Ctrl-C and SIGTERM into an aborted signal: the first asks to stop in good order, the second stops at once.
import { type StopSignal, stopExitCodes, stopSignals } from '#pipeline/system/stop-signals.ts';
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
export function listenForInterruption(message?: string): Interruption {
  const interruption = laterInterruption();
  interruption.listen(message);
  return interruption;
}

/** For a task that has nothing to save in its first steps. Only the first call of `listen` has an effect. */
export function laterInterruption(): Interruption & { listen(message?: string): void } {
  let message: string | undefined;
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
  const listen = (given = 'Stopping. Finished documents are saved.'): void => {
    if (message === undefined) for (const name of stopSignals) process.on(name, onSignal);
    message ??= given;
  };
  return { listen, signal: controller.signal, exitCode: () => first && stopExitCodes[first.name] };
}
