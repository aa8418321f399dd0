// Repeats the steps by which OCR deskewed a page, and returns its rotations.
import { quarterTurn, turnedBox } from '#extractors/layout/geometry/rotation.ts';
import { slopesOf } from '#pipeline/readers/ocr/preprocess/orientation.ts';
import { skewedHalves } from '#pipeline/readers/ocr/preprocess/spread-skew.ts';
import { cleaned } from '#pipeline/readers/ocr/read-image.ts';
import { pageImage } from '#pipeline/readers/ocr/render/page-image.ts';
import { erased, pointOf, resolutionOf, turnedWithPage } from '#pipeline/readers/ocr/render/placed-image.ts';
import { rendering } from '#pipeline/readers/ocr/thresholds.ts';
import { ocrLimits } from '#pipeline/system/limits.ts';
import type { SkewedPart, SkewRequest } from '../messages.ts';
import { drawableAt } from './render.ts';

export async function measureSkew({ path, page, erase }: SkewRequest): Promise<SkewedPart[]> {
  const pdf = await drawableAt(path);
  const turn = quarterTurn(360 + page.rotation - (await pdf.document.getPage(page.number)).rotate);
  const { placed } = await pageImage(pdf, page.number, 0, ocrLimits).finally(pdf.release);
  const boxes = erase.map((box) => turnedBox(page, box, quarterTurn(360 - turn)));
  const clean = cleaned(erased(placed, boxes, rendering.eraseMargin));
  const { degrees } = slopesOf(clean.image, resolutionOf(clean))[turn % 180 === 0 ? 'across' : 'down'];
  const upright = turnedWithPage(clean, turn);
  const parts = skewedHalves(upright.image, resolutionOf(upright)) ?? [{ left: 0, part: upright.image, degrees }];
  return parts.map(({ left, part, degrees }) => ({
    left: pointOf(upright, left, 0)[0],
    centre: [...pointOf(upright, left + part.width / 2, part.height / 2)],
    degrees,
  }));
}
