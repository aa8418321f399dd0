import { afterEach, expect, it, vi } from 'vitest';

afterEach(() => vi.restoreAllMocks());

/** A module with its own state, and a clock that each blocking call moves on. */
async function withClock(name: string) {
  const { quickCall } = await import(`../../../pipeline/store/objects/quick-calls.ts?${name}`);
  const clock = { now: 0 };
  vi.spyOn(performance, 'now').mockImplementation(() => clock.now);
  const call = (milliseconds: number): Promise<string> =>
    quickCall(
      () => {
        clock.now += milliseconds;
        return 'blocking';
      },
      async () => 'pooled',
    );
  return { clock, call, calls: (times: number[]) => Array.fromAsync(times, call) };
}

it('blocks on a local disk, also after one call that lost its core', async () => {
  const { calls } = await withClock('local');
  expect(new Set(await calls([0.01, 80, ...Array(50).fill(0.01)]))).toEqual(new Set(['blocking']));
});

it('uses the pool on a drive that answers only some calls from its cache, and tries again later', async () => {
  const { calls, call, clock } = await withClock('network');
  expect((await calls(Array(12).fill([0.01, 0.01, 3]).flat())).at(-1)).toBe('pooled');
  clock.now += 60_000;
  expect(await call(0.01)).toBe('blocking');
});

it('lets the event loop turn during many calls', async () => {
  const { calls } = await withClock('many');
  const other = vi.fn();
  setImmediate(other);
  await calls(Array(200).fill(0.1));
  expect(other).toHaveBeenCalled();
});
