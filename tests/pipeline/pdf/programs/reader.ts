// A PDF reader that does what the name of its document says. The title that it reports is its process id.
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { faultOf } from '#pipeline/system/faults.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import { serveSandboxed } from '#pipeline/system/processes/sandbox/child.ts';

function page(number: number): object {
  const size = { width: 595, height: 842, rotation: 0 };
  const source = { textSource: 'text-layer', textTrust: 1, ocrConfidence: null, failed: null };
  const styles = [{ font: 'Plain', size: 10, bold: false, italic: false, colour: '#000000' }];
  const words = { texts: 'Referat', wordNumbers: [5000, 9200, 3000, 1000, 10000, 0, 0, 0], ruleNumbers: [] };
  return { number, ...size, ...source, styles, ...words, areas: [], images: [], links: [] };
}

async function read(request: { path: string }, { emit }: CallContext<object>): Promise<object> {
  const { name } = path.parse(request.path);
  const eaten: Buffer[] = [];
  emit(page(1));
  while (name === 'loops');
  for (; name === 'eats-memory'; await sleep(20)) eaten.push(Buffer.alloc(2 ** 25, 1));
  for (let number = 2; name === 'drips'; await sleep(100)) emit(page(number++));
  for (let number = 2; name === 'floods';) emit(page(number++));
  for (let number = 2; name === 'long-volume' && number <= 2_000; number++) {
    if (number % 500 === 2) await sleep(2_000);
    emit(page(number));
  }
  if (name === 'crashes') process.kill(process.pid, 'SIGSEGV');
  if (name === 'skips-a-page') emit(page(3));
  if (name === 'sends-half-a-page') emit({ number: 2 });
  if (name === 'omits-the-info') return {};
  const names = { title: String(process.pid), author: null, creator: null, producer: null, createdAt: null };
  const parts = { attachmentsEmbedded: [], outline: [], pageLabels: null, activeContent: [] };
  const info = { pageCount: 1, ...names, encrypted: false, ...parts };
  return { info, processorSeconds: name === 'wears-out' ? 1_000_000 : 0 };
}

await serveSandboxed({ read }, faultOf);
