// Error reporting for the measuring scripts.
import { MinutebookError } from '#pipeline/system/errors.ts';

/** From now on, bad input ends the process with its message alone. Other errors keep their stack trace. */
export function exitOnBadInput(): void {
  process.on('uncaughtException', (error) => {
    console.error(error instanceof MinutebookError ? error.message : error);
    process.exit(1);
  });
}
