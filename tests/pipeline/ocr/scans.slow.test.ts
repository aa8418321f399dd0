// Scans made of invented minutes, and pictures in every coding, through real recogniser processes.
import { mkdtemp, open, readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { characterErrorRate, rowText } from '#bench/error-rate.ts';
import { scanOf } from '#fixtures/degraded/scan.ts';
import type { Wear } from '#fixtures/degraded/scanner.ts';
import { manyImages } from '#fixtures/hostile/bombs.ts';
import { sentencePicture } from '#fixtures/hostile/codecs/sentence.ts';
import {
  corruptFaxPage,
  corruptJbig2Page,
  corruptJpegPage,
  corruptJpxPage,
  cutFaxPage,
  cutJbig2Page,
  cutJpxPage,
  faxPage,
  hugeImagePage,
  jbig2Page,
  jpxPage,
  lyingJpxPage,
} from '#fixtures/hostile/pictures.ts';
import { content, onePage } from '#fixtures/hostile/raw-pdf.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import type { OcrPage } from '#pipeline/readers/ocr/ocr-page.ts';
import { type OcrPool, openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';

let folder: string;
let pool: OcrPool;
/** The text of the first page of minutes whose contents list leads with dots, and their bytes. */
let printed: { text: string; pdf: Uint8Array };

beforeAll(async () => {
  folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-scans-test-'));
  pool = await openOcrPool({ size: 1 });
  const pdf = new Uint8Array(await readFile(new URL('../../../fixtures/ocr/da-municipal-a.pdf', import.meta.url)));
  const readers = await openReaderPool({ size: 1 });
  const [page] = (await readers.read(await fileOf(pdf))).pages;
  await readers.close();
  printed = { pdf, text: rowText(page?.words ?? []) };
});

afterAll(async () => {
  await pool.close();
  await rm(folder, { recursive: true, force: true });
});

let files = 0;
async function fileOf(pdf: Uint8Array): Promise<string> {
  files += 1;
  const file = path.join(folder, `${files}.pdf`);
  await writeFile(file, pdf);
  return file;
}

/** The same document in a file of so many bytes: white space, and its end once more. */
async function stretched(pdf: Uint8Array, size: number): Promise<string> {
  const bytes = Buffer.from(pdf);
  const end = bytes.lastIndexOf('startxref');
  const file = path.join(folder, 'stretched.pdf');
  const handle = await open(file, 'w');
  await handle.write(bytes, 0, bytes.length, 0);
  await handle.write(bytes, end, bytes.length - end, size - (bytes.length - end));
  await handle.close();
  return file;
}

async function recognised(pdf: Uint8Array, language: OcrLanguage = 'eng', by = pool): Promise<OcrPage> {
  return by.recognise({ path: await fileOf(pdf), page: 1, images: 1, languages: [language] });
}

const textOf = (page: OcrPage): string => page.words.map(({ text }) => text).join(' ');

describe('a scan', () => {
  it('in a file larger than the memory of a recogniser is read as from a small one', async () => {
    const { pdf } = await scanOf(printed.pdf, { resolution: 150 }, 7, 1);
    const path = await stretched(pdf, 900_000_000);
    const large = await pool.recognise({ path, page: 1, images: 1, languages: ['dan'] });
    expect(large.failed).toBeNull();
    expect(textOf(large)).toBe(textOf(await recognised(pdf, 'dan')));
    expect(large.words.length).toBeGreaterThan(50);
  });

  it.each<[string, Wear, Partial<OcrPage>, number]>([
    [
      'is read word for word, dots and page numbers included',
      { resolution: 200 },
      { turn: 0, skew: 0, resolution: 200 },
      0.01,
    ],
    [
      'askew, in a shadow and with noise is straightened and read',
      { resolution: 200, skew: 2, shade: 110, noise: 15 },
      { turn: 0 },
      0.03,
    ],
    ['on its side is turned', { resolution: 150, turn: 90 }, { turn: 270 }, 0.03],
    ['on its head is turned', { resolution: 150, turn: 180 }, { turn: 180 }, 0.03],
  ])('%s', async (_, wear, expected, mostErrors) => {
    const { pdf } = await scanOf(printed.pdf, wear, 1, 1);
    const page = await recognised(pdf, 'dan');
    expect(page).toMatchObject(expected);
    expect(page.skew).toBeCloseTo(wear.skew ?? 0, 0.5);
    expect(characterErrorRate(printed.text, rowText(page.words))).toBeLessThan(mostErrors);
  });

  it('keeps what is bold, the sizes of print, and level baselines', async () => {
    const { pdf } = await scanOf(printed.pdf, { resolution: 200, noise: 8 }, 1, 1);
    const { words, styles } = await recognised(pdf, 'dan');
    const styleOf = (text: string) => styles[words.find((word) => word.text === text)?.style ?? -1];
    expect(styleOf('Medlemmer:')).toMatchObject({ bold: true });
    expect(styleOf('Byrådssalen')).toMatchObject({ bold: false, size: styleOf('Medlemmer:')?.size });
    expect(styleOf('Sagsoversigt')?.size).toBeGreaterThan(styleOf('Byrådssalen')?.size ?? 0);
    const baselineOf = (text: string) => words.find((word) => word.text === text)?.baseline ?? 0;
    expect(Math.abs(baselineOf('Sted:') - baselineOf('Byrådssalen'))).toBeLessThan(1);
  });

  it('has the light letters in the dark head of a table', async () => {
    const text = (x: number, y: number, words: string): string => `BT /F1 11 Tf ${x} ${y} Td (${words}) Tj ET`;
    const row = (y: number, words: readonly string[]): string =>
      words.map((word, column) => text(70 + 120 * column, y, word)).join(' ');
    const sentence = 'The board met in the hall and approved the accounts of the year after a short debate.';
    const sentences = [760, 744, 728, 712, 500, 484, 468].map((y) => text(60, y, sentence));
    const rows = [638, 618, 598].map((y) => row(y, ['Anna Berg', 'yes', '12', 'late']));
    const head = `0.2 g 60 652 475 22 re f 1 g ${row(659, ['Member', 'Present', 'Votes', 'Remarks'])}`;
    const { pdf } = await scanOf(onePage(content([...sentences, ...rows, head].join(' '))), { resolution: 200 }, 1, 1);
    expect(textOf(await recognised(pdf))).toContain('Member Present Votes Remarks');
  });

  it('is read the same in a fresh process, after another page, and in the same file as another', async () => {
    const { pdf } = await scanOf(printed.pdf, { resolution: 100 }, 1, 2);
    const path = await fileOf(pdf);
    const request = (page: number) => ({ path, page, images: 1, languages: ['dan'] as const });
    const fresh = await openOcrPool({ size: 1 });
    const alone = await fresh.recognise(request(1));
    await fresh.close();
    await pool.recognise(request(2));
    expect(await pool.recognise(request(1))).toEqual(alone);
  });
});

describe('a picture', () => {
  it.each([
    ['CCITT group 4', faxPage],
    ['JBIG2', jbig2Page],
    ['JPEG 2000', jpxPage],
  ] as const)('in %s is read', async (_, make) => {
    expect(textOf(await recognised(make()))).toBe(sentencePicture.lines.join(' '));
  });

  it.each([
    ['that is no JPEG', corruptJpegPage, 'malformed'],
    ['in JPEG 2000 that is cut off', cutJpxPage, 'malformed'],
    ['of 30,000 × 30,000 dots', hugeImagePage, 'malformed'],
    ['among 30,000', () => manyImages(30_000), 'limit'],
  ] as const)('%s fails its page', async (_, make, code) => {
    expect((await recognised(make())).failed).toBe(code);
  });

  it.each([
    ['in CCITT group 4 with its middle overwritten', corruptFaxPage, /^Minutes of the annual meeting/],
    ['in CCITT group 4 that is cut off', cutFaxPage, /^Minutes of the annual meeting/],
    ['in JBIG2 with its middle overwritten', corruptJbig2Page, /^Minutes of the annual meeting/],
    ['in JBIG2 that is cut off', cutJbig2Page, /^Minutes of the annual meeting/],
    ['in JPEG 2000 with its middle overwritten', corruptJpxPage, /Minutes of the ann/],
    ['that says it is larger than it is', lyingJpxPage, /^/],
  ] as const)('%s gives what can be seen', async (_, make, text) => {
    expect(textOf(await recognised(make()))).toMatch(text);
  });
});
