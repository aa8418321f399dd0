// Entry point of the converter process: reads one request per line of standard input and prints its result.
import { createInterface } from 'node:readline';
import { sendLine } from '../../sandbox/message-lines.ts';
import type { ConverterRequest } from '../messages.ts';
import { problemOf } from './problems.ts';

// The TIFF decoder logs to standard output, which carries the messages.
console.log = () => {};

const progress = (): void => sendLine({ kind: 'progress' });

const subjects = {
  list: 'ZIP file',
  unzip: 'ZIP entry',
  wrap: 'scan',
  typeset: 'text',
  'one-page': 'scan',
  'page-count': 'scan',
  sheet: 'workbook',
  transcription: 'transcription',
} as const;

async function run(request: ConverterRequest): Promise<unknown> {
  const file = Buffer.from(request.file, 'base64');
  if (request.kind === 'typeset') return (await import('./typeset.ts')).typeset(file, request, progress);
  if (request.kind === 'wrap') return (await import('./scan.ts')).wrapScan(file, request, progress);
  if (request.kind === 'one-page') return (await import('./one-page.ts')).hasOnePage(file);
  if (request.kind === 'page-count') return (await import('./tiff.ts')).pageCount(file);
  if (request.kind === 'sheet') return (await import('./workbook.ts')).readWorkbook(file);
  if (request.kind === 'transcription')
    return (await import('../../transcriptions/sandboxed/parse.ts')).readTranscription(file);
  const { listZip, unzipEntry } = await import('./zip.ts');
  return request.kind === 'unzip' ? unzipEntry(file, request) : listZip(file, progress);
}

for await (const line of createInterface({ input: process.stdin })) {
  const request: ConverterRequest = JSON.parse(line);
  try {
    sendLine({ kind: 'done', value: await run(request) });
  } catch (error) {
    sendLine({ kind: 'failed', ...problemOf(error, subjects[request.kind]) });
  }
}
