// Runs the command line.
import { wakeThreadPoolRegularly } from '#pipeline/system/thread-pool.ts';
import { runCommandLine } from './run.ts';

/** A reader of our output that goes away (`minutebook show x | head`) is no error. */
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit(0);
  throw error;
});

wakeThreadPoolRegularly();
await runCommandLine(process.argv.slice(2));
