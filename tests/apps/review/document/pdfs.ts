// Makes PDFs from lines of text. A line that starts with `!` is bold, and one that starts with `*` is red.
import { createRequire } from 'node:module';
import { degrees, PDFDocument, type PDFPage, rgb, StandardFonts } from '@cantoo/pdf-lib';
import { createCanvas, GlobalFonts } from '@napi-rs/canvas';

const textOf = (line: string): string => line.replace(/^[!*]/, '');

export async function textPdf(
  pages: readonly (readonly string[])[],
  adjust: (page: PDFPage) => void = () => undefined,
): Promise<Uint8Array> {
  const pdf = await PDFDocument.create({ updateMetadata: false });
  const regular = pdf.embedStandardFont(StandardFonts.Helvetica);
  const bold = pdf.embedStandardFont(StandardFonts.HelveticaBold);
  for (const lines of pages) {
    const page = pdf.addPage([595, 842]);
    for (const [row, line] of lines.entries()) {
      const style = { font: line.startsWith('!') ? bold : regular, color: rgb(line.startsWith('*') ? 0.7 : 0, 0, 0) };
      if (line) page.drawText(textOf(line), { x: 70, y: 782 - 12 * row, size: 10, ...style });
    }
    adjust(page);
  }
  return pdf.save();
}

/** A JPEG of a sheet that lay sideways and slightly skewed in the scanner, without a text layer. */
export async function scannedPdf(lines: readonly string[]): Promise<Uint8Array> {
  const [width, height, scale] = [480, 400, 3];
  const font = createRequire(import.meta.url).resolve('pdfjs-dist/standard_fonts/LiberationSans-Regular.ttf');
  GlobalFonts.registerFromPath(font, 'Scan');
  const canvas = createCanvas(width * scale, height * scale);
  const context = canvas.getContext('2d');
  context.fillStyle = 'white';
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.scale(scale, scale);
  context.rotate(0.012);
  context.font = '11px Scan';
  for (const [row, line] of lines.entries()) {
    context.fillStyle = line.startsWith('*') ? '#b00' : 'black';
    context.fillText(textOf(line), 50, 50 + 14 * row);
  }
  const pdf = await PDFDocument.create({ updateMetadata: false });
  const image = await pdf.embedJpg(new Uint8Array(await canvas.encode('jpeg', 95)));
  pdf.addPage([height, width]).drawImage(image, { x: height, y: 0, width, height, rotate: degrees(90) });
  return pdf.save();
}

/** The decision of item 2 is red, and has a long and a short line. */
export function clubMinutes(year: number, lastTitle = 'Summer regatta'): string[] {
  return [
    '!Larkmere Rowing Club',
    '!Minutes of the Board Meeting',
    `Date: 14 May ${year}`,
    'Present: Alma Quill, Bruno Marlow, Cora Tennant',
    '',
    '!1. Report of the treasurer',
    'The accounts were sent out with the agenda. Dexter Oakes had written them.',
    'Hands went up: 4 for and 1 against.',
    '',
    '!2. Repair of the jetty',
    '',
    '*The board resolved to approve the repair of the jetty and to have the work done',
    '*before the winter.',
    '',
    `!3. ${lastTitle}`,
    'The course is the same as it was in the last two years.',
    '',
    'Map of the lake',
    '',
    'The meeting closed at 21:00.',
  ];
}
