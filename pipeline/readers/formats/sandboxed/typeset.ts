// Typesets a text in any format, or transcriptions that have no images, as a PDF.
import { readFileSync, statSync } from 'node:fs';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isPlainText } from '../file-kind.ts';
import { headOf, textFormatOf } from '../formats.ts';
import { sourceLimits } from '../limits.ts';
import type { Operation } from '../messages.ts';
import { isConverted, wordFormatOf } from '../office/word-format.ts';
import { readTranscription } from '../transcriptions/sandboxed/parse.ts';
import { readFormatted } from './formatted/read.ts';
import { plainTextPages } from './plain-text.ts';
import { checkPages, problemOf } from './problems.ts';
import { type TextFile, writeTextPdf } from './text-pdf.ts';
import { transcribedTextPage } from './transcribed-text.ts';

export async function typeset(
  file: Buffer,
  request: Extract<Operation, { kind: 'typeset' }>,
  progress: () => void,
): Promise<void> {
  const files: TextFile[] = request.images ? [] : [await readText(file, request.name)];
  let pages = 0;
  for (const { path, name } of request.images ?? []) {
    progress();
    const text = await readText(Buffer.from(path), name).catch((error: unknown) => {
      const { code, message } = problemOf(error, 'text');
      throw new MinutebookError(code, `${name.slice(0, 100)}: ${message} The folder was not joined.`);
    });
    files.push(text);
    pages += text.pages.length;
    checkPages(pages, 'text');
  }
  writeTextPdf(files, request);
}

export async function readText(file: Buffer, name: string): Promise<TextFile> {
  const head = await headOf(file);
  const format = wordFormatOf(name, head) ?? textFormatOf(name, head);
  if (isConverted(format)) return (await import('./office/cover.ts')).coverOf(file, format);
  if (format && format !== 'txt') return readFormatted(file, format);
  if (format === 'txt' || isPlainText(name)) {
    if (statSync(file).size > sourceLimits.textBytes)
      throw new MinutebookError('limit', `The text is larger than ${sourceLimits.textBytes / 2 ** 20} MiB. Split it.`);
    const bytes = readFileSync(file);
    return { bytes, extension: 'txt', pages: plainTextPages(bytes) };
  }
  const transcription = readTranscription(file);
  if (transcription === null || transcription.format === 'mets') throw new Error('it is not ALTO, PAGE XML or hOCR');
  const extension = transcription.format === 'hocr' ? 'hocr' : 'xml';
  return { bytes: readFileSync(file), extension, pages: transcription.pages.map(transcribedTextPage) };
}
