// Pages of old minute books through a real OCR process.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import type { GreyImage } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { cursive, curved, sag, typed, worn } from './old-pages.ts';
import { linesAt, rendered, wholePage, withImage } from './pictured.ts';

const folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-old-pages-test-'));
const pool = await openOcrPool({ size: 1, limits: { pageSeconds: 600 } });
afterAll(async () => {
  await pool.close();
  await rm(folder, { recursive: true, force: true });
});

async function read(name: string, image: GreyImage) {
  const file = path.join(folder, `${name}.pdf`);
  await writeFile(file, withImage(wholePage, image));
  return pool.recognise({ path: file, page: 1, images: 1, languages: ['eng'] });
}

it('notes handwriting', async () => {
  expect(await read('script', await rendered(cursive()))).toMatchObject({ failed: null, handwritten: true });
});

it('reads a curved, worn typescript line by line, with boxes where the words are', async () => {
  const officers = [`Chairman${'-'.repeat(24)}Walter Penrose`, `Treasurer${'-'.repeat(24)}Edith Marlowe`];
  const { words, handwritten, skew } = await read(
    'typed',
    curved(worn(await rendered(linesAt(780, [...typed, ...officers])))),
  );
  const lines = [...Map.groupBy(words, ({ baseline }) => baseline).values()];
  expect(handwritten).toBe(false);
  const printed = lines.slice(0, 5).map((line) => line.map(({ text }) => text).join(' '));
  expect(printed.map((line) => line.replace(/[.,]$/u, ''))).toEqual(typed.map((line) => line.slice(0, -1)));
  expect(
    words
      .slice(-6)
      .map(({ text }) => text)
      .sort(),
  ).toEqual(['Chairman', 'Edith', 'Marlowe', 'Penrose', 'Treasurer', 'Walter']);
  for (const { text, box } of lines[0]?.filter(({ text }) => !/[gp]/u.test(text)) ?? []) {
    const x = box[0] + box[2] / 2;
    const foot = 62 + (sag(x / 595) * 72) / 200 - Math.tan((skew * Math.PI) / 180) * (x - 595 / 2);
    expect.soft(Math.abs(box[1] + box[3] - foot), text).toBeLessThan(2.5);
  }
});
