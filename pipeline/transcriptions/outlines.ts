// Parses the transcriptions and METS files of a listing, and keeps what is needed to match them with images.
import * as z from 'zod';
import { MinutebookError } from '../errors.ts';
import { acquireConverter, type Converter } from '../sources/converter.ts';
import { sourceLimits } from '../sources/limits.ts';
import { localFile } from '../sources/local-file.ts';
import type { Source } from '../sources/source.ts';
import { errnoOf } from '../store/faults.ts';
import { transcriptionExtension } from './detect.ts';
import { type Mets, mets, type Transcription, transcription } from './model.ts';

export interface Outline {
  readonly file: Source;
  readonly format: Transcription['format'];
  readonly pages: readonly { readonly image: string | undefined; readonly hasText: boolean }[];
}

export interface Outlines {
  readonly transcriptions: Outline[];
  readonly orders: (Mets & { readonly file: Source })[];
  readonly unreadable: Map<Source, Source['problem']>;
}

const parsed = z.union([transcription, mets]).nullable();

/** `path` lasts until the converter is released. `content` is null for other XML or HTML. Rejects with a MinutebookError. */
export async function parseFile(
  file: Source,
  converter: Converter,
): Promise<{ path: string; content: Transcription | Mets | null }> {
  const maxBytes = sourceLimits.transcriptionBytes;
  if (file.size > maxBytes)
    throw new MinutebookError(
      'limit',
      `The transcription is larger than ${maxBytes / 2 ** 20} MB. Export one file per page.`,
    );
  try {
    const path = await localFile(file, converter, { maxBytes });
    const content = await converter.run(path, { kind: 'transcription' }, parsed);
    if (content === null && transcriptionExtension.test(file.name))
      throw new MinutebookError('not_pdf', 'The file is not ALTO, PAGE XML, hOCR or METS.');
    return { path, content };
  } catch (error) {
    if (errnoOf(error) === null || error instanceof MinutebookError) throw error;
    throw new MinutebookError('bad_args', `The file cannot be read (${errnoOf(error)}).`, { cause: error });
  }
}

export async function outlinesOf(files: readonly Source[]): Promise<Outlines> {
  const outlines: Outlines = { transcriptions: [], orders: [], unreadable: new Map() };
  for (const file of files) {
    const converter = await acquireConverter();
    try {
      const { content } = await parseFile(file, converter);
      if (content === null) continue;
      if (content.format === 'mets') outlines.orders.push({ ...content, file });
      else {
        const pages = content.pages.map(({ image, regions }) => ({ image, hasText: regions.length > 0 }));
        outlines.transcriptions.push({ file, format: content.format, pages });
      }
    } catch (error) {
      if (!(error instanceof MinutebookError)) throw error;
      const advice = error.code === 'not_pdf' ? ' Export it again; until then its pages get OCR.' : '';
      outlines.unreadable.set(file, { code: error.code, message: error.message + advice });
    } finally {
      await converter.release();
    }
  }
  return outlines;
}
