// Reads a transcription or a METS file, whose format is detected from its content. Runs only in the sandbox.

import { readFileSync, statSync } from 'node:fs';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { checkPages } from '#pipeline/readers/formats/sandboxed/problems.ts';
import { decodeText } from '#pipeline/system/config/encoding.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { markupFormat } from '../detect.ts';
import { type Mets, type PackedTranscription, type Transcription, transcribedPage } from '../model.ts';
import { readAlto } from './alto.ts';
import { readHocr } from './hocr.ts';
import { childrenOf, parseMarkup } from './markup.ts';
import { readMets } from './mets.ts';
import { readPageXml } from './page-xml.ts';

const readers = { alto: readAlto, PcGts: readPageXml, mets: readMets } as const;

/** Null for any other XML or HTML. Throws an error that gives the cause if the file is damaged. */
export function parseTranscription(bytes: Buffer): Transcription | Mets | null {
  const text = decodeText(bytes);
  const format = markupFormat(text);
  if (format === null) throw new Error('it is empty, or not XML');
  if (format === 'other') return null;
  let pages = 0;
  const document = parseMarkup(text, format === 'hocr' ? 'html' : 'xml', ({ name, attributes }) => {
    if (name === 'Page' || attributes.class?.includes('ocr_page ') || attributes.class?.endsWith('ocr_page'))
      pages += 1;
    checkPages(pages, 'transcription');
  });
  if (format === 'hocr') return pages > 0 ? readHocr(document) : null;
  const [root] = childrenOf(document);
  return root ? readers[format](root) : null;
}

export function readTranscription(file: Buffer): Transcription | Mets | null {
  if (statSync(file).size <= sourceLimits.transcriptionBytes) return parseTranscription(readFileSync(file));
  const limit = `${sourceLimits.transcriptionBytes / 2 ** 20} MB`;
  throw new MinutebookError('limit', `The transcription is larger than ${limit}. Export one file per page.`);
}

/** Objects take many times the memory of their JSON, so the parent gets the pages as text, and only if it asks. */
export function packTranscription(file: Buffer, withPages: boolean): PackedTranscription | Mets | null {
  const content = readTranscription(file);
  if (content === null || content.format === 'mets') return content;
  const pages = content.pages.map((page) => ({
    image: page.image?.slice(-sourceLimits.addressLength),
    hasText: page.regions.length > 0,
    json: withPages ? JSON.stringify(transcribedPage.parse(page)) : undefined,
  }));
  return { ...content, pages };
}
