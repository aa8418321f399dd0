// Runs a learner in a child process, so that it neither blocks the server nor can exhaust its memory.
import { type ChildProcess, fork } from 'node:child_process';
import { on } from 'node:events';
import PQueue from 'p-queue';
import { programPath } from '../../../pipeline/config/installation.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { Progress } from '../../../schemas/teaching.ts';
import type { Learner, LearningRequest, OnProgress } from '../../../teaching/store/learner.ts';

export type Call =
  | { readonly method: 'queue'; readonly input: number }
  | { readonly method: 'propose'; readonly input: LearningRequest }
  | { readonly method: 'affected'; readonly input: string };

export type Reply<Result> =
  | { readonly progress: Progress }
  | { readonly result: Result }
  | { readonly fault: Pick<MinutebookError, 'code' | 'message'> };

/** The process starts with the first call, again after a crash, and ends when `closing` aborts. */
export function openLearnerProcess(address: string, closing: AbortSignal): Learner {
  const calls = new PQueue({ concurrency: 1 });
  let child: ChildProcess | undefined;
  closing.addEventListener('abort', () => child?.kill());
  const call = <Result>(message: Call, onProgress?: OnProgress): Promise<Result> =>
    calls.add(async () => {
      closing.throwIfAborted();
      if (!child?.connected)
        child = fork(programPath('learner'), [address], {
          execArgv: [],
          windowsHide: true,
          stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
        });
      child.send(message, () => undefined);
      for await (const [received] of on(child, 'message', { close: ['exit'] })) {
        const reply: Reply<Result> = received;
        if ('result' in reply) return reply.result;
        if ('fault' in reply) throw new MinutebookError(reply.fault.code, reply.fault.message);
        onProgress?.(reply.progress);
      }
      throw new MinutebookError(
        'internal',
        'The learning process stopped. Try again, or run `minutebook learn --store`.',
      );
    });
  return {
    queue: (input, onProgress) => call({ method: 'queue', input }, onProgress),
    propose: (input, onProgress) => call({ method: 'propose', input }, onProgress),
    affected: (input) => call({ method: 'affected', input }),
  };
}
