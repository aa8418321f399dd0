// Puts the stored transcription of a file on its pages, as the text layer of their scans.
import { layerWords } from '#extractors/judgement/inspection.ts';
import { centreIn, picturesOf } from '#extractors/judgement/pictures.ts';
import { judgementThresholds } from '#extractors/judgement/thresholds.ts';
import { cachedOrNew } from '#pipeline/readers/ocr/cache.ts';
import type { OcrContext } from '#pipeline/readers/ocr/context.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { Box, PageModel, ReadDocument, Word } from '#schemas/pages.ts';
import { redactedText } from '#schemas/redacted-text.ts';
import { type Frame, framesOf, wholePage } from './frame.ts';
import { type MeasuredLine, measureLines } from './measure.ts';
import { missedRedactions } from './missed-redactions.ts';
import type { TranscribedPage } from './model.ts';
import { hasBlackening, overlaps, type StatedPage, statedPage } from './regions.ts';
import { entriesOf, isTranscription, type PageEntry, readTranscribedPage } from './repository.ts';
import { withStatedRegions } from './typeset-page.ts';
import { fontSizeOf, wordsOf } from './words.ts';

/** As many as OCR may give. */
const maxWords = 20_000;
/** A page keeps the font size of the earlier ones unless its own differs by this factor: the layout takes larger text for headings. */
const sizeFactor = 1.4;

/** Forced OCR replaces an imported transcription like any text layer, but not its redactions. */
export async function withTranscription(
  document: ReadDocument,
  original: Original,
  context: OcrContext & { readonly inputs?: readonly DocumentInput[] | undefined },
): Promise<ReadDocument> {
  const id = original.sha256;
  const input = (context.inputs ?? (await readInputs(context.store, id))).findLast(isTranscription);
  if (input === undefined) return document;
  const info = { ...document.info, transcriptionInput: input.number };
  const entries = new Map(entriesOf(input).map((entry) => [entry.page, entry]));
  const missed = await missedRedactions(context.store, id, [...entries.values()]);
  const sizes: number[] = [];
  const steadySize = (size: number): number => {
    const known = sizes.find((other) => Math.max(size / other, other / size) < sizeFactor);
    if (known === undefined) sizes.push(size);
    return known ?? size;
  };
  const pages = await Array.fromAsync(document.pages, async (page): Promise<PageModel> => {
    const entry = entries.get(page.number);
    if (entry === undefined || page.failed !== null || page.transcription) return page;
    const stored = await readTranscribedPage(context.store, id, entry);
    const areas = missed.get(page.number);
    if (areas) stored.blackened = [...(stored.blackened ?? []), ...areas];
    const count = stored.regions.flatMap(({ lines }) => lines).reduce((sum, { words }) => sum + words.length, 0);
    const typeset = count <= maxWords && page.images.length === 0 && withStatedRegions(page, stored);
    if (typeset) return { ...typeset, transcription: sourceOf(entry), ...machineOf(entry, stored) };
    const isRead =
      count > 0 && (entry.machine !== undefined || (context.configuration.ocr !== 'force' && !isBornDigital(page)));
    if (!isRead && !hasBlackening(stored)) return page;
    const text = statedPage(stored);
    const frame =
      misfitOf(entry, info.pageCount, count) ??
      (entry.machine ? wholePage(text, page) : await frameOnInk(text, page, original, context));
    if (typeof frame === 'string')
      return {
        ...page,
        ignoredTranscription: { name: entry.name, cause: frame },
        ...(hasBlackening(stored) && { unchecked: 'misaligned' }),
      };
    const lines = linesOf(text, frame, page, entry);
    const marks = [...(text.blackened ?? []).map(frame), ...lines.flatMap(blackenedAreas)];
    const own = { ...page, words: page.words.map((word) => redacted(word, marks)) };
    return {
      ...(isRead ? transcribed(page, own.words, lines, text, steadySize) : own),
      ...(isRead && { transcription: sourceOf(entry) }),
      ...(isRead && machineOf(entry, stored)),
      ...(marks.length > 0 && { redactionMarks: [...(page.redactionMarks ?? []), ...marks] }),
    };
  });
  return { ...document, info, pages };
}

const sourceOf = ({ name, sha256, format, producer }: PageEntry): NonNullable<PageModel['transcription']> => ({
  name,
  sha256,
  format,
  producer,
});

function machineOf(
  { machine }: PageEntry,
  { model, regions }: TranscribedPage,
): Pick<PageModel, 'machineTranscription' | 'isReimported'> {
  if (machine) return { machineTranscription: machine };
  const placed = regions.every(({ lines }) => lines.every(({ box }) => box));
  return model ? { machineTranscription: { model, placed }, isReimported: true } : {};
}

function isBornDigital(page: PageModel): boolean {
  return page.words.some(({ hidden }) => !hidden) && picturesOf(page).share < judgementThresholds.pagePicture;
}

function misfitOf({ pageCount }: PageEntry, pages: number, words: number): string | undefined {
  if ((pageCount ?? pages) !== pages) return `the transcription has ${pageCount} pages and the document ${pages}`;
  return words > maxWords ? `it has more than ${maxWords.toLocaleString('en')} words` : undefined;
}

/** Where the scale is in doubt, the first that puts the lines on ink. */
async function frameOnInk(
  text: StatedPage,
  page: PageModel,
  original: Original,
  context: OcrContext,
): Promise<Frame | string> {
  const { likeliest, guesses } = framesOf(text, page);
  if (guesses.length === 0 || context.configuration.ocr === 'never') return likeliest;
  for (const frame of [likeliest, ...guesses].filter((one) => typeof one !== 'string')) {
    const lines = measureLines(text.regions, frame, page);
    const layer = layerWords(page, wordsOf(lines, text.regions, page, fontSizeOf(lines)).words);
    const inspection = { layer, pictures: [], known: [] };
    const request = { path: original.path, page: page.number, images: page.images.length, languages: [], inspection };
    const found = await cachedOrNew(request, original, context);
    if (!found.inspection) break;
    if (!found.inspection.misaligned) return frame;
  }
  return likeliest;
}

function linesOf(
  { regions }: TranscribedPage,
  frame: Frame,
  page: PageModel,
  { format, producer }: PageEntry,
): MeasuredLine[] {
  // Transkribus computes the word boxes of its ALTO from the lengths of the words.
  const isEstimated = format === 'alto' && /transkribus/i.test(producer ?? '');
  return measureLines(regions, frame, page).map((line) => (isEstimated ? { ...line, wordBoxes: null } : line));
}

/** The whole line, unless its words have boxes. */
function blackenedAreas({ words, wordBoxes, turned, area }: MeasuredLine): Box[] {
  if (!words.some(({ blackened }) => blackened)) return [];
  if (wordBoxes === null || turned !== 0) return [area];
  return wordBoxes.filter((_, index) => words[index]?.blackened);
}

function redacted(word: Word, marks: readonly Box[]): Word {
  const isCovered = marks.some((mark) => overlaps(mark, word.lineBox ?? word.box));
  return isCovered ? { ...word, text: redactedText, hidden: 'redacted' } : word;
}

/** `own` are the words of the PDF's page, without those that the transcription redacts. */
function transcribed(
  page: PageModel,
  own: readonly Word[],
  lines: readonly MeasuredLine[],
  text: StatedPage,
  steadySize: (size: number) => number,
): PageModel {
  const { words, ...layer } = wordsOf(lines, text.regions, page, steadySize(fontSizeOf(lines)));
  const stamps = own.filter(({ hidden, box }) => !hidden && !lines.some(({ area }) => centreIn(box, area)));
  const marks = [
    ...(page.redactionMarks ?? []),
    ...page.words.flatMap(({ hidden, box }) => (hidden === 'redacted' ? [box] : [])),
  ];
  return {
    ...page,
    textSource: 'text-layer',
    textTrust: 1,
    ...(page.words.some(({ hidden }) => hidden) && { hadLayer: true }),
    ...layer,
    words: [...words.map((word) => redacted(word, marks)), ...stamps],
  };
}
