// How the tesseract.js engine loads languages inside the sandbox.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { content, onePage } from '#fixtures/hostile/raw-pdf.ts';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';

it('uses exactly the requested languages, and writes no cache files', async () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-languages-test-'));
  const file = path.join(folder, 'page.pdf');
  const text = String.raw`S\370ren \330sterg\345rd forel\346gger \346ndringsforslaget`;
  fs.writeFileSync(file, onePage(content(`BT /F1 14 Tf 60 700 Td (${text}) Tj ET`)));
  vi.stubEnv('TMPDIR', folder);
  const pool = await openOcrPool({ size: 1 });
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await pool.close();
    fs.rmSync(folder, { recursive: true });
  });
  const read = async (...languages: OcrLanguage[]) =>
    (await pool.recognise({ path: file, page: 1, images: 0, languages })).words.map((word) => word.text).join(' ');

  expect(await read('eng', 'fra', 'dan')).toBe('Søren Østergård forelægger ændringsforslaget');
  expect(await read('eng')).toMatch(/^S[^æøå]+forslaget$/);
  expect(fs.readdirSync(folder, { recursive: true }).sort()).toEqual([
    expect.stringMatching(/^minutebook-ocr-/),
    'page.pdf',
  ]);
});
