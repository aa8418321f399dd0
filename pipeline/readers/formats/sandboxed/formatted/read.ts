// Reads a TEI, Markdown, HTML or DOCX file into pages. Each parser is loaded on first use.
import { readFileSync, statSync } from 'node:fs';
import { otherFormat, type TextFormat } from '#pipeline/readers/formats/formats.ts';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { decodePlainText } from '../plain-text.ts';
import { checkText } from '../problems.ts';
import type { TextFile } from '../text-pdf.ts';
import { type FormattedText, paragraphsIn, plainText, type RevisionOptions } from './model.ts';
import { formattedPages } from './pages.ts';

const formats = {
  tei: { extension: 'xml', maxBytes: sourceLimits.transcriptionBytes },
  markdown: { extension: 'md', maxBytes: sourceLimits.textBytes },
  html: { extension: 'html', maxBytes: sourceLimits.textBytes },
  docx: { extension: 'docx', maxBytes: sourceLimits.docxBytes },
} as const;

export async function readFormatted(file: Buffer, format: TextFormat): Promise<TextFile> {
  const { maxBytes } = formats[format];
  if (statSync(file).size > maxBytes)
    throw new MinutebookError('limit', `The text is larger than ${maxBytes / 2 ** 20} MiB. Split it.`);
  const bytes = readFileSync(file);
  const { extension, text } = await parseFormatted(bytes, format);
  return { bytes, extension, pages: formattedPages(text) };
}

export async function parseFormatted(
  bytes: Buffer,
  format: TextFormat,
  revision?: RevisionOptions,
): Promise<Pick<TextFile, 'extension'> & { text: FormattedText }> {
  const text = await parse(bytes, format, revision);
  checkText([...paragraphsIn(text.blocks), ...(text.footer ?? [])].map(plainText).join('\n'));
  return { extension: formats[format].extension, text };
}

async function parse(bytes: Buffer, format: TextFormat, revision?: RevisionOptions): Promise<FormattedText> {
  if (format === 'tei') return (await import('./tei.ts')).readTei(decodePlainText(bytes));
  if (format === 'html') return (await import('./html/read.ts')).readHtml(decodePlainText(bytes), revision);
  if (format === 'markdown') return (await import('./markdown.ts')).readMarkdown(decodePlainText(bytes));
  const start = bytes.toString('latin1', 0, 100);
  if (!start.startsWith('PK'))
    throw new Error(`it is ${otherFormat(start)?.name ?? 'not a Word document'}. Save it as DOCX or PDF`);
  return (await import('./word/docx.ts')).readDocx(bytes, revision);
}
