// Saves the image of a page as a PDF.
import fs from 'node:fs';
import path from 'node:path';
import type { GreyImage } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { withImage } from '../pictured.ts';
import { sheet } from '../typescripts.ts';

export function scanOf(image: GreyImage, dpi: number = sheet.dpi): string {
  const file = path.join(fs.mkdtempSync(path.join(scratchFolder(), 'scan-')), 'scan.pdf');
  const [width, height] = [image.width, image.height].map((pixels) => (pixels * 72) / dpi);
  fs.writeFileSync(
    file,
    withImage(`q ${width} 0 0 ${height} 0 0 cm /Im Do Q`, image, `/CropBox [0 0 ${width} ${height}]`),
  );
  return file;
}
