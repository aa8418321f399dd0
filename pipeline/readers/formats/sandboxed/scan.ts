// Wraps a scan, or the images of a folder, in a PDF: one page per image, with the unchanged file as an attachment.
// The hash of the output is the document's id, so it depends on the bytes of the scan alone. No PDF library writes it,
// because that would add its own version and hold all pages in memory.
import { closeSync, openSync, readFileSync } from 'node:fs';
import { type PdfFile, startPdf } from '#pipeline/readers/pdf/writing/objects.ts';
import { imageFormat } from '../file-kind.ts';
import type { Operation } from '../messages.ts';
import { pageError } from '../source.ts';
import { type Attachment, attachmentEntries, attachSource } from './attachments.ts';
import { jpegPage } from './jpeg.ts';
import { jpeg2000Page } from './jpeg-2000.ts';
import type { PageImage } from './page-image.ts';
import { pngPage } from './png.ts';
import { checkSize, problemOf } from './problems.ts';
import { tiffPages } from './tiff.ts';

interface AddedScan {
  readonly pages: readonly string[];
  readonly attachment?: Attachment;
}

const singlePages = { jpg: jpegPage, jp2: jpeg2000Page, png: pngPage } as const;

/** By orientation: the matrix that maps the image onto the upright unit square. */
const upright = '1 0 0 1 0 0';
const orientations: Readonly<Record<number, string>> = {
  2: '-1 0 0 1 1 0',
  3: '-1 0 0 -1 1 1',
  4: '1 0 0 -1 0 1',
  5: '0 -1 -1 0 1 1',
  6: '0 -1 1 0 0 1',
  7: '0 1 1 0 0 0',
  8: '0 1 -1 0 1 0',
};

/** The long side of a page in points: from A6 to A2, and A4 if the resolution gives no such size. */
const longSide = { min: 400, max: 1_700, assumed: 842 } as const;

/** Cameras and editors write 72 or 96 dpi when they do not know. */
const minDpi = 99;

export function wrapScan(file: Buffer, request: Extract<Operation, { kind: 'wrap' }>, progress: () => void): void {
  const descriptor = openSync(request.output, 'w');
  try {
    const pdf = startPdf(descriptor, { onSize: (size) => checkSize(size, request.maxBytes, 'PDF of the scan') });
    const scans = request.images?.map(({ path, name }, index) => {
      try {
        return addScan(pdf, path, index + 1, progress);
      } catch (error) {
        throw pageError(problemOf(error, 'scan'), name);
      }
    }) ?? [addScan(pdf, file, null, progress)];
    const attached = scans.flatMap(({ attachment }) => attachment ?? []);
    pdf.finish(
      scans.flatMap(({ pages }) => pages),
      attachmentEntries(attached),
    );
  } finally {
    closeSync(descriptor);
  }
}

/** `number` is its place among joined images. A joined JPEG or JPEG 2000 is not attached: its page has the same bytes. */
function addScan(pdf: PdfFile, file: Buffer | string, number: number | null, progress: () => void): AddedScan {
  const source = readFileSync(file);
  const format = imageFormat(source);
  if (format === null) throw new Error('it is not a JPEG, JPEG 2000, PNG or standard TIFF file');
  const images = format === 'tif' ? tiffPages(source) : [singlePages[format](source)];
  const pages = Array.from(images, (image) => {
    progress();
    return addPage(pdf, image);
  });
  if (number !== null && (format === 'jpg' || format === 'jp2')) return { pages };
  return { pages, attachment: attachSource(pdf, source, format, number) };
}

function addPage(pdf: PdfFile, image: PageImage): string {
  const [width, height] = pageSize(image).map((points) => Math.max(1, points).toFixed(2));
  const pixels = pdf.add(`/Subtype /Image /Width ${image.width} /Height ${image.height} ${image.format}`, image.data);
  const drawing = `${width} 0 0 ${height} 0 0 cm ${orientations[image.orientation] ?? upright} cm /Scan Do`;
  const contents = `/Contents ${pdf.add('', Buffer.from(drawing))} /Resources << /XObject << /Scan ${pixels} >> >>`;
  return pdf.add(`/Type /Page /Parent ${pdf.tree} /MediaBox [0 0 ${width} ${height}] ${contents}`);
}

/** In points. The two resolutions of a fax differ. */
function pageSize({ width, height, dpi, orientation }: PageImage): number[] {
  const [x, y] = dpi.every((value) => value > 0 && Number.isFinite(value)) ? dpi : [1, 1];
  const stated = [(72 * width) / x, (72 * height) / y];
  const long = Math.max(...stated);
  const isPlausible = x >= minDpi && long >= longSide.min && long <= longSide.max;
  const size = isPlausible ? stated : stated.map((side) => (side * longSide.assumed) / long);
  return orientation >= 5 && orientation <= 8 ? size.reverse() : size;
}
