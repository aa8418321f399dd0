// Renders a page of an original, and compresses it only after the redactions are in its pixels.
import { type Canvas, createCanvas } from '@napi-rs/canvas';
import { AnnotationMode } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { type DrawablePdf, openDrawableFile } from '#pipeline/readers/ocr/render/pdf-drawing.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { ocrLimits } from '#pipeline/system/limits.ts';
import type { EncodedImage, PageShape, RenderRequest } from '../messages.ts';
import { compressed, renderDpi } from './compression.ts';
import { redacted } from './painting.ts';
import { publicInk, typeset } from './scan-painting.ts';

/** Annotations that are not part of the page. The others are drawn: they may hide text, and their words were read. */
const notes: ReadonlySet<string> = new Set(['Text', 'Popup', 'FileAttachment', 'Sound', 'Caret', 'Redact']);
/** A3 at `renderDpi`. Larger pages get a lower resolution. */
const maxPixels = 8e6;
/** Points by which the page model's rounded size may differ. */
const sizeTolerance = 1;
const jpegQuality = 85;

/** The pages of a document come one after another. */
let last: { readonly path: string; readonly pdf: DrawablePdf } | null = null;

export async function drawableAt(path: string): Promise<DrawablePdf> {
  if (last?.path === path) return last.pdf;
  await last?.pdf.close();
  last = null;
  last = { path, pdf: await openDrawableFile(path, ocrLimits) };
  return last.pdf;
}

export async function renderRedacted({ path, page, redactions, label, asJpeg }: RenderRequest): Promise<EncodedImage> {
  const isShown = redactions.windows?.length !== 0;
  const hasImage = isShown && redactions.scan?.hides !== 'all';
  const canvas = hasImage ? await rendered(path, page, AnnotationMode.ENABLE_STORAGE) : canvasFor(page);
  const { scan } = redactions;
  const source =
    scan && isShown ? (hasImage && publicInk(canvas, page, scan)) || typeset(canvasFor(page), page, scan) : canvas;
  const result = redacted(source, page, redactions, label);
  if (!asJpeg) return compressed(result);
  const data = result.toBuffer('image/jpeg', jpegQuality).toString('base64');
  return { width: result.width, height: result.height, palette: null, data };
}

/** The page's own content in user space. `maxBytes` is higher than for the public, since this replaces the scan. */
export async function renderContent(path: string, page: PageShape): Promise<EncodedImage> {
  return compressed(await rendered(path, page, AnnotationMode.DISABLE), 1_000_000);
}

function canvasFor({ width, height, dpi = 0 }: PageShape): Canvas {
  const scale = Math.min(Math.max(dpi, renderDpi) / 72, Math.sqrt(maxPixels / (width * height)));
  return createCanvas(Math.max(1, Math.round(width * scale)), Math.max(1, Math.round(height * scale)));
}

export async function rendered(
  path: string,
  shape: PageShape,
  annotationMode: number,
  canvas = canvasFor(shape),
): Promise<Canvas> {
  const { document } = await drawableAt(path);
  const page = await document.getPage(shape.number);
  try {
    const viewport = page.getViewport({ scale: 1, rotation: shape.rotation });
    if (!(Math.hypot(viewport.width - shape.width, viewport.height - shape.height) <= sizeTolerance))
      throw new MinutebookError('malformed', `Page ${shape.number} does not have the size with which it was read.`);
    for (const { id, subtype } of await page.getAnnotations())
      if (notes.has(subtype)) document.annotationStorage.setValue(id, { noView: true });
    const transform = [canvas.width / viewport.width, 0, 0, canvas.height / viewport.height, 0, 0];
    const target = { canvasContext: canvas.getContext('2d'), canvas: null, background: 'white' };
    await page.render(Object({ ...target, viewport, transform, annotationMode })).promise;
    return canvas;
  } finally {
    page.cleanup();
  }
}
