// Adds a rendered page to a PDF as an image.
import type { Bounds } from '#pipeline/readers/pdf/matrix.ts';
import { numbers, type PdfObjects } from '#pipeline/readers/pdf/writing/objects.ts';
import type { EncodedImage } from './messages.ts';
import type { ImagePage } from './pdfa.ts';

/** The image fills `bounds`. */
export function addPageImage(
  pdf: PdfObjects,
  { width, height, palette, data }: EncodedImage,
  [left, bottom, right, top]: Bounds,
): Pick<ImagePage, 'drawing' | 'images'> {
  const format =
    palette === null
      ? '/ColorSpace /DeviceRGB /Filter /DCTDecode'
      : `/ColorSpace [/Indexed /DeviceRGB ${Math.floor(palette.length / 6) - 1} <${palette}>] /Filter /FlateDecode`;
  const entries = `/Type /XObject /Subtype /Image /Width ${width} /Height ${height} /BitsPerComponent 8 ${format}`;
  return {
    drawing: `${numbers([right - left, 0, 0, top - bottom, left, bottom])} cm /Scan Do`,
    images: `/Scan ${pdf.add(entries, Buffer.from(data, 'base64'))}`,
  };
}
