// Tells pictures of text from photographs, logos and signatures: their ink is letter-sized pieces in straight lines.
import type { Inspection } from '#extractors/judgement/inspection.ts';
import { normaliseBackground } from '../preprocess/background.ts';
import { type Blob, blobsOf } from '../preprocess/blobs.ts';
import { cropped, type GreyImage } from '../preprocess/grey-image.ts';
import { type Ink, inkOf } from '../preprocess/ink.ts';
import { erased, type PlacedImage, pixelsOfBox, resolutionOf } from '../render/placed-image.ts';
import { textLines as t } from './thresholds.ts';

/** The indices of the pictures that show text, upright or sideways. */
export function textPictures(placed: PlacedImage, { pictures, known }: Inspection): number[] {
  if (pictures.length === 0) return [];
  const clean = { ...placed, image: normaliseBackground(placed.image, resolutionOf(placed)) };
  const { image } = erased(clean, known, t.knownMargin);
  return pictures.flatMap(({ box, minCharacters }, index) => {
    const blobs = blobsOf(foreground(cropped(image, pixelsOfBox(placed, box), 0)));
    const showsText = (pieces: readonly Blob[]): boolean => charactersIn(pieces, placed.scaleX) >= minCharacters;
    return showsText(blobs) || showsText(blobs.map(transposed)) || showsText(blobs.map(transposed).map(flipped))
      ? [index]
      : [];
  });
}

/** The rarer of dark and light, so that light text on a dark ground counts too. */
function foreground(image: GreyImage): Ink {
  const ink = inkOf(image);
  const dark = ink.pixels.reduce((sum, pixel) => sum + pixel, 0);
  return 2 * dark <= ink.pixels.length ? ink : { ...ink, pixels: ink.pixels.map((pixel) => 1 - pixel) };
}

function transposed({ left, top, right, bottom, ink }: Blob): Blob {
  return { left: top, top: left, right: bottom, bottom: right, ink };
}

function flipped(blob: Blob): Blob {
  return { ...blob, top: -blob.bottom, bottom: -blob.top };
}

const heightOf = ({ top, bottom }: Blob): number => bottom - top;
const widthOf = ({ left, right }: Blob): number => right - left;
const inkIn = (blobs: readonly Blob[]): number => blobs.reduce((sum, { ink }) => sum + ink, 0);

/** About how many characters are in lines; 0 if the picture is mainly something else. `scale` is pixels in a point. */
function charactersIn(blobs: readonly Blob[], scale: number): number {
  const [lowest, tallest] = t.letterHeight;
  const letters = blobs.filter((blob) => {
    const height = heightOf(blob);
    return height >= lowest * scale && height <= tallest * scale && widthOf(blob) <= t.letterWidth * height;
  });
  if (letters.length > t.maxPieces) return 0;
  const lines = chainsOf(letters).filter(isLine);
  const pieces = lines.flat();
  if (pieces.length < t.inLines * letters.length) return 0;
  const characters = lines.reduce((sum, line) => sum + Math.max(line.length, lengthOf(line)), 0);
  const solid = blobs.filter((blob) => blob.ink >= t.sparse * widthOf(blob) * heightOf(blob));
  return characters >= t.manyCharacters || inkIn(pieces) >= t.ink * inkIn(solid) ? characters : 0;
}

/** Joins each piece to a close neighbour on its left at the same height. */
function chainsOf(letters: readonly Blob[]): Blob[][] {
  const chains: Blob[][] = [];
  let open: { readonly chain: Blob[]; last: Blob }[] = [];
  for (const blob of letters.toSorted((one, other) => one.left - other.left)) {
    open = open.filter(({ last }) => blob.left - last.right <= 2 * t.gap * heightOf(last));
    const found = open.find(({ last }) => follows(last, blob));
    if (found) {
      found.chain.push(blob);
      found.last = blob;
    } else {
      const chain = [blob];
      chains.push(chain);
      open.push({ chain, last: blob });
    }
  }
  return chains;
}

function follows(last: Blob, next: Blob): boolean {
  const taller = Math.max(heightOf(last), heightOf(next));
  const shared = Math.min(last.bottom, next.bottom) - Math.max(last.top, next.top);
  return 2 * shared >= taller && next.left - last.right <= t.gap * taller;
}

/** Most neighbours stand on one baseline, which pieces of a texture do not. */
function isLine(chain: readonly Blob[]): boolean {
  if (chain.length < t.minPieces || lengthOf(chain) < t.minLength) return false;
  const level = chain.filter((blob, at) => {
    const next = chain[at + 1];
    return next && Math.abs(blob.bottom - next.bottom) <= t.baseline * Math.max(heightOf(blob), heightOf(next));
  });
  return 2 * level.length >= chain.length;
}

/** In mean heights of its pieces. */
function lengthOf(chain: readonly Blob[]): number {
  const heights = chain.reduce((sum, blob) => sum + heightOf(blob), 0);
  return (((chain.at(-1)?.right ?? 0) - (chain[0]?.left ?? 0)) * chain.length) / heights;
}
