// Entry point of an OCR process.
// It crashes if the installation or the machine is at fault, because a crash is retried and never cached.

import type { ModelPaths } from '#pipeline/system/config/ocr-models/installed.ts';
import { serveSandboxed } from '#pipeline/system/processes/sandbox/child.ts';
import type { Engine } from './engine/engine.ts';
import { openNative } from './engine/native.ts';
import { openTesseractJs } from './engine/tesseract-js.ts';
import type { OcrChildRequest } from './messages.ts';
import type { OcrPage } from './ocr-page.ts';
import { checkReading } from './paddle/test-line.ts';
import { processPage } from './process-page.ts';
import type { PageReader } from './read-image.ts';
import { PageImageError } from './render/page-image.ts';
import { checkRenderer } from './render/renderer-check.ts';

/** All requests of a pool name the same build of Tesseract. */
let engine: Engine | undefined;
let paddle: PageReader | undefined;

async function read(request: OcrChildRequest): Promise<OcrPage> {
  engine ??= request.engine === 'native' ? openNative(request.hasSetpriv) : openTesseractJs();
  if (request.paddleModels) paddle ??= await checkedPaddle(request.paddleModels, engine);
  const page = await processPage(request, engine, request.paddleModels && paddle).catch(async (error: unknown) => {
    if (error instanceof PageImageError && error.code === 'malformed') await checkRenderer(request.limits);
    throw error;
  });
  if (page.failed === 'malformed') await checkRenderer(request.limits);
  return page;
}

async function checkedPaddle(models: ModelPaths, tesseract: Engine): Promise<PageReader> {
  // Imported only here, since ONNX Runtime and the dictionaries would delay every other process.
  const reader = (await import('./paddle/read-grey.ts')).paddleReader(models, tesseract);
  await checkReading(reader.engine);
  return reader;
}

await serveSandboxed({ read }, (error) => {
  if (error instanceof PageImageError) return error;
  throw error;
});
await engine?.close();
