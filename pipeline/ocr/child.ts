// Entry point of an OCR process: reads one request per line of standard input and prints one page per line.
// It crashes if the installation or the machine is at fault, because a crash is retried and never cached.

import { createInterface } from 'node:readline';
import { sendLine } from '../sandbox/message-lines.ts';
import type { Engine } from './engine/engine.ts';
import { openNative } from './engine/native.ts';
import { openTesseractJs } from './engine/tesseract-js.ts';
import type { OcrChildRequest, OcrMessage } from './messages.ts';
import { processPage } from './process-page.ts';
import { PageImageError } from './render/page-image.ts';
import { checkRenderer } from './render/renderer-check.ts';

const send: (message: OcrMessage) => void = sendLine;

/** All requests of a pool name the same engine. */
let engine: Engine | null = null;

send({ kind: 'ready' });
for await (const line of createInterface({ input: process.stdin })) {
  const request: OcrChildRequest = JSON.parse(line);
  engine ??= request.engine === 'native' ? openNative(request.hasSetpriv) : openTesseractJs();
  try {
    const page = await processPage(request, engine);
    if (page.failed === 'malformed') await checkRenderer(request.limits);
    send({ kind: 'page', page });
  } catch (error) {
    if (!(error instanceof PageImageError)) throw error;
    if (error.code === 'malformed') await checkRenderer(request.limits);
    send({ kind: 'failed', code: error.code, message: error.message });
  }
}
await engine?.close();
