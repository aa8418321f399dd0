// Converts a `.doc`, `.rtf` or `.odt` file. Its original is a *cover*: a PDF with one fixed page and the file attached, so
// that the id depends on the file's bytes alone. Its *conversion* is the typeset PDF of the DOCX that LibreOffice makes.
import { readFile } from 'node:fs/promises';
import * as z from 'zod';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Converter } from '../converter.ts';
import { sourceLimits } from '../limits.ts';
import { companionsIn } from '../transcriptions/repository.ts';
import { convertToDocx } from './libreoffice.ts';

export interface ConversionOptions {
  readonly store?: Store;
  /** False on a server whose operator has not allowed LibreOffice. */
  readonly mayConvert?: boolean | undefined;
}

export const hasConversion = async (store: Store, id: string): Promise<boolean> =>
  companionsIn(await readInputs(store, id)).conversion !== undefined;

/** The stored PDF that can be read without the store: the conversion if there is one, or else the original. */
export async function readablePdf(store: Store, id: string): Promise<Uint8Array | null> {
  const { conversion } = companionsIn(await readInputs(store, id));
  return conversion === undefined ? store.get(keys.original(id)) : Buffer.from(conversion, 'base64');
}

const importFilter = z.enum(['doc', 'word95', 'rtf', 'odt']).nullable();

/** In base64. Undefined if the PDF is no cover, or the store has its conversion. A note must hold a meeting. */
export async function conversionOf(
  cover: Original,
  converter: Converter,
  { store, mayConvert }: ConversionOptions,
  isNote = false,
): Promise<string | undefined> {
  if (store && (await hasConversion(store, cover.sha256))) return undefined;
  const [input, docx, output] = [converter.temporaryFile(), converter.temporaryFile(), converter.temporaryFile()];
  const filter = await converter.run(cover.path, { kind: 'uncover', output: input }, importFilter);
  if (filter === null) return undefined;
  if (mayConvert === false) {
    const advice = 'Save it as DOCX or PDF, or ask the operator to start the server with --convert-uploads.';
    throw new MinutebookError('not_pdf', `This server does not convert .doc, .rtf and .odt files. ${advice}`, {
      advice,
      reason: 'word',
    });
  }
  await convertToDocx({ input, filter, output: docx });
  const operation = { kind: 'typeset-converted', output, maxBytes: sourceLimits.conversionBytes, isNote } as const;
  await converter.run(docx, operation, z.undefined());
  return readFile(output, 'base64');
}
