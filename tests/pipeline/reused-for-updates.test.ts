import { expect, it, vi } from 'vitest';
import { type Context, pipelineOf, reusedForUpdates } from '#pipeline/stages/stage.ts';
import type { Original } from '#pipeline/store/originals/original.ts';

it('reads a file once for a series of corrections, but again for another store', async () => {
  const original: Original = { path: '', name: 'scan.pdf', sha256: 'a'.repeat(64), size: 1 };
  const read = vi.fn(async (_: Original, { store }: Context) => ({ original, content: store.place }));
  const stages = reusedForUpdates(pipelineOf([], read), async () => '');
  const contents = await Array.fromAsync(['first', 'first', 'second'], async (place) => {
    const context = { changedOnly: true, store: { place }, build: { version: '1' } } as Context;
    return (await stages.run(original, context, () => undefined)).content;
  });
  expect(contents).toEqual(['first', 'first', 'second']);
  expect(read).toHaveBeenCalledTimes(2);
});
