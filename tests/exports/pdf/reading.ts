// Imports documents for the PDF exports, and reads the results with Poppler and Tesseract.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { decodePDFRawStream, PDFDocument, PDFName, PDFRawStream } from '@cantoo/pdf-lib';
import { getDocument, type PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { minutebook } from '#tests/apps/command.ts';
import { modelsFor } from '#tests/pipeline/ocr/engines.ts';
import { emptyFolder } from '../exporting.ts';

type Files = Readonly<Record<string, Uint8Array>>;

/** Tesseract reads the scans among `files`, and PP-OCR those among `forPaddle`. */
export async function imported(files: Files, forPaddle: Files = {}): Promise<Store> {
  const place = path.join(emptyFolder(), 'store');
  await importInto(place, files, ['--ocr-engine', 'native']);
  if (Object.keys(forPaddle).length > 0)
    await importInto(place, forPaddle, [], { MINUTEBOOK_OCR_MODELS: modelsFor('paddle') });
  return openFolderStore(place, { create: false });
}

async function importInto(place: string, files: Files, options: string[], variables = {}): Promise<void> {
  const inbox = emptyFolder();
  for (const [name, bytes] of Object.entries(files)) fs.writeFileSync(path.join(inbox, name), bytes);
  const args = ['import', inbox, '--store', place, ...options, '--quiet'];
  const { code, stderr } = await minutebook(args, undefined, variables);
  // A handwritten page gives 8.
  if (code !== 0 && code !== 8) throw new Error(stderr);
}

export const fileOf = (folder: string, id: string): string => path.join(folder, id.slice(0, 2), `${id}.pdf`);

const run = (program: string, args: readonly string[], input?: Buffer): Buffer =>
  execFileSync(program, args, {
    ...(input && { input }),
    stdio: 'pipe',
    maxBuffer: Infinity,
    env: { ...process.env, OMP_THREAD_LIMIT: '1' },
  });

export const pdftotext = (file: string, ...options: string[]): string =>
  run('pdftotext', [...options, file, '-']).toString();

/** The left, top, right and bottom of a word's first occurrence. */
export function boundsOfWord(file: string, word: string): number[] {
  const line = pdftotext(file, '-bbox')
    .split('\n')
    .find((each) => each.includes(`>${word}<`));
  return line?.match(/\d{1,4}\.\d{1,9}/gu)?.map(Number) ?? [];
}

const pageCountOf = (file: string): number => pdftotext(file).split('\f').length - 1;

let tesseractVersion: string | undefined;

/** The same version reads the same pixels once. */
function tesseract(args: readonly string[], image: Buffer): string {
  const folder = process.env.MINUTEBOOK_TEST_OCR;
  if (!folder) return run('tesseract', args, image).toString();
  tesseractVersion ??= run('tesseract', ['--version']).toString();
  const file = path.join(
    folder,
    `${createHash('sha256').update(`${tesseractVersion}${args}`).update(image).digest('hex')}.txt`,
  );
  if (!fs.existsSync(file)) {
    fs.writeFileSync(`${file}.${process.pid}`, run('tesseract', args, image));
    fs.renameSync(`${file}.${process.pid}`, file);
  }
  return fs.readFileSync(file, 'utf8');
}

/** At 200 dpi. `crop` are options of pdftoppm. */
export function ocrText(file: string, ...crop: string[]): string {
  return Array.from({ length: pageCountOf(file) }, (_, index) => {
    const image = run('pdftoppm', ['-r', '200', '-gray', ...crop, '-f', `${index + 1}`, '-l', `${index + 1}`, file]);
    return tesseract(['-', '-', '--dpi', '200', '--psm', '6'], image);
  }).join('\n');
}

/** How many pixels of a page have a strong red, green or blue. */
export function colouredPixels(file: string, page: number, dpi = 50): { red: number; green: number; blue: number } {
  const image = run('pdftoppm', ['-r', `${dpi}`, '-f', `${page}`, '-l', `${page}`, file]);
  const counts = { red: 0, green: 0, blue: 0 };
  for (let at = image.indexOf('\n255\n') + 5; at < image.length; at += 3) {
    const [red = 0, green = 0, blue = 0] = image.subarray(at, at + 3);
    if (red > 60 + Math.max(green, blue)) counts.red += 1;
    if (green > 60 + Math.max(red, blue)) counts.green += 1;
    if (blue > 60 + Math.max(red, green)) counts.blue += 1;
  }
  return counts;
}

/** The file's bytes, its decompressed streams, and its hexadecimal strings as text. */
export async function rawText(file: string): Promise<string> {
  const bytes = fs.readFileSync(file);
  const { context } = await PDFDocument.load(bytes, { updateMetadata: false });
  const streams = context
    .enumerateIndirectObjects()
    .flatMap(([, object]) => (object instanceof PDFRawStream ? [object] : []))
    .filter(({ dict }) => dict.get(PDFName.of('Subtype')) !== PDFName.of('Image'))
    .map((stream) => Buffer.from(decodePDFRawStream(stream).decode()));
  const text = Buffer.concat([bytes, ...streams]).toString('latin1');
  const strings = Array.from(text.matchAll(/<feff([0-9a-f]{1,2000})>/gu), ([, hex = '']) => Buffer.from(hex, 'hex'));
  return [text, ...strings.map((string) => string.swap16().toString('utf16le'))].join('\n');
}

export async function withPdfjs<Value>(file: string, read: (pdf: PDFDocumentProxy) => Promise<Value>): Promise<Value> {
  const task = getDocument({ data: new Uint8Array(fs.readFileSync(file)), verbosity: 0 });
  return read(await task.promise).finally(() => task.destroy());
}

/** `title @page`, indented by level. */
export function outlineOf(file: string): Promise<string[]> {
  return withPdfjs(file, (pdf) => {
    type Entries = Awaited<ReturnType<typeof pdf.getOutline>>;
    const linesOf = async (entries: Entries, indent: string): Promise<string[]> => {
      const lines = await Array.fromAsync(entries ?? [], async ({ title, dest, items }) => [
        `${indent}${title}${Array.isArray(dest) ? ` @${(await pdf.getPageIndex(dest[0])) + 1}` : ''}`,
        ...(await linesOf(items, `${indent}  `)),
      ]);
      return lines.flat();
    };
    return pdf.getOutline().then((entries) => linesOf(entries, ''));
  });
}
