// Draws small PDFs and extracts them.
import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import PDFDocument from 'pdfkit';
import { beforeAll } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { PageModel } from '#schemas/pages.ts';
import { openReadings, type Readings } from '#tests/fixtures/reading.ts';

export type Pdf = PDFKit.PDFDocument;

let readings: Readings;

/** Keeps a reader process for the tests of the calling file. */
export function useReader() {
  beforeAll(async () => {
    readings = await openReadings();
    return () => readings.close();
  });
}

export async function read(bytes: Uint8Array) {
  const document = await readings.read(bytes);
  if (typeof document === 'string') throw new Error(document);
  return document;
}

export async function extractDrawn(draw: (pdf: Pdf) => void) {
  const pdf = new PDFDocument({ autoFirstPage: false, margin: 0 });
  for (const face of ['Regular', 'Bold', 'Italic', 'BoldItalic']) {
    const name = `LiberationSans-${face}`;
    pdf.registerFont(name, fileURLToPath(import.meta.resolve(`pdfjs-dist/standard_fonts/${name}.ttf`)));
  }
  draw(pdf);
  pdf.end();
  const document = await read(await buffer(pdf));
  const { record, text } = await extractPages(document);
  return { record, text, body: text.split('\n\f')[0] ?? '', pages: document.pages };
}

/** Returns the x at which the text ends. */
export function put(pdf: Pdf, text: string, x: number, baseline: number, size = 10, font = 'Helvetica') {
  pdf.font(font).fontSize(size).text(text, x, baseline, { lineBreak: false, baseline: 'alphabetic' });
  return x + pdf.widthOfString(text);
}

/** `!` starts a bold line, `^1^` is raised and `~old~` is struck through. */
export function write(pdf: Pdf, lines: readonly string[], left = 60, top = 80) {
  lines.forEach((line, row) => {
    const [y, font] = [top + 14 * row, line.startsWith('!') ? 'Helvetica-Bold' : 'Helvetica'];
    let x = left;
    for (const part of line.replace(/^!/, '').split(/(\^.+?\^|~.+?~)/)) {
      const [from, text] = [x, part.replaceAll(/[~^]/g, '')];
      x = part.startsWith('^') ? put(pdf, text, x, y - 4, 6.5) : put(pdf, text, x, y, 10, font);
      if (part.startsWith('~')) pdf.rect(from, y - 3, x - from, 0.5).fill();
    }
  });
}

export function rotate(pdf: Pdf, degrees: number) {
  Object.assign(pdf.page.dictionary.data, { Rotate: degrees });
}

export function watermark(pdf: Pdf, text: string, { angle = 0, size = 70, colour = '#cccccc', opacity = 1, y = 400 }) {
  pdf
    .save()
    .rotate(angle, { origin: [300, y] })
    .fillColor(colour, opacity);
  put(pdf, text, 300 - pdf.font('Helvetica').fontSize(size).widthOfString(text) / 2, y, size);
  pdf.restore();
}

/** Draws the words and lines of a page again. `marks` gives the footnote mark, if any, after the nth word. */
export function redraw(pdf: Pdf, page: PageModel, marks = new Map<number, string>()) {
  for (const { box, fill } of page.areas) {
    if (fill) pdf.rect(...box).fill(fill);
    else pdf.rect(...box).stroke();
  }
  for (const { x1, y1, x2, y2, width } of page.rules) pdf.lineWidth(width).moveTo(x1, y1).lineTo(x2, y2).stroke();
  page.words.forEach(({ text, box, baseline, style }, i) => {
    const { font = '', size = 0, colour = '' } = page.styles[style] ?? {};
    const end = put(pdf.fillColor(colour), text, box[0], baseline, size, font.replace(/Sans$/, 'Sans-Regular'));
    const mark = marks.get(i);
    if (mark) put(pdf, `${mark} `, end, baseline - 0.35 * size, 0.6 * size);
  });
}
