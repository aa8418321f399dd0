import { afterEach, expect, it, vi } from 'vitest';

afterEach(() => vi.useRealTimers());

/** A module with its own state, since the tests' set-up holds the shared one. */
const load = (name: string) => import(`../../pipeline/public/pdf-writer/spare-pool.ts?${name}`);
const newPool = () => ({ close: vi.fn(async () => undefined) });

it('lends a kept pool to one writer of its size, and closes it with the last holder', async () => {
  const { holdSparePool, keepOrClose, takeSparePool } = await load('lent');
  const [pool, releases] = [newPool(), [holdSparePool(), holdSparePool()]];
  await keepOrClose(pool, 1);
  expect([takeSparePool(2), takeSparePool(1), takeSparePool(1)]).toEqual([undefined, pool, undefined]);
  await keepOrClose(pool, 1);
  await releases[0]();
  expect(pool.close).not.toHaveBeenCalled();
  await releases[1]();
  expect(pool.close).toHaveBeenCalledOnce();
});

it('closes a pool at once without a holder, and after half a minute with one', async () => {
  const { holdSparePool, keepOrClose, takeSparePool } = await load('closed');
  const [first, second] = [newPool(), newPool()];
  await keepOrClose(first, 1);
  expect(first.close).toHaveBeenCalledOnce();
  vi.useFakeTimers();
  holdSparePool();
  await keepOrClose(second, 1);
  vi.advanceTimersByTime(30_000);
  expect([second.close.mock.calls.length, takeSparePool(1)]).toEqual([1, undefined]);
});
