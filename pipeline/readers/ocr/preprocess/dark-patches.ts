// Hides the text under dark areas that are too small, too ragged or too soft at their edges to be taken for a marker.
// An engine that reads greys would bring it out.
import { markers as t } from '../restore-thresholds.ts';
import { blobsOf } from './blobs.ts';
import { type GreyImage, white } from './grey-image.ts';
import { eachPixel, legibleIn, type Marker, type Unmarked, withEdge } from './marker-removal.ts';
import { darkest, lightest } from './morphology.ts';
import { type Overview, shadedPixels } from './shaded-areas.ts';

/** `known` are the markers that `unmarked` is already without. */
export function withDarkPatchesHidden(unmarked: Unmarked, overview: Overview, known: readonly Marker[]): Unmarked {
  const radius = Math.floor((t.smallest.short * overview.resolution) / 2);
  const ground = darkest(lightest(overview.image, radius), radius);
  const cells = shadedPixels({ ...overview, ground }, t.dark);
  for (const marker of known) for (const cell of withEdge(marker, ground)) cells[cell] = 0;
  if (!cells.includes(1)) return unmarked;
  const black = shadedPixels({ ...overview, ground }, t.black);
  const inner = innerCells({ ...ground, pixels: cells });
  const copy = (of: GreyImage): GreyImage => ({ ...of, pixels: of.pixels.slice() });
  const [image, redacted] = [copy(unmarked.image), copy(unmarked.redacted)];
  const dark = unmarked.dark
    ? copy(unmarked.dark)
    : { ...image, pixels: new Uint8Array(image.pixels.length).fill(white) };
  for (let cell = cells.indexOf(1); cell !== -1; cell = cells.indexOf(1, cell + 1))
    eachPixel(cell, overview, image, (at) => {
      dark.pixels[at] = black[cell] && inner[cell] ? legibleIn.scan : legibleIn.image;
      if (black[cell]) redacted.pixels[at] = 0;
      if (black[cell] && inner[cell]) image.pixels[at] = 0;
    });
  return { ...unmarked, image, redacted, dark };
}

/** 1 around the areas that do not reach the edge. A black desk would spoil Tesseract's threshold for the sheet on it. */
function innerCells(cells: GreyImage): Uint8Array {
  const { width, height } = cells;
  const inner = new Uint8Array(width * height);
  for (const { left, top, right, bottom } of blobsOf(cells))
    if (left > 0 && top > 0 && right < width && bottom < height)
      for (let y = top; y < bottom; y += 1) inner.fill(1, y * width + left, y * width + right);
  return inner;
}
