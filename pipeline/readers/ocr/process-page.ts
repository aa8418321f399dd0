// Handles one OCR request: renders the page, reads it and converts the result to points.
import fs from 'node:fs';
import { inspectionFactor, type OcrLimits } from '#pipeline/system/limits.ts';
import { coversOn } from './covers/covers.ts';
import { withCoversWithheld, wordsToCheck } from './covers/withheld.ts';
import { withCache } from './engine/cached.ts';
import type { Engine } from './engine/engine.ts';
import { loadRuntime } from './engine/paddle/runtime.ts';
import { isBlankSheet } from './inspect/blank-sheet.ts';
import { erasedWords, markedWords } from './inspect/erased-words.ts';
import { hasUnreadScript } from './inspect/handwriting.ts';
import { textPictures } from './inspect/text-pictures.ts';
import { inspecting } from './inspect/thresholds.ts';
import type { OcrChildRequest } from './messages.ts';
import { type Covers, failedPage, type OcrPage } from './ocr-page.ts';
import { wordsInPoints } from './postprocess/line-words.ts';
import { turned } from './preprocess/grey-image.ts';
import { markedIn } from './preprocess/marker-removal.ts';
import { isUnder } from './preprocess/markers.ts';
import { rulesWithPale } from './preprocess/ruling-lines.ts';
import { cleaned, levelling, type PageReader, readImage, tesseractReader } from './read-image.ts';
import { readWords } from './read-words.ts';
import { type PageImage, PageImageError, pageImage } from './render/page-image.ts';
import { type DrawablePdf, openDrawableFile } from './render/pdf-drawing.ts';
import { erased, type PlacedImage, pixelsOfBox, resolutionOf, turnedWithPage } from './render/placed-image.ts';
import { rendering } from './thresholds.ts';

const pdfCache = openPdfCache();

/** Processes one page at a time. Rejects with a `PageImageError` when the page itself is the problem. */
export async function processPage(
  {
    path,
    page,
    images,
    languages,
    limits: given,
    words,
    erase = [],
    inspection,
    sureLetters,
    earlier,
  }: OcrChildRequest,
  engine: Engine,
  paddle?: PageReader,
): Promise<OcrPage> {
  const limits = inspection ? { ...given, imageMegapixels: inspectionFactor * given.imageMegapixels } : given;
  const resolution = inspection ? inspecting.resolution : undefined;
  const drawn = await loadPageImage(await pdfCache.pdf(path, limits), page, images, limits, resolution);
  const placed = erased(drawn.placed, erase, rendering.eraseMargin);
  if (sureLetters !== undefined)
    return { ...failedPage(page, [...languages], null), handwritten: hasUnreadScript(placed.image, sureLetters) };
  if (words)
    return { ...failedPage(page, [...languages], null), ...(await readWords(placed, words, engine, languages)) };
  if (earlier) {
    const found = { erasedWords: [], ...coversOfEarlier(placed, earlier), textPictures: [] };
    return { ...failedPage(page, [], drawn.damaged ? 'malformed' : null), inspection: found };
  }
  if (inspection) {
    // With an image missing, every word would seem erased.
    if (drawn.damaged) return failedPage(page, [], 'malformed');
    const found = {
      ...erasedWords(placed, inspection.layer),
      ...markedWords(placed, inspection.layer),
      textPictures: textPictures(placed, inspection),
    };
    return { ...failedPage(page, [], null), inspection: found };
  }
  const reader = paddle ?? tesseractReader(engine);
  // With a page's own words erased, a picture that recurs in the same place leaves the same image.
  const reading = await readImage(
    placed,
    erase.length > 0 ? { ...reader, engine: withCache(reader.engine) } : reader,
    languages,
  );
  if (reading.needsTesseract)
    return { ...failedPage(page, [...languages], null), needsTesseract: [...reading.needsTesseract] };
  const read = {
    ...wordsInPoints(reading),
    ...(reading.handwritten !== undefined && { handwritten: reading.handwritten }),
  };
  const boxes = wordsToCheck(read).map(({ box }) => box);
  const text = withCoversWithheld(read, coversOn(reading.scan, boxes));
  return {
    page,
    languages: [...languages],
    // What can be seen is read all the same.
    failed: drawn.damaged ? 'malformed' : null,
    turn: reading.turn,
    skew: reading.skew,
    resolution: Math.round(resolutionOf(drawn.placed)),
    ...(paddle ? { engine: 'paddle', runtime: (await loadRuntime()).name } : { engine: 'tesseract' }),
    ...text,
    ...(text.words.length === 0 ? { blank: isBlankSheet(placed) } : {}),
    rules: rulesWithPale(reading.ink, reading.flat, reading.placed),
  };
}

function coversOfEarlier(
  placed: PlacedImage,
  { turn, skew, boxes }: NonNullable<OcrChildRequest['earlier']>,
): { markedWords: number[]; covers: Covers } {
  const clean = cleaned(placed);
  const upright = turnedWithPage(clean, turn);
  const levelled = levelling(upright, skew);
  const dark = clean.dark && levelled(turned(markedIn(clean.dark, 'scan'), turn));
  return {
    markedWords: boxes.flatMap((box, index) => (dark && isUnder(dark, pixelsOfBox(upright, box)) ? index : [])),
    covers: coversOn({ ...upright, image: levelled(turned(clean.scan, turn)) }, boxes),
  };
}

async function loadPageImage(
  pdf: DrawablePdf,
  page: number,
  images: number,
  limits: OcrLimits,
  resolution?: number,
): Promise<PageImage> {
  try {
    return await pageImage(pdf, page, images, limits, resolution);
  } catch (error) {
    if (error instanceof PageImageError || isSystemError(error)) throw error;
    throw new PageImageError('malformed', 'The page cannot be drawn.', { cause: error });
  }
}

/** A file that is locked or on a lost network drive is not damaged. */
function isSystemError(error: unknown): boolean {
  return error instanceof Error && 'syscall' in error;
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
        const file = `${path} ${size} ${mtimeMs} ${limits.imageMegapixels}`;
        if (held?.file !== file) {
          await held?.pdf.close();
          held = null;
          held = { file, pdf: await openDrawableFile(path, limits) };
        }
        return held.pdf;
      } catch (error) {
        if (isSystemError(error)) throw error;
        throw new PageImageError('malformed', 'The document cannot be opened for drawing.', { cause: error });
      }
    },
  };
}
