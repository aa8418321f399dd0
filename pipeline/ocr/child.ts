// Entry point of an OCR process.
// It crashes if the installation or the machine is at fault, because a crash is retried and never cached.

import { serveSandboxed } from '../processes/sandbox/child.ts';
import type { Engine } from './engine/engine.ts';
import { openNative } from './engine/native.ts';
import { openTesseractJs } from './engine/tesseract-js.ts';
import type { OcrChildRequest } from './messages.ts';
import type { OcrPage } from './ocr-page.ts';
import { processPage } from './process-page.ts';
import { PageImageError } from './render/page-image.ts';
import { checkRenderer } from './render/renderer-check.ts';
import type { SecondReader } from './second-engine/second-reading.ts';

/** All requests of a pool name the same engine. */
let engine: Engine | undefined;
let second: SecondReader | undefined;

async function read(request: OcrChildRequest): Promise<OcrPage> {
  engine ??= request.engine === 'native' ? openNative(request.hasSetpriv) : openTesseractJs();
  // Imported only here, since ONNX Runtime and the dictionaries would delay every other process.
  if (request.paddleModels)
    second ??= (await import('./second-engine/second-reading.ts')).paddleReader(request.paddleModels);
  const page = await processPage(request, engine, second).catch(async (error: unknown) => {
    if (error instanceof PageImageError && error.code === 'malformed') await checkRenderer(request.limits);
    throw error;
  });
  if (page.failed === 'malformed') await checkRenderer(request.limits);
  return page;
}

await serveSandboxed({ read }, (error) => {
  if (error instanceof PageImageError) return error;
  throw error;
});
await engine?.close();
