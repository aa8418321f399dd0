// A pool gives the memory of its idle processes back.
import { expect, it } from 'vitest';
import { openProcessPool } from '#pipeline/system/processes/pool.ts';

it('ends a process after the given idle time, and starts another for the next task', async () => {
  const ended = Promise.withResolvers<void>();
  const pool = openProcessPool(1, () => ({ isReusable: () => true, end: async () => ended.resolve() }), 1);
  const first = await pool.use(async (current) => current());
  await ended.promise;
  expect(await pool.use(async (current) => current())).not.toBe(first);
  await pool.close();
});
