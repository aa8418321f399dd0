// The paddle engine with its real models, on invented pages.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import type { Engine } from '#pipeline/readers/ocr/engine/engine.ts';
import type { HocrLine } from '#pipeline/readers/ocr/engine/hocr.ts';
import { openPaddle } from '#pipeline/readers/ocr/engine/paddle/paddle.ts';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { deskewed, type GreyImage, turned } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { erased } from '#pipeline/readers/ocr/preprocess/leaders.ts';
import { requirePaddleModels } from '#pipeline/system/config/ocr-models/installed.ts';
import { end, startCold } from '#tests/apps/command.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { cursive, worn } from '../old-pages.ts';
import { rendered } from '../pictured.ts';
import { sheet, typescripts, typewritten } from '../typescripts.ts';
import { scanOf } from './scan-file.ts';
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

it('takes a row of dashes for a space', async () => {
  const page = await typewritten(['Bestyrelsen', 'Formand--------Holm']);
  const lines = await engine.read(page, sheet.dpi, ['dan']);
  expect(textOf(lines)).toEqual(['Bestyrelsen', 'Formand Holm']);
});

describe('a page in the sandbox', async () => {
  const pool = await openOcrPool({ size: 1 });
  afterAll(() => pool.close());
  const read = async (image: GreyImage) => {
    const page = await pool.recognise({ path: scanOf(image), page: 1, images: 1, languages: [], paddle: true });
    return { ...page, text: page.words.map(({ text }) => text).join(' ') };
  };

  it.each([90, 180, 270] as const)('is turned upright from %i degrees', async (turn) => {
    const page = await read(turned(await typewritten(typescripts.dan), turn));
    expect(page).toMatchObject({ turn: 360 - turn, text: typescripts.dan.join(' ') });
  });

  it('keeps the Danish letters of names, without being told the language', async () => {
    const lines = [
      'Det blev vedtaget at rense Sørå ved Rævehøj.',
      'Ændringen er sendt til Åse Næsgård i Ølsted.',
      'Der var ikke flere sager på mødet.',
    ];
    expect((await read(worn(await typewritten(lines)))).text).toBe(lines.join(' '));
  });

  it('keeps a low opening quotation mark', async () => {
    const lines = typescripts.deu.with(5, 'Das Fest im Saal \x84Zur Eiche\x93 wird verlegt.' as never);
    expect((await read(await typewritten(lines))).text).toMatch(/Saal „Zur Eiche["“”]/);
  });

  it('is left to Tesseract if it is handwritten', async () => {
    expect(await read(await rendered(cursive()))).toMatchObject({ needsTesseract: [expect.any(String)], text: '' });
  });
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
    expect(stdout.replace(/\s+/g, ' ')).toMatch(/good +paddle OCR .* read a test page, with the native/);
  });
});
