// Handles one OCR request: renders the page, reads it and converts the result to points.
import fs from 'node:fs';
import type { OcrLimits } from '../limits.ts';
import type { Engine } from './engine/engine.ts';
import type { OcrChildRequest } from './messages.ts';
import { failedPage, type OcrPage } from './ocr-page.ts';
import { wordsInPoints } from './postprocess/line-words.ts';
import { rulesInImage } from './preprocess/ruling-lines.ts';
import { readImage } from './read-image.ts';
import { readWords } from './read-words.ts';
import { type PageImage, PageImageError, pageImage } from './render/page-image.ts';
import { type DrawablePdf, openDrawableFile } from './render/pdf-drawing.ts';
import { resolutionOf } from './render/placed-image.ts';

const pdfCache = openPdfCache();

/** Processes one page at a time. Rejects with a `PageImageError` when the page itself is the problem. */
export async function processPage(
  { path, page, images, languages, limits, words }: OcrChildRequest,
  engine: Engine,
): Promise<OcrPage> {
  const drawn = await loadPageImage(await pdfCache.pdf(path, limits), page, images, limits);
  if (words) {
    const read = await readWords(drawn.placed, words, engine, languages);
    return { ...failedPage(page, [...languages], 'malformed'), ...read, failed: null };
  }
  const reading = await readImage(drawn.placed, engine, languages);
  return {
    page,
    languages: [...languages],
    // What can be seen is read all the same.
    failed: drawn.damaged ? 'malformed' : null,
    turn: reading.turn,
    skew: reading.skew,
    resolution: Math.round(resolutionOf(drawn.placed)),
    ...wordsInPoints(reading),
    rules: rulesInImage(reading.ink, reading.placed),
  };
}

async function loadPageImage(pdf: DrawablePdf, page: number, images: number, limits: OcrLimits): Promise<PageImage> {
  try {
    return await pageImage(pdf, page, images, limits);
  } catch (error) {
    if (error instanceof PageImageError) throw error;
    throw new PageImageError('malformed', 'The page cannot be drawn.', { cause: error });
  }
}

interface PdfCache {
  pdf(path: string, limits: OcrLimits): Promise<DrawablePdf>;
}

/** Holds the last PDF open: its other pages are likely to follow. */
function openPdfCache(): PdfCache {
  let held: { readonly file: string; readonly pdf: DrawablePdf } | null = null;
  return {
    async pdf(path, limits) {
      try {
        const { size, mtimeMs } = fs.statSync(path);
        const file = `${path} ${size} ${mtimeMs}`;
        if (held?.file !== file) {
          await held?.pdf.close();
          held = null;
          held = { file, pdf: await openDrawableFile(path, limits) };
        }
        return held.pdf;
      } catch (error) {
        throw new PageImageError('malformed', 'The document cannot be opened for drawing.', { cause: error });
      }
    },
  };
}
