// The paddle engine with its real models, on invented pages.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { chanceOf } from '../../../../fixtures/chance.ts';
import { requirePaddleModels } from '../../../../pipeline/config/ocr-models/installed.ts';
import type { Engine } from '../../../../pipeline/ocr/engine/engine.ts';
import type { HocrLine } from '../../../../pipeline/ocr/engine/hocr.ts';
import { openPaddle } from '../../../../pipeline/ocr/engine/paddle/paddle.ts';
import { openOcrPool } from '../../../../pipeline/ocr/pool.ts';
import { deskewed, type GreyImage } from '../../../../pipeline/ocr/preprocess/grey-image.ts';
import { erased } from '../../../../pipeline/ocr/preprocess/leaders.ts';
import { end, startCold } from '../../../apps/command.ts';
import { scratchFolder } from '../../../scratch.ts';
import { worn } from '../old-pages.ts';
import { withImage } from '../pictured.ts';
import { marked, sheet, typescripts, typewritten } from '../typescripts.ts';
import { testModels } from './test-models.ts';

let engine: Engine;
beforeAll(() => {
  vi.stubEnv('MINUTEBOOK_OCR_MODELS', testModels());
  engine = openPaddle(requirePaddleModels());
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await engine.close();
});

const textOf = (lines: readonly HocrLine[]) => lines.map(({ words }) => words.map(({ text }) => text).join(' '));

function scanOf(image: GreyImage): string {
  const file = path.join(fs.mkdtempSync(path.join(scratchFolder(), 'scan-')), 'scan.pdf');
  const size = `${sheet.width} 0 0 ${sheet.height}`;
  fs.writeFileSync(
    file,
    withImage(`q ${size} 0 0 cm /Im Do Q`, image, `/CropBox [0 0 ${sheet.width} ${sheet.height}]`),
  );
  return file;
}

describe.each(['dan', 'deu'] as const)('a typescript in %s', (language) => {
  const text = typescripts[language];

  it('is read by the engine alone, with boxes that cover all its ink', async () => {
    const page = deskewed(await typewritten(text, { heavyStops: true }), 1);
    const lines = await engine.read(page, sheet.dpi, [language]);
    expect(textOf(lines)).toEqual(text);
    const boxes = lines.flatMap(({ words }) => words.map(({ bounds }) => bounds));
    expect(erased(page, boxes).pixels.filter((grey) => grey < 128)).toHaveLength(0);
    // A letter of 12 points is 20 pixels wide, and lines are 55 apart.
    for (const { text: word, bounds } of lines.flatMap(({ words }) => words)) {
      expect.soft(Math.abs(bounds[2] - bounds[0] - 20 * word.length), word).toBeLessThan(14);
      expect.soft(bounds[3] - bounds[1], word).toBeLessThan(38);
    }
  });

  it('is read in the sandbox, but not where it is blacked out', async () => {
    const pool = await openOcrPool({ size: 1, engine: 'paddle' });
    onTestFinished(() => pool.close());
    const typed = worn(await typewritten(text, { heavyStops: true, ticks: [3] }));
    const name = text[4].lastIndexOf(' ') + 1;
    const page = marked(typed, { grey: 25, rows: [4, 4], columns: [name, text[4].length] });
    const { words, failed } = await pool.recognise({ path: scanOf(page), page: 1, images: 1, languages: [language] });
    expect(failed).toBeNull();
    expect(words.map((word) => word.text).join(' ')).toBe(text.join(' ').replace(text[4], text[4].slice(0, name - 1)));
  });
});

it('reads no foreign characters into specks', async () => {
  const chance = chanceOf(5);
  const { width, height, pixels } = await typewritten(['Fru A. Thygesen']);
  for (let speck = 0; speck < 150; speck += 1) {
    const [at, size] = [chance.int(0, pixels.length), chance.int(2, 7)];
    for (let row = 0; row < size; row += 1) pixels.fill(0, at + row * width, at + row * width + size);
  }
  const text = textOf(await engine.read({ width, height, pixels }, sheet.dpi, ['dan'])).join(' ');
  expect(text).toContain('Thygesen');
  expect(text).not.toMatch(/[\u3000-\uffff]/);
});

it('leaves out the lines that are to be skipped, and takes a row of dashes for a space', async () => {
  const page = await typewritten(['Bestyrelsen', 'Formand--------Holm']);
  const lines = await engine.read(page, sheet.dpi, ['dan'], { skip: [[110, 72, 332, 105]] });
  expect(textOf(lines)).toEqual(['Formand Holm']);
});

describe('the command line', () => {
  const run = (models: string, ...args: string[]) =>
    end(startCold([...args, '--ocr-engine', 'paddle'], scratchFolder(), { MINUTEBOOK_OCR_MODELS: models }));

  it('takes in no file without the models, and says how to get them', async () => {
    const { code, stderr } = await run('empty', 'import', scanOf(await typewritten(['Referat'])), '--store', 'unused');
    expect(code).toBe(1);
    expect(stderr).toContain('download-ocr-models');
    expect(fs.existsSync(path.join(scratchFolder(), 'unused'))).toBe(false);
  });

  it('reads a scan', async () => {
    const scan = scanOf(worn(await typewritten(typescripts.dan, { heavyStops: true })));
    const { stdout } = await run(testModels(), 'extract', scan, '--ocr-languages', 'dan');
    expect(stdout).toContain('1977-03-17');
  });

  it('has doctor read a test page with the models', async () => {
    const { code, stdout } = await run(testModels(), 'doctor');
    expect(code).toBe(0);
    expect(stdout).toMatch(/good +paddle OCR .* read a test page/);
  });
});
