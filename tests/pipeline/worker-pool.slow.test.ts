import { setImmediate as dispatched } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { openOverlappingPool } from '#pipeline/jobs/workers/overlapping-pool.ts';
import { openWorkerPool } from '#pipeline/jobs/workers/pool.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import type { WorkerLimits } from '#pipeline/system/config/worker-limits.ts';

const program = new URL('./programs/worker.ts', import.meta.url);
const settings = { store: null, configuration: defaultConfiguration, ocrProcesses: 1 };
const taskFor = (name: string, size = 0) => ({
  original: { path: `/${name}`, name, sha256: 'a'.repeat(64), size },
  attemptsBefore: 0,
  deliver: false,
});

/** The results of documents given at once to a worker pool, each doing what its name says. */
async function resultsOf(size: number, names: readonly string[], limits: Partial<WorkerLimits> = {}) {
  const pool = openWorkerPool({ size, settings, program, limits, signal: new AbortController().signal });
  const results = await Promise.all(names.map((name) => pool.run(taskFor(name))));
  await pool.close();
  return results;
}

describe('a worker pool', () => {
  it('gives more documents than it has workers to the workers it has', async () => {
    const results = await resultsOf(
      2,
      Array.from({ length: 20 }, () => 'answers'),
    );
    expect(results.map(({ status }) => status)).toEqual(Array.from({ length: 20 }, () => 'read'));
    expect(new Set(results.map(({ worker }) => worker)).size).toBe(2);
  });

  it.each([
    ['dies', 'internal'],
    ['throws', 'internal'],
    ['hangs', 'limit'],
    ['eats', 'limit'],
  ])('fails only the document whose worker %s, as %s, and goes on with a fresh worker', async (name, code) => {
    const results = await resultsOf(1, ['answers', name, 'answers'], { documentSeconds: 5, heapMegabytes: 50 });
    expect(results).toMatchObject([{ status: 'read' }, { status: 'failed', fault: { code } }, { status: 'read' }]);
    expect(results[2]?.worker).not.toBe(results[0]?.worker);
  });

  it('lets work in hand end as stopped when the user interrupts', async () => {
    const interruption = new AbortController();
    const pool = openWorkerPool({ size: 1, settings, program, signal: interruption.signal });
    const result = pool.run(taskFor('waits'));
    await dispatched();
    interruption.abort();
    expect(await result).toMatchObject({ status: 'stopped', fault: null });
    await pool.close();
  });

  it('ends the worker of a document that is given up, and goes on with the next on a fresh one', async () => {
    const pool = openWorkerPool({ size: 1, settings, program, signal: new AbortController().signal });
    const nobodyWants = new AbortController();
    const [inHand, waiting, wanted] = [
      pool.run(taskFor('hangs'), nobodyWants.signal),
      pool.run(taskFor('dies'), nobodyWants.signal),
      pool.run(taskFor('answers')),
    ];
    await dispatched();
    nobodyWants.abort();
    expect(await inHand).toMatchObject({ status: 'stopped', fault: null });
    expect(await waiting).toMatchObject({ status: 'stopped', fault: null });
    expect(await wanted).toMatchObject({ status: 'read' });
    expect(await pool.run(taskFor('dies'), nobodyWants.signal)).toMatchObject({ status: 'stopped' });
    await pool.close();
  });

  it('closes although a worker does not listen', async () => {
    const pool = openWorkerPool({
      size: 1,
      settings,
      program,
      signal: new AbortController().signal,
      limits: { closeSeconds: 1 },
    });
    const result = pool.run(taskFor('hangs'));
    await dispatched();
    await pool.close();
    expect(await result).toMatchObject({ status: 'failed' });
  });
});

describe('an overlapping pool', () => {
  async function overlapped(size: number, tasks: readonly ReturnType<typeof taskFor>[], limits = {}) {
    const pool = openOverlappingPool({ size, settings, program, limits, signal: new AbortController().signal });
    const results = await Promise.all(tasks.map((task) => pool.run(task)));
    await pool.close();
    return results;
  }
  const mostHeld = (results: Awaited<ReturnType<typeof overlapped>>) =>
    Math.max(...results.map(({ notes }) => Number(notes[0])));

  it('gives a worker four small documents at once', async () => {
    const results = await overlapped(
      1,
      Array.from({ length: 9 }, () => taskFor('counts')),
    );
    expect(mostHeld(results)).toBe(4);
    expect(new Set(results.map(({ worker }) => worker)).size).toBe(1);
  });

  it('uses every worker before it shares one', async () => {
    expect(mostHeld(await overlapped(2, [taskFor('counts'), taskFor('counts')]))).toBe(1);
  });

  it.each([
    ['a large file', taskFor('counts', 50_000_000)],
    ['a document that failed before', { ...taskFor('counts'), attemptsBefore: 1 }],
  ])('gives %s a worker to itself', async (_kind, task) => {
    expect(mostHeld(await overlapped(1, [taskFor('counts'), task, taskFor('counts')]))).toBe(1);
  });

  it.each([
    ['dies', 'internal'],
    ['hangs', 'limit'],
    ['eats', 'limit'],
  ])('fails only the document that %s, not those that share its worker', async (name, code) => {
    const tasks = ['counts', name, 'counts', 'counts', 'counts'].map((each) => taskFor(each));
    const results = await overlapped(1, tasks, { documentSeconds: 4, heapMegabytes: 50 });
    expect(results.map(({ status, fault }) => fault?.code ?? status)).toEqual(['read', code, 'read', 'read', 'read']);
  });

  it('stops running and waiting documents when the user interrupts', async () => {
    const interruption = new AbortController();
    const pool = openOverlappingPool({ size: 1, settings, program, signal: interruption.signal });
    const results = Promise.all(Array.from({ length: 6 }, () => pool.run(taskFor('waits'))));
    await dispatched();
    interruption.abort();
    expect((await results).map(({ status }) => status)).toEqual(Array(6).fill('stopped'));
    await pool.close();
  });
});
