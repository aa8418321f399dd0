// The limits and checks that the OCR pool applies to its processes.
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import type { OcrLimits } from '#pipeline/system/limits.ts';

const program = path.join(import.meta.dirname, 'programs', 'ocr.ts');

/** Returns a function that gives the code with which a page fails, or its only word. */
async function openReader(name: string, limits: Partial<OcrLimits> = {}, size = 1) {
  const pool = await openOcrPool({ size, limits, program });
  onTestFinished(pool.close);
  return async (page: number, signal?: AbortSignal) => {
    const found = await pool.recognise({ path: `${name}.pdf`, page, images: 0, languages: ['dan'] }, signal);
    return found.failed ?? found.words[0]?.text;
  };
}

describe('the OCR pool', () => {
  it.each([
    ['loops', { pageSeconds: 1 }, 'reader_timeout'],
    ['eats-memory', { memoryBytes: 256e6 }, 'reader_memory'],
    ['sends-half-a-page', {}, 'reader_crash'],
    ['reads-another-page', {}, 'reader_crash'],
    ['refuses', {}, 'malformed'],
  ] as const)('fails the page of a process that %s (%j) with %s', async (name, limits, code) => {
    expect(await (await openReader(name, limits))(2)).toBe(code);
  });

  it('fails only the page on which a process crashes', async () => {
    const read = await openReader('crashes', {}, 2);
    const outcomes = await Promise.all([1, 2, 3, 4].map((page) => read(page)));
    expect(outcomes.map((one) => one === 'reader_crash')).toEqual([false, true, false, false]);
  });

  it('replaces a process after its share of pages', async () => {
    const read = await openReader('reads', { pagesPerProcess: 2 });
    const [one, two, three] = [await read(1), await read(2), await read(3)];
    expect(two).toBe(one);
    expect(three).not.toBe(one);
  });

  it('inspects with half of its processes, and ends them after a volume', async () => {
    const pool = await openOcrPool({ size: 2, limits: { pagesPerProcess: 500 }, program });
    onTestFinished(pool.close);
    const inspection = { layer: [], pictures: [], known: [] };
    const inspect = async () =>
      (await pool.recognise({ path: 'reads.pdf', page: 1, images: 0, languages: [], inspection })).words[0]?.text;
    const processes = async (length: number) => [...new Set(await Promise.all(Array.from({ length }, inspect)))];
    const [first, volume, next] = [await processes(5), await processes(120), await processes(5)];
    expect(first).toHaveLength(1);
    expect(volume).toEqual(first);
    expect(next).not.toEqual(first);
    expect(await processes(5)).toEqual(next);
  });

  it('rejects with the reason of a signal', async () => {
    const read = await openReader('loops');
    await expect(read(2, AbortSignal.timeout(300))).rejects.toMatchObject({ name: 'TimeoutError' });
  });
});
