// Runs a learner in a child process, so that it neither blocks the server nor can exhaust its memory.

import { randomUUID } from 'node:crypto';
import PQueue from 'p-queue';
import type { Reading } from '#assist/runs/run.ts';
import type { Learner } from '#learning/store/learner.ts';
import { compilerFlags } from '#pipeline/system/config/compiler-flags.ts';
import { programPath } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Child, forkChild } from '#pipeline/system/processes/parent.ts';
import type { LearnerMethods } from './child.ts';

/** The process gets one call at a time. It starts with the first, again after a crash, and ends when `closing` aborts. */
export function openLearnerProcess(
  address: string,
  closing: AbortSignal,
): Learner & Required<Pick<Reading, 'openTeaching'>> {
  const calls = new PQueue({ concurrency: 1 });
  let child: Child<LearnerMethods> | undefined;
  closing.addEventListener('abort', () => child?.kill());
  const current = (): Child<LearnerMethods> => {
    closing.throwIfAborted();
    if (!child?.isAlive())
      child = forkChild(programPath('learner'), { args: [address], execArgv: [...compilerFlags], exitError });
    return child;
  };
  return {
    queue: (limit, onEvent) => calls.add(() => current().call('queue', limit, { onEvent })),
    propose: (request, onEvent) => calls.add(() => current().call('propose', request, { onEvent })),
    affected: (name) => calls.add(() => current().call('affected', name)),
    openTeaching(ids, signal) {
      const run = { run: randomUUID(), ids: [...ids] };
      return {
        examplesToRead: () => calls.add(() => current().call('examplesToRead', run), { signal }),
        plannedExamples: () => calls.add(() => current().call('plannedExamples', run), { signal }),
        learn: () => calls.add(() => current().call('learnFromModel', run), { signal }),
        forget: (revision) => calls.add(() => current().call('forget', { ...run, revision }), { signal }),
      };
    },
  };
}

function exitError(): MinutebookError {
  return new MinutebookError('internal', 'The learning process stopped. Try again, or run `minutebook learn --store`.');
}
