// A worker that does what the name of its document says: answers, dies, throws, hangs or eats memory.
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { blankResult, cancelled } from '#pipeline/jobs/workers/result.ts';
import type { WorkerMethods } from '#pipeline/jobs/workers/worker-process.ts';
import { serve } from '#pipeline/system/processes/child.ts';

let [held, most] = [0, 0];

const run: WorkerMethods['run'] = async ({ original: { name } }, { signal }) => {
  const eaten: object[] = [];
  if (name === 'dies') process.exit(1);
  if (name === 'throws')
    await new Promise(() =>
      setImmediate(() => {
        throw new TypeError('unforeseen');
      }),
    );
  while (name === 'hangs');
  while (name === 'eats') eaten.push({ bite: [eaten.length] });
  if (name === 'waits') return once(signal, 'abort').then(() => cancelled);
  // `counts` answers after a moment, with the most documents that the worker has held at once.
  most = Math.max(most, ++held);
  if (name === 'counts') await sleep(300);
  held -= 1;
  return { ...blankResult, status: 'read', notes: [String(most)] };
};

serve({ start: () => undefined, run } satisfies WorkerMethods, { gracePeriod: 0 });
