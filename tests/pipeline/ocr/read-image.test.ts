import { expect, it } from 'vitest';
import type { Engine } from '#pipeline/readers/ocr/engine/engine.ts';
import { inkOf } from '#pipeline/readers/ocr/preprocess/ink.ts';
import { type PageReader, readImage } from '#pipeline/readers/ocr/read-image.ts';
import { turnedWithPage } from '#pipeline/readers/ocr/render/placed-image.ts';
import { coveredScan } from './covered-scans.ts';

it('reports the lines of a sideways page that the engine cannot read either way', async () => {
  const engine: Engine = { read: async () => [], close: async () => {} };
  const reader: PageReader = {
    engine,
    read: async ({ clean }) => ({ image: clean, flat: clean, ink: inkOf(clean), lines: [], leaders: [] }),
  };
  const lines = Array.from({ length: 6 }, () => 'The clerk read a letter from Fletcher Amato about the hall.');
  const page = turnedWithPage(coveredScan(lines, { dpi: 200 }).placed, 270);
  const { turn, unreadLines } = await readImage(page, reader, ['eng']);
  expect([turn, unreadLines.length]).toEqual([90, 6]);
});
