// Brings the PDF of a text up to date with the file that is attached to it. The stored PDF, whose hash is the document's
// id, never changes: it has no markings, and it may have words that a reader does not see or that are not minutes.

import { readFileSync, writeFileSync } from 'node:fs';
import { wordsIn } from '#extractors/text/word-changes.ts';
import { textFormatOf } from '#pipeline/readers/formats/formats.ts';
import type { Operation } from '#pipeline/readers/formats/messages.ts';
import { hasBlackening } from '#pipeline/readers/formats/transcriptions/regions.ts';
import { parseTranscription } from '#pipeline/readers/formats/transcriptions/sandboxed/parse.ts';
import { isAddress, type Link } from '#pipeline/readers/pdf/page/links.ts';
import { decodeText } from '#pipeline/system/config/encoding.ts';
import { type Companions, omissionReason, type Typeset } from '#schemas/pages.ts';
import type { FormattedText, Omitted, RevisionOptions } from '../formatted/model.ts';
import { formattedPages, type MarkedPage } from '../formatted/pages.ts';
import { parseFormatted } from '../formatted/read.ts';
import { withOriginal } from '../office/conversion-notes.ts';
import { coveredFile } from '../office/cover.ts';
import { unpackSheets } from '../packed-sheets.ts';
import { a4, type TextFile, type TextPage, textPdf } from '../text-pdf.ts';
import { closes, relevantMarkings, withMarkingsDrawn } from './markings.ts';
import { movesBetween } from './moves.ts';
import { character, endOf, patch } from './patch.ts';
import { attachedFiles, storedPages, streamsOf } from './stored-pdf.ts';

export interface Revision {
  readonly pdf: Buffer;
  readonly typeset: Typeset;
  /** The stored pages may show the public more than these. */
  readonly withholdsMore: boolean;
  /** By page. The PDF has no link annotations, because they would change the document's id. */
  readonly links?: readonly Link[][];
}

type Notes = Pick<FormattedText, 'omitted' | 'doubt' | 'language' | 'isRearranged' | 'labels' | 'sections'>;

/** A page that its saved style sheets make unreadable is judged without them, and so withheld if they matter. */
export async function revise(pdf: Buffer, progress: () => void, companions: Companions = {}): Promise<Revision> {
  const { styleSheets, conversion } = companions;
  const covered = coveredFile(pdf);
  if (covered) return reviseConversion(covered, progress, conversion);
  if (styleSheets === undefined) return reviseWith(pdf, progress, {});
  return reviseWith(pdf, progress, { styleSheets: unpackSheets(styleSheets) }).catch(() => revise(pdf, progress));
}

/** The conversion takes the place of the stored PDF, which is only a cover. */
async function reviseConversion(
  original: NonNullable<ReturnType<typeof coveredFile>>,
  progress: () => void,
  conversion: string | undefined,
): Promise<Revision> {
  if (conversion === undefined)
    throw new Error(`the PDF only holds a .${original.format} file. Save that attachment and import it`);
  const pdf = Buffer.from(conversion, 'base64');
  const revision = await reviseWith(pdf, progress, { hasLostAnchors: original.format !== 'odt' });
  const typeset = await withOriginal(revision.typeset, original, attachedFiles(streamsOf(pdf))[0]?.bytes);
  return { ...revision, typeset, withholdsMore: revision.withholdsMore || typeset.doubt !== undefined };
}

/** Without `options`, it only draws the markings and corrects the typesetting of releases before 0.8.0. */
async function reviseWith(pdf: Buffer, progress: () => void, options?: RevisionOptions): Promise<Revision> {
  const streams = streamsOf(pdf);
  const files: (TextFile & { pages: MarkedPage[] })[] = [];
  const notes: Notes[] = [];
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
    const { extension, text } = await parseFormatted(bytes, format, options);
    progress();
    const sections = text.sections?.map(({ start, markings }) => ({ start, markings: relevantMarkings(markings) }));
    files.push({ bytes, extension, pages: formattedPages(text, sections, options !== undefined) });
    const { blocks: _, ...own } = text;
    // The lines around a web page are the site's, not its own.
    notes.push(format === 'docx' ? own : { ...own, sections: [] });
  }
  if (files.length === 0) return { pdf, typeset: {}, withholdsMore: false };
  const [stored, fresh] = [storedPages(streams), files.flatMap(({ pages }) => pages)];
  const vocabulary = vocabularyOf(fresh);
  const typeset = summed(notes, vocabulary);
  progress();
  const isSame = stored.length === fresh.length && stored.every((page, i) => keyOf(page) === keyOf(fresh[i]));
  const mustReflow = !isSame && (notes.some((note) => note.isRearranged) || fresh.some((page) => page.isWidened));
  const patched = isSame ? { pages: fresh, hasRemovals: false, extended: [] } : patch(stored, fresh);
  const { hasRemovals, extended } = patched;
  const pages = mustReflow ? null : patched.pages;
  progress();
  const markings = fresh.flatMap((page) => page.markings ?? []);
  const withholdsMore =
    hasRemovals || typeset.doubt !== undefined || markings.some((each) => each.closes) || extended.some(closes);
  if (!mustReflow && !hasRemovals && extended.length + markings.length === 0)
    return { pdf, typeset, withholdsMore, links: (pages ?? []).map(linksOn) };
  const { moves, joined } = pages ? { moves: undefined, joined: [] } : movesBetween(stored, fresh);
  const removed = vocabularyOf(stored)
    .difference(vocabulary)
    .difference(new Set(joined.flatMap(keysIn)));
  return {
    pdf: textPdf((pages ?? fresh).map(withMarkingsDrawn), files),
    typeset: {
      ...typeset,
      revised: pages ? 'in-place' : 'reflowed',
      removedWords: hasRemovals ? [...removed] : [],
      moves,
    },
    withholdsMore,
    links: (pages ?? fresh).map(linksOn),
  };
}

/** Joins the pieces of a link that follow each other on a line. */
function linksOn({ links = [] }: MarkedPage): Link[] {
  const joined: Link[] = [];
  for (const piece of links.filter(({ url }) => isAddress(url) && !url.startsWith('#'))) {
    const { url, x, baseline } = piece;
    const [last, top] = [joined.at(-1), baseline - 0.8 * a4.size];
    const gap = last?.url === url && last.box[1] === top ? x - last.box[0] - last.box[2] : Infinity;
    const left = Math.abs(gap) <= character ? (joined.pop()?.box[0] ?? x) : x;
    joined.push({ url, box: [left, top, endOf(piece) - left, a4.size] });
  }
  return joined;
}

/** Writes the revised PDF to `output`. Without that, it only returns whether the stored pages show hidden text. */
export async function reviseFile(
  file: Buffer,
  { output, companions }: Extract<Operation, { kind: 'revise' }>,
  progress: () => void,
): Promise<boolean> {
  if (output === undefined) return (await reviseWith(readFileSync(file), progress)).withholdsMore;
  const { pdf, withholdsMore } = await revise(readFileSync(file), progress, companions);
  writeFileSync(output, pdf);
  return withholdsMore;
}

function isRedacted(bytes: Buffer): boolean {
  const parsed = /blackening/i.test(decodeText(bytes)) ? parseTranscription(bytes) : null;
  return parsed !== null && parsed.format !== 'mets' && parsed.pages.some(hasBlackening);
}

function summed(notes: readonly Notes[], vocabulary: ReadonlySet<string>): Typeset {
  const omitted: Omitted = {};
  for (const reason of omissionReason.options) {
    const count = notes.reduce((sum, note) => sum + (note.omitted?.[reason] ?? 0), 0);
    if (count > 0) omitted[reason] = count;
  }
  const margins = notes.flatMap(({ sections = [] }) => sections.flatMap(({ markings }) => markings));
  const drawn = relevantMarkings(margins).flatMap(({ text }) => keysIn(text));
  const unread = new Set(margins.flatMap(({ text }) => keysIn(text))).difference(vocabulary).difference(new Set(drawn));
  return {
    omitted,
    doubt: notes.find(({ doubt }) => doubt)?.doubt,
    language: notes[0]?.language?.slice(0, 35),
    unreadWords: unread.size,
    repeatedWords: notes.flatMap(({ labels = [] }) => labels.flatMap(keysIn)),
  };
}

const keyOf = (page: TextPage | undefined): string | undefined =>
  page?.lines.map(({ text, x, baseline, font = 0 }) => `${x} ${baseline} ${font} ${text}`).join('\n');

const keysIn = (text: string): string[] => wordsIn(text).map(({ key }) => key);

const vocabularyOf = (pages: readonly TextPage[]): Set<string> =>
  new Set(pages.flatMap(({ lines }) => lines.flatMap(({ text }) => keysIn(text))));
