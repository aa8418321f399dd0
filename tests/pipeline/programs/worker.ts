// A worker that does what the name of its document says: answers, dies, throws, hangs or eats memory.
import { blankResult } from '../../../pipeline/run/result.ts';
import type { WorkerCommand } from '../../../pipeline/workers/worker-process.ts';

let [held, most] = [0, 0];

const doings: Record<string, () => void> = {
  answers: () => process.send?.({ ...blankResult, status: 'read' }),
  dies: () => process.exit(1),
  throws: () => {
    throw new TypeError('unforeseen');
  },
  hangs: () => {
    for (;;);
  },
  eats: () => {
    const eaten: object[] = [];
    for (;;) eaten.push({ bite: [eaten.length] });
  },
  waits: () => undefined,
  // Answers after a moment, with the most documents that the worker has held at once.
  counts: () => {
    most = Math.max(most, ++held);
    setTimeout(() => {
      held -= 1;
      process.send?.({ ...blankResult, status: 'read', notes: [String(most)] });
    }, 300);
  },
};

process.on('message', (order: WorkerCommand) => {
  if (order.kind === 'task') doings[order.task.original.name]?.();
  else if (order.kind === 'abort') process.send?.({ ...blankResult, status: 'stopped' });
  else if (order.kind === 'close') process.disconnect();
});
