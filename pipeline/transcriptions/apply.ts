// Puts the stored transcription of a file on its pages, as the text layer of their scans.
import { centreIn, picturesOf } from '../../extractors/judgement/pictures.ts';
import { judgementThresholds } from '../../extractors/judgement/thresholds.ts';
import type { Box, PageModel, ReadDocument, Word } from '../../schemas/pages.ts';
import { redactedText } from '../../schemas/redacted-text.ts';
import { readInputs } from '../inputs/repository.ts';
import type { Context } from '../stages/stage.ts';
import { frameOf } from './frame.ts';
import { measureLines } from './measure.ts';
import type { TranscribedPage } from './model.ts';
import { entriesOf, isTranscription, type PageEntry, readTranscribedPage } from './repository.ts';
import { fontSizeOf, wordsOf } from './words.ts';

/** As many as OCR may give. */
const maxWords = 20_000;
/** A page keeps the font size of the earlier ones unless its own differs by this factor: the layout takes larger text for headings. */
const sizeFactor = 1.4;

/** Forced OCR replaces a transcription like any text layer. */
export async function withTranscription(document: ReadDocument, id: string, context: Context): Promise<ReadDocument> {
  const input = (context.inputs ?? (await readInputs(context.store, id))).findLast(isTranscription);
  if (input === undefined) return document;
  const info = { ...document.info, transcriptionInput: input.number };
  if (context.configuration.ocr === 'force') return { ...document, info };
  const entries = new Map(entriesOf(input).map((entry) => [entry.page, entry]));
  const sizes: number[] = [];
  const steadySize = (size: number): number => {
    const known = sizes.find((other) => Math.max(size / other, other / size) < sizeFactor);
    if (known === undefined) sizes.push(size);
    return known ?? size;
  };
  const pages = await Array.fromAsync(document.pages, async (page) => {
    const entry = entries.get(page.number);
    if (entry === undefined || page.failed !== null || page.transcription || isBornDigital(page)) return page;
    const { pageCount = info.pageCount } = entry;
    if (pageCount !== info.pageCount)
      return ignoring(page, entry, `the transcription has ${pageCount} pages and the document ${info.pageCount}`);
    return transcribed(page, entry, await readTranscribedPage(context.store, id, entry), steadySize);
  });
  return { ...document, info, pages };
}

function isBornDigital(page: PageModel): boolean {
  return page.words.some(({ hidden }) => !hidden) && picturesOf(page).share < judgementThresholds.pagePicture;
}

function ignoring(page: PageModel, { name }: PageEntry, cause: string): PageModel {
  return { ...page, ignoredTranscription: { name, cause } };
}

function transcribed(
  page: PageModel,
  entry: PageEntry,
  text: TranscribedPage,
  steadySize: (size: number) => number,
): PageModel {
  const count = text.regions.flatMap(({ lines }) => lines).reduce((sum, { words }) => sum + words.length, 0);
  if (count === 0) return page;
  const frame = count > maxWords ? `it has more than ${maxWords.toLocaleString('en')} words` : frameOf(text, page);
  if (typeof frame === 'string') return ignoring(page, entry, frame);
  const { name, sha256, format, producer } = entry;
  // Transkribus computes the word boxes of its ALTO from the lengths of the words.
  const isEstimated = format === 'alto' && /transkribus/i.test(producer ?? '');
  const lines = measureLines(text.regions, frame, page).map((line) =>
    isEstimated ? { ...line, wordBoxes: null } : line,
  );
  const { words, styles } = wordsOf(lines, text.regions, page, steadySize(fontSizeOf(lines)));
  const stamps = page.words.filter(({ hidden, box }) => !hidden && !lines.some(({ area }) => centreIn(box, area)));
  const marks = [
    ...(page.redactionMarks ?? []),
    ...page.words.flatMap(({ hidden, box }) => (hidden === 'redacted' ? [box] : [])),
  ];
  const redacted = (word: Word): Word =>
    marks.some((mark) => overlaps(mark, word.lineBox ?? word.box))
      ? { ...word, text: redactedText, hidden: 'redacted' }
      : word;
  return {
    ...page,
    textSource: 'text-layer',
    textTrust: 1,
    transcription: { name, sha256, format, producer },
    ...(page.words.some(({ hidden }) => hidden) && { hadLayer: true }),
    styles,
    words: [...words.map(redacted), ...stamps],
  };
}

/** The boxes of neighbouring lines touch, so only the middle half of the height counts. */
function overlaps([left, top, wide, high]: Box, [x, y, width, height]: Box): boolean {
  return left < x + width && x < left + wide && top < y + 0.75 * height && y + 0.25 * height < top + high;
}
