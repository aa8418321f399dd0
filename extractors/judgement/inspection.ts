// Decides what only the pixels of a page can tell, and applies the answer. Looking at them costs far less than OCR.
import type { Box, PageImage, PageModel, Word } from '#schemas/pages.ts';
import { redactedText } from '#schemas/redacted-text.ts';
import { isStretched, wholeLines } from './estimated-boxes.ts';
import { isMostlySound, type PageJudgement } from './page-judgement.ts';
import { centreIn, isInBody, picturesOf } from './pictures.ts';
import { scanLayer } from './scan-layer.ts';
import { judgementThresholds as t } from './thresholds.ts';

export interface Inspection {
  /** The words of a scan's text layer: does the image still show them? */
  readonly layer: readonly LayerWord[];
  /** Do these areas show at least so many characters of text? */
  readonly pictures: readonly { readonly box: Box; readonly minCharacters: number }[];
  /** The visible words, which do not count as text of a picture. */
  readonly known: readonly Box[];
}

export interface LayerWord {
  readonly box: Box;
  readonly sideways: boolean;
  /** False for punctuation, single characters and short words with estimated boxes, whose ink may lie outside the middle of the box. */
  readonly hasLetters: boolean;
  /** Identifies its line, if its box is only estimated. */
  readonly line?: string | undefined;
}

/** Indices into the lists of an `Inspection`. */
export interface InspectionResult {
  readonly erasedWords: readonly number[];
  /** The words under a marker that may be meant to hide them. */
  readonly markedWords?: readonly number[] | undefined;
  readonly textPictures: readonly number[];
  /** Much of the layer lies on bare paper, so its boxes do not say which words are blacked out. */
  readonly misaligned?: boolean | undefined;
}

export interface JudgedPage {
  readonly page: PageModel;
  readonly judgement: PageJudgement;
}

/** Null if there is nothing to look for. `pages` are all pages of the document. */
export function inspectionOf({ page, judgement }: JudgedPage, pages: readonly PageModel[]): Inspection | null {
  if (page.images.length === 0 || page.failed !== null) return null;
  if (judgement.regions.length > 0 && !isMostlySound(judgement)) return null;
  // Like OCR, a model has read only what the pixels show.
  if (page.machineTranscription && !page.isReimported) return null;
  if (judgement.reason === 'hidden-layer') return { layer: layerWords(page), pictures: [], known: [] };
  const words = visibleWords(page);
  const pictures = picturesToInspect(page, words, pages);
  if (pictures.length === 0) return null;
  // The box of a diagonal watermark takes in much of the page.
  const known = words.filter(({ style, garbled }) => !garbled && !page.styles[style]?.diagonal).map(({ box }) => box);
  return { layer: [], pictures, known };
}

export function layerWords(page: PageModel, words = scanLayer(page)): LayerWord[] {
  const minLength = isStretched(page) ? t.estimatedLength : 0;
  // The words of a line share one string, since a volume has many.
  const lines = new Map(words.map(({ lineBox }) => [lineBox, lineBox?.join()]));
  return words.map(({ box, turned, text, lineBox }) => ({
    box,
    sideways: turned === 90 || turned === 270,
    hasLetters: text.length >= minLength && /[\p{L}\p{N}]{2}/u.test(text),
    line: lines.get(lineBox),
  }));
}

function visibleWords({ words }: PageModel): Word[] {
  return words.filter(({ hidden }) => hidden === undefined);
}

/** Whether the visible words may be a stamp on a scan, and so say nothing about its language. */
export function mayBeStampedScan(page: PageModel): boolean {
  if (page.images.length === 0 || scanLayer(page).length > 0) return false;
  return visibleWords(page).length < t.longestStamp && picturesOf(page).share >= t.pagePicture;
}

function picturesToInspect(
  page: PageModel,
  words: readonly Word[],
  pages: readonly PageModel[],
): Inspection['pictures'] {
  const pasted = page.images.filter((image) => mayBePastedText(image, page, words)).slice(0, t.maxPictures);
  const own = pasted.filter(
    (image) => isPageSized(image, page) || !pages.some((other) => other !== page && shows(other, image)),
  );
  const pictures = own.map(({ box }) => ({ box, minCharacters: t.pastedCharacters }));
  if (!mayBeStampedScan(page)) return pictures;
  const isStationery = pages.some(
    (other) => other.words.length >= t.longestStamp && page.images.every((image) => shows(other, image)),
  );
  if (isStationery) return pictures;
  const characters = words.reduce((sum, { text }) => sum + text.length, 0);
  return [
    ...pictures,
    { box: [0, 0, page.width, page.height], minCharacters: Math.max(t.scanCharacters, characters / 2) },
  ];
}

/** As wide as a column of text, with no text on it, and neither in the header or footer nor a letterhead. */
function mayBePastedText(image: PageImage, page: PageModel, words: readonly Word[]): boolean {
  const { box, pixelHeight } = image;
  if (box[2] < t.pastedWidth * Math.min(page.width, page.height)) return false;
  if (Math.min(box[3], pixelHeight) < t.pastedHeight || !isInBody(box, page)) return false;
  const isFirst = page.number === 1 && words.every((word) => word.box[1] > box[1]);
  if (isFirst && box[3] < t.letterheadHeight * page.height) return false;
  return !words.some((word) => centreIn(word.box, box));
}

function isPageSized({ box }: PageImage, { width, height }: PageModel): boolean {
  return box[2] * box[3] >= t.onlyPicture * width * height;
}

/** An image of the same size in the same place is taken for the same image. */
function shows({ images }: PageModel, { box, pixelWidth, pixelHeight }: PageImage): boolean {
  return images.some(
    (other) =>
      other.pixelWidth === pixelWidth &&
      other.pixelHeight === pixelHeight &&
      other.box.every((value, at) => value === box[at]),
  );
}

/** Hides the words that the image no longer shows, and asks for OCR of the pictures that show text. */
export function inspected({ page, judgement }: JudgedPage, asked: Inspection, found: InspectionResult): JudgedPage {
  const regions = found.textPictures.flatMap((index) => asked.pictures[index] ?? []).map(({ box }) => box);
  if (regions.length > 0) {
    const reason = 'text-picture';
    return { page: { ...page, layerFinding: reason }, judgement: { ...judgement, layer: 'partial', reason, regions } };
  }
  const layer = scanLayer(page);
  const exact = new Set(found.erasedWords.map((index) => layer[index]));
  const drawnOver = page.words.filter(({ hidden }) => hidden === 'redacted');
  const erased = isStretched(page) ? wholeLines(page.words, new Set([...exact, ...drawnOver])) : exact;
  // Whoever made a transcription has seen the marker.
  const marked = new Set(page.transcription ? [] : found.markedWords?.map((index) => layer[index]));
  const words = page.words.map((word): Word => {
    if (erased.has(word)) return { ...word, text: redactedText, hidden: 'redacted' };
    return marked.has(word) ? { ...word, underMarker: true } : word;
  });
  return { page: { ...page, words, ...(found.misaligned && { unchecked: 'misaligned' }) }, judgement };
}
