import { setImmediate as settle } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { openResultOrder } from '#pipeline/jobs/workers/result-order.ts';

function startTasks() {
  const inOrder = openResultOrder();
  const results: string[] = [];
  const start = (name: string) => {
    const done = Promise.withResolvers<string>();
    const task = { finish: () => done.resolve(name), markSlow: () => {} };
    void inOrder((markSlow) => {
      task.markSlow = markSlow;
      return done.promise;
    }).then((result) => results.push(result));
    return task;
  };
  return { results, first: start('first'), second: start('second'), third: start('third') };
}

it('returns results in the order of their start', async () => {
  const { results, first, second, third } = startTasks();
  for (const task of [third, second, first]) {
    task.finish();
    await settle();
  }
  expect(results).toEqual(['first', 'second', 'third']);
});

it('lets results pass a slow task, but not the tasks before it', async () => {
  const { results, first, second, third } = startTasks();
  second.markSlow();
  for (const task of [third, first, second]) {
    task.finish();
    await settle();
  }
  expect(results).toEqual(['first', 'third', 'second']);
});
