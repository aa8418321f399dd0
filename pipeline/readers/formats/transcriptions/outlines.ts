// Parses the transcriptions and METS files of a listing, and keeps what is needed to match them with images.
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import { acquireConverter, type Converter } from '../converter.ts';
import { sourceLimits } from '../limits.ts';
import { localFile } from '../local-file.ts';
import type { Source } from '../source.ts';
import { transcriptionExtension } from './detect.ts';
import { type Mets, mets, type PackedTranscription, packedTranscription } from './model.ts';

export type Outline = PackedTranscription & { readonly file: Source };

export interface Outlines {
  readonly transcriptions: Outline[];
  readonly orders: (Mets & { readonly file: Source })[];
  readonly unreadable: Map<Source, Source['problem']>;
}

const parsed = z.union([packedTranscription, mets]).nullable();

/** `path` lasts until the converter is released. `content` is null for other XML or HTML. Rejects with a MinutebookError. */
export async function parseFile(
  file: Source,
  converter: Converter,
  { withPages = false } = {},
): Promise<{ path: string; content: PackedTranscription | Mets | null }> {
  const maxBytes = sourceLimits.transcriptionBytes;
  if (file.size > maxBytes)
    throw new MinutebookError(
      'limit',
      `The transcription is larger than ${maxBytes / 2 ** 20} MB. Export one file per page.`,
    );
  try {
    const path = await localFile(file, converter, { maxBytes });
    const content = await converter.run(path, { kind: 'transcription', withPages }, parsed);
    if (content === null && transcriptionExtension.test(file.name))
      throw new MinutebookError('not_pdf', 'The file is not ALTO, PAGE XML, hOCR or METS.');
    return { path, content };
  } catch (error) {
    if (errnoOf(error) === null || error instanceof MinutebookError) throw error;
    throw new MinutebookError('bad_args', `The file cannot be read (${errnoOf(error)}).`, { cause: error });
  }
}

/** `spend` throws once the files of a ZIP file have too many pages together. */
function zipBudget(): { spend(file: Source, pages: number): void } {
  const spent = new Map<string, number>();
  const max = sourceLimits.zipTranscribedPages;
  return {
    spend({ file, entry }, pages) {
      if (file === undefined || entry === undefined) return;
      const total = (spent.get(file.toString()) ?? 0) + pages;
      spent.set(file.toString(), total);
      if (total <= max) return;
      const problem = `The transcriptions of the ZIP file have more than ${max.toLocaleString('en')} pages.`;
      throw new MinutebookError('limit', `${problem} If you trust it, unpack it and import the folder.`);
    },
  };
}

export async function outlinesOf(files: readonly Source[]): Promise<Outlines> {
  const outlines: Outlines = { transcriptions: [], orders: [], unreadable: new Map() };
  const budget = zipBudget();
  for (const file of files) {
    const converter = await acquireConverter();
    try {
      budget.spend(file, 0);
      const { content } = await parseFile(file, converter);
      if (content === null) continue;
      budget.spend(file, content.pages.flat().length);
      if (content.format === 'mets') outlines.orders.push({ ...content, file });
      else outlines.transcriptions.push({ ...content, file });
    } catch (error) {
      if (!(error instanceof MinutebookError)) throw error;
      const advice = error.code === 'not_pdf' ? ' Export it again; until then its scanned pages get OCR.' : '';
      outlines.unreadable.set(file, { code: error.code, message: error.message + advice });
    } finally {
      await converter.release();
    }
  }
  return outlines;
}
