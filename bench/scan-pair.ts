// Character error rates of OCR on a scan whose pages also exist as text, against the bare `tesseract` program.

import { readFileSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { encodeTiff } from '#pipeline/readers/ocr/engine/tiff.ts';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { pageImage } from '#pipeline/readers/ocr/render/page-image.ts';
import { openDrawable } from '#pipeline/readers/ocr/render/pdf-drawing.ts';
import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import { ocrLimits } from '#pipeline/system/limits.ts';
import { characterErrorRate, rowText } from './error-rate.ts';
import { hasNativeTesseract, ourLanguageData, readNative } from './native-tesseract.ts';

export interface ScanPair {
  /** Paths of PDFs. */
  readonly text: string;
  readonly scan: string;
  readonly language: OcrLanguage;
}

export interface PairRow {
  readonly page: number;
  /** Characters printed. */
  readonly characters: number;
  /** Share of characters that are wrong, by name of the engine. */
  readonly rates: Readonly<Record<string, number>>;
}

/** One row for each page that both have. Every engine is given the same input: the scanned page's own image. */
export async function comparePair({ text, scan, language }: ScanPair): Promise<readonly PairRow[]> {
  const readers = await openReaderPool({ size: 1 });
  const pool = await openOcrPool({ size: 1 });
  const data = await ourLanguageData([language]);
  const folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-pair-'));
  const pdf = await openDrawable(new Uint8Array(readFileSync(scan)), ocrLimits);
  const native = await hasNativeTesseract();
  try {
    const printed = (await readers.read(text)).pages.slice(0, pdf.document.numPages);
    const rows: PairRow[] = [];
    for (const { number, words } of printed) {
      const expected = rowText(words);
      const ours = await pool.recognise({ path: scan, page: number, images: 1, languages: [language] });
      const rates: Record<string, number> = { minutebook: characterErrorRate(expected, rowText(ours.words)) };
      if (native) {
        const image = path.join(folder, `${number}.tif`);
        const { placed } = await pageImage(pdf, number, 1, ocrLimits);
        await writeFile(image, encodeTiff(placed.image));
        rates.tesseract = characterErrorRate(expected, rowText(await readNative(image, language, data.folder)));
      }
      rows.push({ page: number, characters: expected.length, rates });
    }
    return rows;
  } finally {
    await Promise.all([readers.close(), pool.close(), pdf.close(), data.remove(), rm(folder, { recursive: true })]);
  }
}

/** Rows and, below them, the mean over all characters, as a table of percentages. */
export function pairTable(rows: readonly PairRow[]): string {
  const names = Object.keys(rows[0]?.rates ?? {});
  const line = (label: string, rates: readonly number[]): string =>
    label.padEnd(28) + rates.map((rate) => `${(100 * rate).toFixed(2)} %`.padStart(12)).join('');
  const all = rows.reduce((sum, { characters }) => sum + characters, 0);
  const mean = (name: string): number =>
    rows.reduce((sum, { characters, rates }) => sum + characters * (rates[name] ?? 0), 0) / Math.max(1, all);
  return [
    'character error rate'.padEnd(28) + names.map((name) => name.padStart(12)).join(''),
    ...rows.map(({ page, rates }) => line(`page ${page}`, Object.values(rates))),
    line('all', names.map(mean)),
  ].join('\n');
}
