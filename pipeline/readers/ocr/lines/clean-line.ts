// Prepares the image of one line for Tesseract: black letters on white, without specks and pieces of other lines.
import { type Blob, blobsOf } from '../preprocess/blobs.ts';
import { withoutGrain } from '../preprocess/grain.ts';
import { cropped, type GreyImage, white, withGreys } from '../preprocess/grey-image.ts';
import { type Ink, inkOf } from '../preprocess/ink.ts';
import { darkest, lightest } from '../preprocess/morphology.ts';
import { quantileOf } from '../preprocess/shaded-areas.ts';
import { inkGreysOf } from '../preprocess/uneven-ink.ts';
import { cutting, lineCleaning as t } from './thresholds.ts';

/** `baseline` is a row of the image, `xHeight` the height of lowercase letters in pixels, and `resolution` in dpi. */
export function cleanLine(cut: GreyImage, baseline: number, xHeight: number, resolution: number): GreyImage {
  const isSpeck = ({ ink }: Blob): boolean => ink < t.speck * xHeight ** 2;
  const plain = withoutRules(withFullContrast(cut), baseline, xHeight);
  const plainInk = inkOf(plain);
  const found = blobsOf(plainInk);
  const hasGrain = found.filter(isSpeck).length > (t.grainSpecks * cut.width) / xHeight;
  const image = hasGrain ? withFullContrast(withoutGround(withoutGrain(cut, resolution), xHeight)) : plain;
  const isOfOtherLine = ({ top, bottom }: Blob): boolean =>
    (top <= cutting.margin && bottom < baseline - t.clearAbove * xHeight) || top > baseline + t.clearBelow * xHeight;
  const ink = hasGrain ? inkOf(image) : plainInk;
  const own = (hasGrain ? blobsOf(ink) : found).filter((blob) => !isSpeck(blob) && !isOfOtherLine(blob));
  const blobs = withoutPaleSpots(own, image, xHeight);
  const tick = tickAmong(blobs, ink, xHeight);
  return onlyAround(
    blobs.filter(({ left }) => tick === undefined || left < tick.left),
    image,
  );
}

/** Spots in the paper have the size of punctuation, but are paler than type. Those close to a letter may be a part of it. */
function withoutPaleSpots(blobs: readonly Blob[], image: GreyImage, xHeight: number): Blob[] {
  const letters = blobs.filter(({ top, bottom }) => bottom - top >= t.spot.height * xHeight);
  const usual = inkGreysOf(image, letters).median;
  const isInLetter = ({ left, right }: Blob): boolean =>
    letters.some((letter) => letter.left < right && letter.right > left);
  return blobs.filter((blob) => isInLetter(blob) || inkGreysOf(image, [blob]).median < usual + t.spot.paler);
}

/** A tick after a name is a wide, thin stroke that rises to the right, so that two corners of its bounds are empty. */
function tickAmong(blobs: readonly Blob[], ink: Ink, xHeight: number): Blob | undefined {
  const [last, before] = blobs
    .filter(({ left, top, right, bottom }) => Math.max(right - left, bottom - top) >= t.tick.width * xHeight)
    .sort((one, other) => other.right - one.right);
  if (!last || !before || last.left - before.right < t.tick.gap * xHeight) return undefined;
  const { left, top, right, bottom } = last;
  const [across, down] = [Math.round(t.tick.corner * (right - left)), Math.round(t.tick.corner * (bottom - top))];
  const isEmpty = (x: number, y: number): boolean => !cropped(ink, [x, y, x + across, y + down], 0).pixels.includes(1);
  const isThin = right - left >= t.tick.width * xHeight && last.ink < t.tick.fill * (right - left) * (bottom - top);
  return isThin && isEmpty(left, top) && isEmpty(right - across, bottom - down) ? last : undefined;
}

/** The darkest ink becomes black. */
function withFullContrast(image: GreyImage): GreyImage {
  const marks = image.pixels.filter((grey) => grey < t.paper);
  if (marks.length === 0) return image;
  const ink = quantileOf(marks, t.inkQuantile);
  return withGreys(image, (grey) => Math.max(0, (white * (grey - ink)) / (white - ink)));
}

function withoutRules(image: GreyImage, baseline: number, xHeight: number): GreyImage {
  const { width, height, pixels } = image;
  const result = pixels.slice();
  for (let y = 0; y < height; y += 1) {
    if (y <= baseline && y >= baseline - t.clearAbove * xHeight) continue;
    for (let x = 0, start = 0; x < width; x += 1) {
      if ((pixels[y * width + x] ?? white) < t.ruleGrey) continue;
      if (x - start > t.rule * xHeight) result.fill(white, y * width + start, y * width + x);
      start = x + 1;
    }
  }
  return { ...image, pixels: result };
}

/** Whitens the grey that lies behind the letters, and its unevenness. */
function withoutGround(image: GreyImage, xHeight: number): GreyImage {
  const radius = Math.ceil(t.groundRadius * xHeight);
  const ground = darkest(lightest(image, radius), radius).pixels;
  const pixels = image.pixels.map((grey, at) =>
    Math.min(white, (white * grey) / Math.max(1, t.groundShare * (ground[at] ?? white))),
  );
  return { ...image, pixels };
}

/** A white image with the blobs and their grey edges. */
function onlyAround(blobs: readonly Blob[], { width, height, pixels }: GreyImage): GreyImage {
  const result = new Uint8Array(pixels.length).fill(white);
  for (const { left, top, right, bottom } of blobs) {
    const [from, to] = [Math.max(0, left - t.halo.across), Math.min(width, right + t.halo.across)];
    for (let y = Math.max(0, top - t.halo.down); y < Math.min(height, bottom + t.halo.down); y += 1)
      result.set(pixels.subarray(y * width + from, y * width + to), y * width + from);
  }
  return { width, height, pixels: result };
}
