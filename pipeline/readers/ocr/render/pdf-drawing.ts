// Opens a PDF for rendering.
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  getDocument,
  PDFDataRangeTransport,
  type PDFDocumentProxy,
  VerbosityLevel,
} from 'pdfjs-dist/legacy/build/pdf.mjs';
import type { OcrLimits } from '#pipeline/system/limits.ts';
import { rendering } from '../thresholds.ts';
import { capturingJpegs, installDecoder } from './native-jpeg.ts';

const home = path.dirname(fileURLToPath(import.meta.resolve('pdfjs-dist/package.json')));

/** pdf.js demands a final `/`, also on Windows. */
export const dataFolder = (name: string): string => `${path.join(home, name)}/`;

export interface DrawablePdf {
  readonly document: PDFDocumentProxy;
  /** Runs `work` while JPEG images are captured as raw pixels (`native-jpeg.ts`). One call at a time per process. */
  capturing<Result>(work: () => Promise<Result>): Promise<Result>;
  /** To be called before a page is drawn: images that were captured as pixels are released. True if there were any. */
  release(): Promise<boolean>;
  close(): Promise<void>;
}

export async function openDrawable(bytes: Uint8Array, limits: OcrLimits): Promise<DrawablePdf> {
  const task = getDocument({ data: bytes, ...settings(limits) });
  return drawable(await task.promise, limits, () => task.destroy());
}

/**
 * Of a large file only the parts are read that a page needs: a long scan is larger than the memory of an OCR process.
 */
export async function openDrawableFile(file: string, limits: OcrLimits): Promise<DrawablePdf> {
  const { size } = fs.statSync(file);
  if (size <= rendering.wholeFile) return openDrawable(new Uint8Array(fs.readFileSync(file)), limits);
  const descriptor = fs.openSync(file, 'r');
  const range = new PDFDataRangeTransport(size, null);
  range.requestDataRange = (begin, end) => {
    const part = new Uint8Array(end - begin);
    range.onDataRange(begin, part.subarray(0, fs.readSync(descriptor, part, 0, part.length, begin)));
  };
  const onDemand = { range, rangeChunkSize: rendering.chunkBytes, disableAutoFetch: true, disableStream: true };
  const task = getDocument({ ...onDemand, ...settings(limits) });
  const close = async (): Promise<void> => {
    await task.destroy();
    fs.closeSync(descriptor);
  };
  try {
    return drawable(await task.promise, limits, close);
  } catch (error) {
    await close();
    throw error;
  }
}

function drawable(document: PDFDocumentProxy, limits: OcrLimits, close: () => Promise<void>): DrawablePdf {
  let holdsPixels = false;
  const onCapture = (): void => {
    holdsPixels = true;
  };
  return {
    document,
    capturing: (work) => capturingJpegs({ maxPixels: limits.imageMegapixels * 1e6, onCapture }, work),
    async release() {
      if (!holdsPixels) return false;
      holdsPixels = false;
      await document.cleanup();
      return true;
    },
    close,
  };
}

/** Everything that pdf.js may need comes from its own package: character maps, fonts, colour profiles, decoders. */
function settings({ imageMegapixels }: OcrLimits) {
  installDecoder();
  return {
    verbosity: VerbosityLevel.ERRORS,
    maxImageSize: imageMegapixels * 1e6,
    cMapUrl: dataFolder('cmaps'),
    cMapPacked: true,
    standardFontDataUrl: dataFolder('standard_fonts'),
    wasmUrl: dataFolder('wasm'),
    iccUrl: dataFolder('iccs'),
    useWorkerFetch: false,
    useSystemFonts: false,
    disableFontFace: true,
    isOffscreenCanvasSupported: false,
    isImageDecoderSupported: true,
    enableXfa: false,
  };
}
