// Reads from the file system without the thread pool while that is quick.
//
// On a local disk, a blocking call takes a fraction of the CPU time of one through the pool. On a network drive, calls
// must overlap, and nothing else may wait for them.
import { setImmediate } from 'node:timers/promises';

/** In milliseconds. A local call takes a hundredth of one. */
const limits = {
  /** If recent calls took longer on average, the pool is used for the time of `pause`. */
  average: 0.4,
  pause: 2_000,
  /** No call counts for more, since it may only have lost its core. */
  call: 4,
  /** After so much blocking, the event loop gets a turn. */
  blocking: 10,
};
/** The weight of the last call in the average. */
const weight = 0.05;

let average = 0;
let pausedUntil = 0;
let blocked = 0;
let turn: Promise<void> | undefined;

async function giveTurn(): Promise<void> {
  await setImmediate();
  [blocked, turn] = [0, undefined];
}

/** Calls one of two functions that give the same result. */
export async function quickCall<Result>(blocking: () => Result, pooled: () => Promise<Result>): Promise<Result> {
  while (blocked > limits.blocking) {
    turn ??= giveTurn();
    await turn;
  }
  const started = performance.now();
  if (started < pausedUntil) return pooled();
  try {
    return blocking();
  } finally {
    const ended = performance.now();
    blocked += ended - started;
    average += weight * (Math.min(ended - started, limits.call) - average);
    if (average > limits.average) [average, pausedUntil] = [0, ended + limits.pause];
  }
}
