// Turns a source into a PDF on this machine: unpacks it from its ZIP file, wraps a scan and typesets a text.
import { hash } from 'node:crypto';
import { resolve } from 'node:path';
import * as z from 'zod';
import { MinutebookError } from '../errors.ts';
import { identify } from '../stages/intake.ts';
import type { Original } from '../stages/stage.ts';
import { errnoOf } from '../store/faults.ts';
import type { Store } from '../store/store.ts';
import { openTranscription } from '../transcriptions/open.ts';
import type { NewPage } from '../transcriptions/repository.ts';
import { noteConversion, storedPdf } from './conversions.ts';
import { acquireConverter, type Converter } from './converter.ts';
import { localFile } from './local-file.ts';
import type { Image } from './messages.ts';
import { pageError, type Source } from './source.ts';

export interface OpenSource {
  readonly original: Original;
  readonly transcription?: readonly NewPage[];
  /** Removes its temporary files. Call it exactly once. */
  release(): Promise<void>;
}

type Scan = Original & { readonly images?: readonly Image[] };

export interface Target {
  readonly maxBytes: number;
  readonly store?: Store;
  /** Is told of the document that an older decoder made from the same scan. */
  onSuperseded?(name: string, id: string): void;
}

/** Rejects with a MinutebookError if the source cannot be read. */
export async function openSource(source: Source, target: Target): Promise<OpenSource> {
  const { path, name, relative, kind, file, problem } = source;
  if (problem) throw new MinutebookError(problem.code, problem.message);
  const located = relative !== name && { relative: relative.normalize('NFC') };
  if (file === undefined && !source.transcriptions && kind !== 'scan' && kind !== 'text')
    return { original: { ...(await identify(path, name, target.maxBytes)), ...located }, release: async () => {} };
  const converter = await acquireConverter();
  try {
    const given: Scan = source.pages
      ? await identifyPages(source, converter, target)
      : await identify(await localFile(source, converter, target), name, target.maxBytes);
    const original = kind === 'scan' || kind === 'text' ? await pdfOf(given, kind, converter, target) : given;
    const transcription = await openTranscription(source, given.images, converter);
    return { original: { ...original, ...located }, transcription, release: converter.release };
  } catch (error) {
    await converter.release();
    if (error instanceof MinutebookError || errnoOf(error) === null) throw error;
    throw new MinutebookError('bad_args', `The file cannot be read (${errnoOf(error)}).`, { cause: error });
  }
}

/** The hash of several images is that of their hashes, so their names do not count. One image is a plain scan. */
async function identifyPages({ name, pages = [], size }: Source, converter: Converter, target: Target): Promise<Scan> {
  const { maxBytes } = target;
  if (size > maxBytes) {
    const problem = `The images of the folder are larger than fileBytes = ${maxBytes.toLocaleString('en')} together.`;
    throw new MinutebookError('limit', problem);
  }
  const images = await Array.fromAsync(pages, async (page) => {
    try {
      if (page.problem) throw new MinutebookError(page.problem.code, page.problem.message);
      return await identify(resolve(await localFile(page, converter, target)), page.name, maxBytes);
    } catch (error) {
      throw error instanceof MinutebookError ? pageError(error, page.name) : error;
    }
  });
  const { path = '', sha256 = '' } = images[0] ?? {};
  if (images.length === 1) return { path, name, sha256, size };
  return { path, name, sha256: hash('sha256', images.map((image) => image.sha256).join('\n')), size, images };
}

async function pdfOf(scan: Scan, kind: 'scan' | 'text', converter: Converter, target: Target): Promise<Original> {
  const { store, maxBytes } = target;
  const known = store && (await storedPdf(scan, store));
  if (known) return known;
  const output = converter.temporaryFile();
  const operation = kind === 'text' ? ({ kind: 'typeset', name: scan.name } as const) : ({ kind: 'wrap' } as const);
  await converter.run(
    scan.path,
    { ...operation, output, maxBytes, ...(scan.images && { images: scan.images }) },
    z.undefined(),
  );
  const pdf = await identify(output, scan.name, maxBytes);
  const superseded = store && (await noteConversion(scan.sha256, pdf.sha256, store));
  if (superseded) target.onSuperseded?.(scan.name, superseded);
  return pdf;
}
