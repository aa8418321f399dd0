// The limits and checks that the reader pool applies to files and to its processes.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import type { ReadLimits } from '#pipeline/system/limits.ts';

const program = path.join(import.meta.dirname, 'programs', 'reader.ts');
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-pool-test-'));
afterAll(() => fs.rmSync(folder, { recursive: true }));

const processId = expect.stringMatching(/^\d+$/);

function fileOf(name: string, content = '%PDF-1.7'): string {
  const file = path.join(folder, `${name}.pdf`);
  fs.writeFileSync(file, content);
  return file;
}

async function openPool(limits: Partial<ReadLimits> = {}, size = 1) {
  const pool = await openReaderPool({ size, limits, program });
  onTestFinished(pool.close);
  /** The code with which a document fails, or the id of the process that read it. */
  const outcome = (file: string) =>
    pool.read(file).then(
      ({ info }) => info.title,
      (error) => error.code,
    );
  return { ...pool, outcome };
}

describe('the reader pool', () => {
  it.each([
    ['loops', { stallSeconds: 1 }, 'reader_timeout'],
    ['drips', { totalSeconds: 2 }, 'reader_timeout'],
    ['eats-memory', { memoryBytes: 256 * 2 ** 20 }, 'reader_memory'],
    ['crashes', {}, 'reader_crash'],
    ['floods', {}, 'reader_crash'],
    ['skips-a-page', {}, 'reader_crash'],
    ['sends-half-a-page', {}, 'reader_crash'],
    ['omits-the-info', {}, 'reader_crash'],
  ] as const)('fails the document of a reader that %s (%j) with %s', async (name, limits, code) => {
    expect(await (await openPool(limits)).outcome(fileOf(name))).toBe(code);
  });

  it('allows more time for a long volume', async () => {
    expect(await (await openPool({ totalSeconds: 7 })).outcome(fileOf('long-volume'))).toEqual(processId);
  });

  it('replaces a process that has used most of its CPU time', async () => {
    const { outcome } = await openPool();
    expect(await outcome(fileOf('wears-out'))).not.toBe(await outcome(fileOf('wears-out')));
  });

  it('reads as many documents at a time as it has processes, and reuses them', async () => {
    const [{ outcome }, file] = [await openPool({}, 2), fileOf('reads')];
    expect(new Set(await Promise.all(Array.from({ length: 6 }, () => outcome(file)))).size).toBe(2);
  });

  it('unpacks the pages', async () => {
    const { pages } = await (await openPool()).read(fileOf('reads'));
    expect(pages).toMatchObject([{ number: 1, words: [{ text: 'Referat', box: [50, 92, 30, 10], baseline: 100 }] }]);
  });

  it('rejects with the reason of a signal', async () => {
    const reading = (await openPool()).read(fileOf('loops'), AbortSignal.timeout(500));
    await expect(reading).rejects.toMatchObject({ name: 'TimeoutError' });
  });

  it.each([
    ['a missing file', path.join(folder, 'missing.pdf'), 'bad_args'],
    ['a folder', folder, 'bad_args'],
    ['an empty file', fileOf('empty', ''), 'not_pdf'],
    ['HTML', fileOf('page', '<html></html>'), 'not_pdf'],
    ['a header after some other bytes', fileOf('late', `${'x'.repeat(900)}%PDF-1.7`), processId],
    ['a header that comes too late', fileOf('later', `${'x'.repeat(1_100)}%PDF-1.7`), 'not_pdf'],
    ['a file that is too large', fileOf('large', `%PDF-1.7${'x'.repeat(2_000)}`), 'limit'],
  ])('checks %s', async (_what, file, expected) => {
    expect(await (await openPool({ fileBytes: 2_000 })).outcome(file)).toEqual(expected);
  });
});
