// Entry of a recogniser process: one order per line on standard input into one page per line on standard output.
import { createInterface } from 'node:readline';
import { sendLine } from '../sandbox/message-lines.ts';
import { openTesseractJs } from './engine/tesseract-js.ts';
import type { OcrChildRequest, OcrMessage } from './messages.ts';
import { openRecogniser } from './process-page.ts';
import { PictureFault } from './render/page-image.ts';

const send: (line: OcrMessage) => void = sendLine;

const engine = openTesseractJs();
const recogniser = openRecogniser(engine);

async function answer(order: OcrChildRequest): Promise<void> {
  try {
    send({ kind: 'page', page: await recogniser.recognise(order) });
  } catch (error) {
    if (!(error instanceof PictureFault)) throw error;
    send({ kind: 'failed', code: error.code, message: error.message });
  }
}

send({ kind: 'ready' });
for await (const line of createInterface({ input: process.stdin })) await answer(JSON.parse(line));
await engine.close();
