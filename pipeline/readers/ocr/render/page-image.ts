// Produces the image of a PDF page for OCR: its embedded scan, or a rendering.
import { createCanvas } from '@napi-rs/canvas';
import type { PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { type Bounds, imageOf, matrixOf } from '#pipeline/readers/pdf/matrix.ts';
import type { OcrLimits } from '#pipeline/system/limits.ts';
import { greyOf } from '../preprocess/grey-image.ts';
import { grown } from '../preprocess/resize.ts';
import { rendering } from '../thresholds.ts';
import { embeddedImage, pixelsOf } from './embedded-image.ts';
import { type PagePaint, pagePaint } from './page-paint.ts';
import type { DrawablePdf } from './pdf-drawing.ts';
import { type PlacedImage, resolutionOf, scaledInPlace } from './placed-image.ts';

/** An error in the page itself: it would recur. */
export class PageImageError extends Error {
  override readonly name = 'PictureFault';
  readonly code: 'limit' | 'malformed';

  constructor(code: 'limit' | 'malformed', message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

const pointsPerInch = 72;

export interface PageImage {
  readonly placed: PlacedImage;
  /** True if an embedded image could not be decoded and is missing from the rendering. */
  readonly damaged: boolean;
}

/** What a page paints, and its embedded image if that is all. */
interface PageContent {
  readonly bounds: Bounds;
  readonly paint: PagePaint;
  readonly own: PlacedImage | null;
}

/**
 * Page `number` as displayed; `images` is how many it should show. `resolution` is in dpi and applies if the page must be
 * rendered. Rejects with a `PageImageError`.
 */
export async function pageImage(
  pdf: DrawablePdf,
  number: number,
  images: number,
  limits: OcrLimits,
  resolution?: number,
): Promise<PageImage> {
  const page = await pdf.document.getPage(number);
  try {
    const first = await pdf.capturing(() => inspect(page, limits));
    const content = first.own === null && (await pdf.release()) ? await inspect(page, limits) : first;
    if (content.own !== null) return { placed: withSquarePixels(content.own, limits), damaged: false };
    const { paint, bounds } = content;
    const missing = paint.imageCount < images || !(await areDecoded(page, paint.images));
    return { placed: await drawn(page, resolution ?? resolutionFor(paint, bounds), limits), damaged: missing };
  } finally {
    page.cleanup();
  }
}

async function inspect(page: PDFPageProxy, limits: OcrLimits): Promise<PageContent> {
  const { width, height, transform } = page.getViewport({ scale: 1 });
  const bounds: Bounds = [0, 0, width, height];
  const toDisplay = matrixOf(transform);
  if (toDisplay === null || !(width > 0 && height > 0)) throw new PageImageError('malformed', 'The page has no size.');
  const paint = pagePaint(await page.getOperatorList(), toDisplay, bounds);
  if (paint.imageCount > limits.pageImages)
    throw new PageImageError('limit', `The page has more images than the limit \`pageImages\` (${limits.pageImages}).`);
  return { bounds, paint, own: await embeddedImage(page, paint, bounds) };
}

async function areDecoded(page: PDFPageProxy, images: PagePaint['images']): Promise<boolean> {
  const names = images.flatMap(({ name }) => name ?? []);
  const pixels = await Promise.all(names.map((name) => pixelsOf(page, name)));
  return pixels.every((each) => each !== null);
}

/** A fax has 204 × 98 dpi, and OCR cannot read letters of half their height. The coarser direction is stretched. */
function withSquarePixels(placed: PlacedImage, limits: OcrLimits): PlacedImage {
  const { image, scaleX, scaleY } = placed;
  if (Math.max(scaleX / scaleY, scaleY / scaleX) < rendering.oblongPixels) return bounded(placed, limits);
  const [width, height] = [image.width / scaleX, image.height / scaleY];
  const fitting = Math.sqrt((limits.pictureMegapixels * 1e6) / (width * height));
  const scale = Math.min(Math.max(scaleX, scaleY), fitting);
  const square = grown(image, Math.max(1, Math.round(width * scale)), Math.max(1, Math.round(height * scale)));
  return bounded({ ...placed, image: square, scaleX: square.width / width, scaleY: square.height / height }, limits);
}

/** Finer images only take longer to read. */
function bounded(placed: PlacedImage, { pictureMegapixels }: OcrLimits): PlacedImage {
  const { width, height } = placed.image;
  const fitting = Math.sqrt((pictureMegapixels * 1e6) / (width * height));
  const resolution = resolutionOf(placed);
  const sensible = resolution > rendering.fine ? rendering.max / resolution : 1;
  return scaledInPlace(placed, Math.min(1, fitting, sensible));
}

/** The resolution of the finest image larger than a logo, or the default if there is none. */
function resolutionFor({ images }: PagePaint, [, , width, height]: Bounds): number {
  const resolutions = images.map((image) => {
    const [left, top, right, bottom] = imageOf(image.toDisplay, [0, 0, 1, 1]);
    const area = (right - left) * (bottom - top);
    if (!(area >= rendering.ownShare * width * height)) return 0;
    const [a, b, c, d] = image.toDisplay;
    const [across, down] = [image.width / Math.hypot(a, b), image.height / Math.hypot(c, d)];
    const isOblong = Math.max(across / down, down / across) >= rendering.oblongPixels;
    return pointsPerInch * (isOblong ? Math.max(across, down) : Math.sqrt((image.width * image.height) / area));
  });
  const finest = Math.max(0, ...resolutions);
  return finest === 0 ? rendering.plain : Math.min(rendering.max, Math.max(rendering.min, Math.round(finest)));
}

async function drawn(page: PDFPageProxy, resolution: number, limits: OcrLimits): Promise<PlacedImage> {
  const { width, height } = page.getViewport({ scale: 1 });
  const fitting = Math.sqrt((limits.pictureMegapixels * 1e6) / (width * height));
  const viewport = page.getViewport({ scale: Math.min(resolution / pointsPerInch, fitting) });
  const canvas = createCanvas(Math.max(1, Math.round(viewport.width)), Math.max(1, Math.round(viewport.height)));
  const context = canvas.getContext('2d');
  await page.render(Object({ canvasContext: context, canvas: null, viewport, background: 'white' })).promise;
  const { data } = context.getImageData(0, 0, canvas.width, canvas.height);
  return {
    image: greyOf(data, canvas.width, canvas.height, 4),
    left: 0,
    top: 0,
    scaleX: canvas.width / width,
    scaleY: canvas.height / height,
    pageWidth: width,
    pageHeight: height,
  };
}
