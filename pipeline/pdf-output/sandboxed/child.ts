// Entry point of the PDF writer process: reads one request per line of standard input and prints its result.
import { createInterface } from 'node:readline';
import { MinutebookError } from '../../errors.ts';
import { sendLine } from '../../sandbox/message-lines.ts';
import type { WriterRequest } from '../messages.ts';

// The libraries log to standard output, which carries the messages.
console.log = () => {};

async function run(request: WriterRequest): Promise<unknown> {
  if (request.kind === 'render') return (await import('./render.ts')).renderRedacted(request);
  if (request.kind === 'skew') return (await import('./measure-skew.ts')).measureSkew(request);
  return (await import('./searchable.ts')).writeSearchable(request);
}

function problemOf(error: unknown): Pick<MinutebookError, 'code' | 'message'> {
  if (error instanceof MinutebookError) return { code: error.code, message: error.message };
  if (Object(error).code === 'ENOSPC') return { code: 'disk_full', message: 'The temporary folder is full.' };
  // The parser's message may quote closed text.
  return { code: 'malformed', message: 'The structure of the PDF is damaged.' };
}

for await (const line of createInterface({ input: process.stdin })) {
  try {
    sendLine({ kind: 'done', value: await run(JSON.parse(line)) });
  } catch (error) {
    sendLine({ kind: 'failed', ...problemOf(error) });
  }
}
