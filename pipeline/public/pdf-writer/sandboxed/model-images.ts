// Renders a page for a model that transcribes it. The images are drawn anew, so they carry no metadata of the scan.
import { type Canvas, createCanvas } from '@napi-rs/canvas';
import { AnnotationMode } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { inkLines, workingSide } from '#pipeline/readers/ocr/inspect/ink-lines.ts';
import { greyOf, turned } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { scaled } from '#pipeline/readers/ocr/preprocess/resize.ts';
import type { InkRequest, PageInk, ViewsRequest } from '../messages.ts';
import { rendered } from './render.ts';

const jpegQuality = 88;
/** pdf.js drops hairlines when it scales an image down, so pages are rendered larger and then averaged. */
const oversampling = 2;

/** JPEG files in base64. */
export async function renderViews(request: ViewsRequest): Promise<string[]> {
  const scale = oversampling * Math.max(...request.views.map(({ width, box }) => width / box[2]));
  const page = await withoutRedacted(request, scale);
  return request.views.map(({ box: [x, y, wide, high], width, height }) => {
    const canvas = createCanvas(width, height);
    const context = canvas.getContext('2d');
    context.imageSmoothingQuality = 'medium';
    context.drawImage(page, x * scale, y * scale, wide * scale, high * scale, 0, 0, width, height);
    return canvas.toBuffer('image/jpeg', jpegQuality).toString('base64');
  });
}

export async function findInk(request: InkRequest): Promise<PageInk> {
  const scale = (oversampling * workingSide) / Math.max(request.page.width, request.page.height);
  const canvas = await withoutRedacted(request, scale);
  const { data, width, height } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
  return inkLines(turned(scaled(greyOf(data, width, height, 4), 1 / oversampling), request.turn));
}

async function withoutRedacted({ path, page, erase }: ViewsRequest | InkRequest, scale: number): Promise<Canvas> {
  const blank = createCanvas(Math.ceil(page.width * scale), Math.ceil(page.height * scale));
  const canvas = await rendered(path, page, AnnotationMode.ENABLE_STORAGE, blank);
  const context = canvas.getContext('2d');
  context.setTransform(scale, 0, 0, scale, 0, 0);
  context.fillStyle = 'black';
  for (const [x, y, width, height] of erase) context.fillRect(x - 1, y - 1, width + 2, height + 2);
  return canvas;
}
