// Reads a transcription or a METS file, whose format is detected from its content. Runs only in the sandbox.
import { readFileSync, statSync } from 'node:fs';
import { MinutebookError } from '../../errors.ts';
import { sourceLimits } from '../../sources/limits.ts';
import type { Mets, Transcription } from '../model.ts';
import { readAlto } from './alto.ts';
import { readHocr } from './hocr.ts';
import { childrenOf, decodeMarkup, parseMarkup } from './markup.ts';
import { readMets } from './mets.ts';
import { readPageXml } from './page-xml.ts';

const readers = { alto: readAlto, PcGts: readPageXml, mets: readMets } as const;

/** A comment may mention tags. */
function firstTag(text: string): string {
  let commentEnd = 0;
  for (const { 1: name, index } of text.matchAll(/<(?:!--|([a-z][\w:]{0,40}))/gi)) {
    if (index < commentEnd) continue;
    if (name) return name;
    commentEnd = text.indexOf('-->', index);
    if (commentEnd < 0) break;
  }
  return '';
}

/** Null for any other XML or HTML. Throws an error that gives the cause if the file is damaged. */
export function parseTranscription(bytes: Buffer): Transcription | Mets | null {
  const text = decodeMarkup(bytes);
  if (/^(?:html|head|body|div)$/i.test(firstTag(text))) {
    if (!text.includes('ocr_page')) return null;
    const hocr = readHocr(parseMarkup(text, 'html'));
    return hocr.pages.length > 0 ? hocr : null;
  }
  const [root] = childrenOf(parseMarkup(text, 'xml'));
  if (root === undefined) throw new Error('it is empty');
  return Object.entries(readers).find(([name]) => name === root.name)?.[1](root) ?? null;
}

export function readTranscription(file: Buffer): Transcription | Mets | null {
  if (statSync(file).size <= sourceLimits.transcriptionBytes) return parseTranscription(readFileSync(file));
  const limit = `${sourceLimits.transcriptionBytes / 2 ** 20} MB`;
  throw new MinutebookError('limit', `The transcription is larger than ${limit}. Export one file per page.`);
}
