import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { withCache } from '#pipeline/readers/ocr/engine/cached.ts';
import type { Engine } from '#pipeline/readers/ocr/engine/engine.ts';
import { processPage } from '#pipeline/readers/ocr/process-page.ts';
import { ocrLimits } from '#pipeline/system/limits.ts';
import { linesAt, rendered, withImage } from './pictured.ts';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-cached-engine-test-'));
afterAll(() => fs.rmSync(folder, { recursive: true, force: true }));

const countingEngine = () => ({ read: vi.fn<Engine['read']>(async () => []), close: async () => undefined });
const image = (grey: number, width = 2) => ({ width, height: 4 / width, pixels: new Uint8Array(4).fill(grey) });

it('reads a picture once that two files show beside different words', async () => {
  const engine = countingEngine();
  const picture = await rendered(linesAt(810, ['Resolved that the lamps be replaced.']), 150, 80);
  const readBeside = async (word: string) => {
    const file = path.join(folder, `${word}.pdf`);
    fs.writeFileSync(file, withImage(`${linesAt(700, [word])} q 595 0 0 80 0 520 cm /Im Do Q`, picture));
    const request = { path: file, page: 1, images: 1, languages: ['eng' as const], limits: ocrLimits };
    await processPage({ ...request, erase: [[0, 120, 595, 40]], engine: 'tesseract.js', hasSetpriv: false }, engine);
    return engine.read.mock.calls.length;
  };
  const first = await readBeside('January');
  expect(first).toBeGreaterThan(0);
  expect(await readBeside('February')).toBe(first);
});

it('reads again if the pixels, shape, resolution, languages or options differ', async () => {
  const engine = countingEngine();
  const { read } = withCache(engine);
  await read(image(0), 300, ['eng']);
  await read(image(1), 300, ['eng']);
  await read(image(0, 4), 300, ['eng']);
  await read(image(0), 200, ['eng']);
  await read(image(0), 300, ['dan']);
  await read(image(0), 300, ['eng'], { layout: 'line' });
  await read(image(0), 300, ['eng']);
  expect(engine.read).toHaveBeenCalledTimes(6);
});

it('forgets the oldest images', async () => {
  const engine = countingEngine();
  const { read } = withCache(engine);
  for (let grey = 0; grey < 256; grey++) await read(image(grey), 300, ['eng']);
  await read(image(255), 300, ['eng']);
  await read(image(0), 300, ['eng']);
  expect(engine.read).toHaveBeenCalledTimes(257);
});
