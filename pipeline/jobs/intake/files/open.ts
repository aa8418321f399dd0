// Turns a source into a PDF on this machine: unpacks it from its ZIP file, wraps a scan and typesets a text.

import { acquireConverter, type Converter } from '#pipeline/readers/formats/converter.ts';
import { headOf, isTypesetPdf } from '#pipeline/readers/formats/formats.ts';
import { localFile } from '#pipeline/readers/formats/local-file.ts';
import { conversionOf } from '#pipeline/readers/formats/office/conversion.ts';
import { NeedsLibreOffice } from '#pipeline/readers/formats/office/installed.ts';
import { LeftOut, type Source } from '#pipeline/readers/formats/source.ts';
import { styleSheetsOf } from '#pipeline/readers/formats/style-sheets.ts';
import { openTranscription } from '#pipeline/readers/formats/transcriptions/open.ts';
import type { NewPage } from '#pipeline/readers/formats/transcriptions/repository.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { identify, storedOriginal } from '#pipeline/store/originals/original.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import type { ErrorCode } from '#schemas/failure.ts';
import type { Companions } from '#schemas/pages.ts';
import { openScan, type Scan, type Target } from './open-scan.ts';

export interface OpenSource {
  readonly original: Original;
  readonly transcription?: readonly NewPage[];
  readonly companions?: Companions;
  /** The ids of the stored documents that this one replaces. */
  readonly replaces?: readonly string[] | undefined;
  /** The hash of the bytes that came, if `original` is a stored file with their words. */
  readonly deliveredId?: string;
  /** Removes its temporary files. Call it exactly once. */
  release(): Promise<void>;
}

/** Rejects with a MinutebookError if the source cannot be read, which is `LeftOut` for an optional one. */
export async function openSource(source: Source, target: Target): Promise<OpenSource> {
  try {
    return await open(source, target);
  } catch (error) {
    const isOfFile = error instanceof MinutebookError && fileErrors.includes(error.code);
    throw source.isOptional && isOfFile ? new LeftOut(source, error, error instanceof NeedsLibreOffice) : error;
  }
}

const fileErrors: readonly ErrorCode[] = ['not_pdf', 'encrypted', 'limit', 'conflict', 'bad_args'];

async function open(source: Source, target: Target): Promise<OpenSource> {
  const { path, name, relative, kind, file, problem } = source;
  if (problem) throw new MinutebookError(problem.code, problem.message, problem);
  const located = relative !== name && { relative: relative.normalize('NFC') };
  if (source.storedId && target.store) {
    const original = { ...storedOriginal(target.store, source.storedId), name, size: source.size, ...located };
    return { original, release: async () => {} };
  }
  if (file === undefined && !source.transcriptions && kind !== 'scan' && kind !== 'text' && !(await mayBeCover(path)))
    return { original: { ...(await identify(path, name, target.maxBytes)), ...located }, release: async () => {} };
  const converter = await acquireConverter();
  try {
    const {
      source: opened,
      images,
      replaces,
      conversion,
      ...original
    } = await (kind === 'scan' || kind === 'text' ? openScan : openPdf)(source, converter, target);
    const transcription = await openTranscription(opened, images, converter);
    const styleSheets = kind === 'text' && !target.isProbe ? await styleSheetsOf(opened, converter) : undefined;
    const companions = { styleSheets, conversion };
    return { original: { ...original, ...located }, transcription, companions, replaces, release: converter.release };
  } catch (error) {
    await converter.release();
    if (error instanceof MinutebookError || errnoOf(error) === null) throw error;
    throw new MinutebookError('bad_args', `The file cannot be read (${errnoOf(error)}).`, { cause: error });
  }
}

/** The cover of a Word file, such as one from a deposit package, is converted like the file that it holds. */
async function openPdf(source: Source, converter: Converter, target: Target): Promise<Scan> {
  const pdf = await identify(await localFile(source, converter, target), source.name, target.maxBytes);
  const conversion = (await mayBeCover(pdf.path)) ? await conversionOf(pdf, converter, target) : undefined;
  return { ...pdf, source, conversion };
}

const mayBeCover = (file: string): Promise<boolean> => headOf(Buffer.from(file)).then(isTypesetPdf, () => false);
