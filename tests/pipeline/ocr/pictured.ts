// Builds PDFs whose images show text: scans, searchable scans and pasted pictures.
import { deflateSync } from 'node:zlib';
import { content, onePage, type RawStream } from '#fixtures/hostile/raw-pdf.ts';
import { cropped, type GreyImage } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { pageImage } from '#pipeline/readers/ocr/render/page-image.ts';
import { openDrawable } from '#pipeline/readers/ocr/render/pdf-drawing.ts';
import { ocrLimits } from '#pipeline/system/limits.ts';

/** Lines of 11 points from the baseline `top` down, 20 points apart. */
export function linesAt(top: number, lines: readonly string[], left = 60): string {
  return lines.map((line, at) => `BT /F1 11 Tf ${left} ${top - 20 * at} Td (${line}) Tj ET`).join('\n');
}

/** The pixels of an A4 page, or of its top `height` points. */
export async function rendered(drawing: string, dpi = 200, height = 842): Promise<GreyImage> {
  const pdf = await openDrawable(onePage(content(drawing)), ocrLimits);
  const { image } = (await pageImage(pdf, 1, 0, ocrLimits, dpi)).placed;
  await pdf.close();
  return cropped(image, [0, 0, image.width, Math.round((image.height * height) / 842)], 0);
}

/** Black and white, with `rows` rows: a pixel is black if the rows that it replaces are dark on average. */
export function faxed({ width, height, pixels }: GreyImage, rows: number): GreyImage {
  const result = new Uint8Array(width * rows).map((_, at) => {
    const [x, y] = [at % width, Math.floor(at / width)];
    const greys = [0.25, 0.75].map((part) => pixels[Math.floor(((y + part) * height) / rows) * width + x] ?? 255);
    return greys.reduce((sum, grey) => sum + grey) < 300 ? 0 : 255;
  });
  return { width, height: rows, pixels: result };
}

export const wholePage = 'q 595 0 0 842 0 0 cm /Im Do Q';

/** A page that can draw the image as `/Im`. `page` holds further entries of the page. */
export function withImage(drawing: string, { width, height, pixels }: GreyImage, page = ''): Uint8Array {
  const image: RawStream = {
    entries: `/Subtype /Image /Width ${width} /Height ${height} /ColorSpace /DeviceGray /BitsPerComponent 8 /Filter /FlateDecode`,
    data: deflateSync(pixels, { level: 1 }),
  };
  return onePage(content(drawing), [image], { resources: '/XObject << /Im 6 0 R >>', page });
}
