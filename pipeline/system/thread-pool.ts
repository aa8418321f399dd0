// Keeps a file operation from waiting forever in Node's thread pool.
//
// glibc 2.27 to 2.40 can lose a wake-up when a busy machine preempts a thread at the wrong moment:
// https://sourceware.org/bugzilla/show_bug.cgi?id=25847. The request then stays in the pool's queue until another one
// is made, which never happens in a process that is only waiting for it.
import { access } from 'node:fs';

/** In milliseconds: the longest delay after a lost wake-up. */
const wakeUpInterval = 1_000;

let isStarted = false;

/**
 * Makes a small request now and then. It does not keep the process alive. A sandboxed child does without it, because
 * its parent replaces it after a timeout, and the pool's stacks would count towards its memory limit.
 */
export function wakeThreadPoolRegularly(): void {
  if (isStarted || process.platform !== 'linux') return;
  isStarted = true;
  setInterval(() => access('/', () => undefined), wakeUpInterval).unref();
}
