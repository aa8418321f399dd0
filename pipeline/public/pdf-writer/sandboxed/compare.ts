// Tells whether two PDFs have the same text, also where it is hidden, and look the same.
import { hash } from 'node:crypto';
import { createCanvas } from '@napi-rs/canvas';
import type { PDFDocumentProxy, PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import yauzl from 'yauzl';
import { openDrawableFile } from '#pipeline/readers/ocr/render/pdf-drawing.ts';
import { ocrLimits } from '#pipeline/system/limits.ts';
import type { CompareRequest } from '../messages.ts';

/** Pixels of the longer side. On A4, a full stop covers several. */
const side = 1_400;

/** pdf.js would leave out a larger image in silence. Without the limit, it ends the process. */
const limits = { ...ocrLimits, imageMegapixels: Number.POSITIVE_INFINITY };

export async function comparePdfs({ path, other }: CompareRequest): Promise<boolean> {
  await using open = new AsyncDisposableStack();
  const documentAt = async (file: string): Promise<PDFDocumentProxy> =>
    open.adopt(await openDrawableFile(file, limits), (pdf) => pdf.close()).document;
  const [one, two] = [await documentAt(path), await documentAt(other)];
  if (one.numPages !== two.numPages || (await besidePages(one)) !== (await besidePages(two))) return false;
  // The text goes first, because it is much quicker.
  for (const digestOf of [wordsOn, imageOf])
    for (let number = 1; number <= one.numPages; number += 1) {
      const own = await digestOf(await one.getPage(number));
      if (own === null || own !== (await digestOf(await two.getPage(number)))) return false;
    }
  return true;
}

/** Its bookmarks and attached files. */
async function besidePages(document: PDFDocumentProxy): Promise<string> {
  const attached = await Array.fromAsync((await document.getAttachments())?.keys() ?? [], async (name) => {
    const content = Buffer.from((await document.getAttachmentContent(name)) ?? []);
    return name === 'source.docx' ? partsOfWordFile(content) : hash('sha256', content);
  });
  return JSON.stringify([attached, titlesOf((await document.getOutline()) ?? [])]);
}

interface Bookmark {
  readonly title: string;
  readonly items: readonly Bookmark[];
}

const titlesOf = (bookmarks: readonly Bookmark[]): string[] =>
  bookmarks.flatMap(({ title, items }) => [title, ...titlesOf(items)]);

/** The checksums of its text, comments, pictures and styles. Each saving changes its properties and settings. */
async function partsOfWordFile(bytes: Buffer): Promise<string[]> {
  const entries = await Array.fromAsync((await yauzl.fromBufferPromise(bytes)).eachEntry());
  return entries
    .filter(({ fileName }) => !/^(?:docProps\/|customXml\/|word\/settings\.xml$)/.test(fileName))
    .map(({ fileName, crc32, uncompressedSize }) => `${fileName} ${crc32} ${uncompressedSize}`)
    .sort();
}

/** With its notes and form fields, and the marks for a redaction that has not been applied. */
async function wordsOn(page: PDFPageProxy): Promise<string> {
  const { items } = await page.getTextContent();
  const notes = (await page.getAnnotations()).map((note) => [
    ...[note.subtype, note.rect, note.quadPoints],
    ...[note.contentsObj?.str, note.fieldValue, note.file?.filename],
  ]);
  return JSON.stringify([items.map((item) => ('str' in item ? item.str.replaceAll(/\s/g, '') : '')).join(''), notes]);
}

/** Null if an image on it cannot be decoded, which pdf.js draws as nothing. */
async function imageOf(page: PDFPageProxy): Promise<string | null> {
  const { width, height } = page.getViewport({ scale: 1 });
  const viewport = page.getViewport({ scale: side / Math.max(width, height) });
  const canvas = createCanvas(Math.ceil(viewport.width), Math.ceil(viewport.height));
  try {
    await page.render(Object({ canvasContext: canvas.getContext('2d'), canvas: null, viewport })).promise;
    const isWhole = [...page.objs, ...page.commonObjs].every(([, object]) => object !== null);
    return isWhole ? hash('sha256', canvas.data()) : null;
  } finally {
    page.cleanup();
  }
}
