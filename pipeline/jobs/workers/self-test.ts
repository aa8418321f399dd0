// Runs the real reader, renderer, OCR engine and tagger on a test page, for `minutebook doctor` and after a download.
import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import type { OcrPage } from '#pipeline/readers/ocr/ocr-page.ts';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { testLines, testPdf } from '#pipeline/readers/ocr/render/test-page.ts';
import type { OcrEngine } from '#pipeline/system/config/configuration.ts';
import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import { noteCheck } from '#pipeline/system/config/ocr-models/failed-check.ts';
import { modelsFolder } from '#pipeline/system/config/ocr-models/installed.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { storeFault } from '#pipeline/system/system-errors.ts';
import { extractPages } from './extract-pages.ts';

/** Share of the test page's words that OCR must get right, in any language. */
const minCorrect = 0.5;

/** Rejects with a MinutebookError if the reader or the tagger fails. */
export function testExtraction(): Promise<void> {
  return withTestFile(async (file) => {
    const readers = await openReaderPool({ size: 1 });
    await extractPages(await readers.read(file).finally(readers.close));
  });
}

/** `problem` is what went wrong, or null. */
export function testOcr(
  engine: OcrEngine,
  language: OcrLanguage,
): Promise<{ problem: string | null } & Pick<OcrPage, 'runtime'>> {
  return withTestFile(async (file) => {
    const pool = await openOcrPool({ size: 1, engine });
    const request = {
      path: file,
      page: 1,
      images: 0,
      languages: [language],
      ...(engine === 'paddle' && { paddle: true as const }),
    };
    const { failed, words, runtime } = await pool.recognise(request).finally(pool.close);
    if (failed !== null) return { problem: `a test page could not be rendered and read (${failed})` };
    const expected = testLines.flatMap((line) => line.split(' '));
    const correct = expected.filter((word) => words.some(({ text }) => text === word));
    const isRead = correct.length >= minCorrect * expected.length;
    return { problem: isRead ? null : 'the text of a test page was not recognised', runtime };
  });
}

/** Rejects with a MinutebookError if the models are missing or do not work. `auto` then avoids them until they pass. */
export async function checkPaddleModels(): Promise<Pick<OcrPage, 'runtime'>> {
  const { problem, runtime } = await testOcr('paddle', 'eng');
  noteCheck(problem === null ? 'passed' : 'failed');
  if (problem === null) return { runtime };
  throw new MinutebookError(
    'store_unavailable',
    `The OCR models in ${modelsFolder()} match their checksums, but do not work on this machine: ${problem}.`,
    {
      advice:
        'Unless you choose --ocr-engine paddle, scans are read with Tesseract. Check that the machine has 2 GB of free memory, and run "minutebook doctor" to test the models again.',
    },
  );
}

async function withTestFile<Result>(use: (file: string) => Promise<Result>): Promise<Result> {
  const unwritable = (error: unknown): never => {
    throw storeFault(error, `Writing to ${os.tmpdir()}`, 'Set TMPDIR (on Windows, TEMP) to a writable folder.');
  };
  await using folder = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-doctor-')).catch(unwritable);
  const file = path.join(folder.path, 'test.pdf');
  await writeFile(file, testPdf()).catch(unwritable);
  return await use(file);
}
