// An OCR process that does what the name of its document says on page 2. The word that it reads is its process id.
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { OcrRequest } from '#pipeline/readers/ocr/request.ts';
import { serveSandboxed } from '#pipeline/system/processes/sandbox/child.ts';

async function read({ path: file, page, languages }: OcrRequest): Promise<object> {
  const name = page === 2 && path.parse(file).name;
  const eaten: Buffer[] = [];
  while (name === 'loops');
  for (; name === 'eats-memory'; await sleep(20)) eaten.push(Buffer.alloc(2 ** 25, 1));
  if (name === 'crashes') process.kill(process.pid, 'SIGSEGV');
  if (name === 'refuses') throw new Error();
  if (name === 'sends-half-a-page') return { words: 'many' };
  const styles = [{ font: '', size: 10, bold: false, italic: false, colour: '#000000' }];
  const words = [{ text: String(process.pid), box: [50, 50, 30, 10], baseline: 60, style: 0, confidence: 0.9 }];
  const found = { languages, failed: null, turn: 0, skew: 0, resolution: 300, styles, words, rules: [] };
  return { ...found, page: name === 'reads-another-page' ? page + 1 : page };
}

await serveSandboxed({ read }, () => ({ code: 'malformed', message: 'The page cannot be drawn.' }));
