// Brings the PDF of a text up to date with the file that is attached to it. The stored PDF, whose hash is the document's
// id, never changes: it has no markings, and an earlier release may have typeset words that a reader does not see.
import { readFileSync, writeFileSync } from 'node:fs';
import { wordsIn } from '../../../../extractors/text/word-changes.ts';
import { omissionReason, type Typeset } from '../../../../schemas/pages.ts';
import { hasBlackening } from '../../../transcriptions/regions.ts';
import { decodeMarkup } from '../../../transcriptions/sandboxed/markup.ts';
import { parseTranscription } from '../../../transcriptions/sandboxed/parse.ts';
import { textFormatOf } from '../../formats.ts';
import type { FormattedText, Omitted } from '../formatted/model.ts';
import { formattedPages, type MarkedPage } from '../formatted/pages.ts';
import { parseFormatted } from '../formatted/read.ts';
import { type TextFile, type TextPage, textPdf } from '../text-pdf.ts';
import { closes, relevantMarkings, withMarkingsDrawn } from './markings.ts';
import { patch } from './patch.ts';
import { attachedFiles, storedPages, streamsOf } from './stored-pdf.ts';

export interface Revision {
  readonly pdf: Buffer;
  readonly typeset: Typeset;
  /** The stored pages may show the public more than these. */
  readonly withholdsMore: boolean;
}

export async function revise(pdf: Buffer, progress: () => void): Promise<Revision> {
  const streams = streamsOf(pdf);
  const files: (TextFile & { pages: MarkedPage[] })[] = [];
  const notes: Pick<FormattedText, 'omitted' | 'doubt'>[] = [];
  for (const { name, bytes } of attachedFiles(streams)) {
    const format = textFormatOf(name, bytes);
    // Applying the stored transcription settles this doubt. Release 0.6.0 stored none for a text.
    if (format === null && name.endsWith('.xml') && isRedacted(bytes))
      return {
        pdf,
        typeset: { doubt: 'its redactions apply only once its file is imported again' },
        withholdsMore: true,
      };
    if (format === null) continue;
    const { extension, text } = await parseFormatted(bytes, format);
    progress();
    const sections = text.sections?.map(({ start, markings }) => ({ start, markings: relevantMarkings(markings) }));
    files.push({ bytes, extension, pages: formattedPages(text, sections) });
    notes.push({ omitted: text.omitted ?? {}, doubt: text.doubt });
  }
  if (files.length === 0) return { pdf, typeset: {}, withholdsMore: false };
  const typeset = summed(notes);
  const [stored, fresh] = [storedPages(streams), files.flatMap(({ pages }) => pages)];
  progress();
  const isSame = stored.length === fresh.length && stored.every((page, i) => keyOf(page) === keyOf(fresh[i]));
  const { pages, hasRemovals, extended } = isSame
    ? { pages: fresh, hasRemovals: false, extended: [] }
    : patch(stored, fresh);
  progress();
  const markings = fresh.flatMap((page) => page.markings ?? []);
  const withholdsMore =
    hasRemovals || typeset.doubt !== undefined || markings.some((each) => each.closes) || extended.some(closes);
  if (!hasRemovals && extended.length + markings.length === 0) return { pdf, typeset, withholdsMore };
  const removedWords = hasRemovals ? [...vocabularyOf(stored).difference(vocabularyOf(fresh))] : [];
  return {
    pdf: textPdf((pages ?? fresh).map(withMarkingsDrawn), files),
    typeset: { ...typeset, revised: pages ? 'in-place' : 'reflowed', removedWords },
    withholdsMore,
  };
}

/** Writes the revised PDF to `output`, if that is given. Returns `withholdsMore`. */
export async function reviseFile(file: Buffer, output: string | undefined, progress: () => void): Promise<boolean> {
  const { pdf, withholdsMore } = await revise(readFileSync(file), progress);
  if (output !== undefined) writeFileSync(output, pdf);
  return withholdsMore;
}

function isRedacted(bytes: Buffer): boolean {
  const parsed = /blackening/i.test(decodeMarkup(bytes)) ? parseTranscription(bytes) : null;
  return parsed !== null && parsed.format !== 'mets' && parsed.pages.some(hasBlackening);
}

function summed(notes: readonly Pick<FormattedText, 'omitted' | 'doubt'>[]): Typeset {
  const omitted: Omitted = {};
  for (const reason of omissionReason.options) {
    const count = notes.reduce((sum, note) => sum + (note.omitted?.[reason] ?? 0), 0);
    if (count > 0) omitted[reason] = count;
  }
  return { omitted, doubt: notes.find(({ doubt }) => doubt)?.doubt };
}

const keyOf = (page: TextPage | undefined): string | undefined =>
  page?.lines.map(({ text, x, baseline }) => `${x} ${baseline} ${text}`).join('\n');

const vocabularyOf = (pages: readonly TextPage[]): Set<string> =>
  new Set(pages.flatMap(({ lines }) => lines.flatMap(({ text }) => wordsIn(text).map(({ key }) => key))));
