// Stage: runs OCR on the pages that need it, caches each page, and merges the results with the text layers.

import { type Inspection, inspected, inspectionOf, type JudgedPage } from '#extractors/judgement/inspection.ts';
import type { JudgedDocument, PageJudgement } from '#extractors/judgement/judgement.ts';
import { isMostlySound } from '#extractors/judgement/page-judgement.ts';
import { checkedForCovers } from '#pipeline/readers/earlier/covered-words.ts';
import { cachedOrNew, isCacheable, withScriptChecked } from '#pipeline/readers/ocr/cache.ts';
import { markedUnchecked, mergedDocument } from '#pipeline/readers/ocr/merged-document.ts';
import type { OcrPage, PageErrorCode } from '#pipeline/readers/ocr/ocr-page.ts';
import { pagesWithPoorLayer } from '#pipeline/readers/ocr/poor-layers.ts';
import { readPages, type Scan, type ScanReading } from '#pipeline/readers/ocr/read-pages.ts';
import type { OcrRequest } from '#pipeline/readers/ocr/request.ts';
import { rereadPagesOf } from '#pipeline/readers/ocr/rereadings.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { ocrStages } from '#pipeline/system/config/ocr-version.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { ocrLimits as defaultLimits, inspectionFactor } from '#pipeline/system/limits.ts';
import type { Box, PageModel, ReadDocument } from '#schemas/pages.ts';
import { readingFor, storeReading } from './edits/kept-scans.ts';
import type { Carried, Context, Stage } from './stage.ts';

/** Uses cached pages, runs OCR on the rest, and merges both with the text layers. */
export const ocr: Stage<Carried<JudgedDocument>, Carried<ReadDocument>> = {
  ...labelOf('recognise'),
  async run({ original, content }, context) {
    const reread = await checkedRereadings(original, content.document, context);
    const needed = pagesNeedingOcr(content, context.configuration);
    const reading = needed.length > 0 ? await readingFor(original.sha256, context) : null;
    const numbers = needed.filter((page) => !reread.has(page));
    const { judged, found } = reading
      ? await processPages(original, content, numbers, reading, context)
      : { judged: content, found: [] };
    const document = mergedDocument(judged, found, reading, context, reread);
    if (document.pages.every(({ words }) => words.length === 0)) rejectUnread(found);
    if (reading) await storeReading(original.sha256, reading, found, context);
    return { original, content: document };
  },
};

/** A stored reading does not say which release made it, so each is checked. */
async function checkedRereadings(
  original: Original,
  document: ReadDocument,
  context: Context,
): Promise<Map<number, OcrPage>> {
  const pages = await rereadPagesOf(original.sha256, document, context);
  for (const model of document.pages) {
    const page = pages.get(model.number);
    if (page)
      pages.set(model.number, (await checkedForCovers(page, requestFor(model, original), original, context)).page);
  }
  return pages;
}

/** In the order in which they are reported: first those that another attempt may overcome. */
const unreadReasons: readonly (readonly [PageErrorCode, string])[] = [
  ['reader_crash', 'OCR crashed. Run `minutebook doctor` to check the installation'],
  ['reader_timeout', 'OCR exceeded the limit ocr.pageSeconds'],
  ['reader_memory', 'OCR exceeded the limit ocr.memoryBytes'],
  ['limit', 'the images exceed the limit ocr.imageMegapixels or ocr.pageImages'],
  ['malformed', 'the images are damaged'],
];

/** A document without any text fails if OCR did, instead of getting an empty record. */
function rejectUnread(found: readonly OcrPage[]): void {
  for (const [code, reason] of unreadReasons)
    if (found.some(({ failed }) => failed === code))
      throw new MinutebookError(code, `No page could be read: ${reason}.`);
}

/** The 1-based numbers of the pages that need OCR, or an inspection that may lead to it, in order. */
export function pagesNeedingOcr(judged: JudgedDocument, configuration: Configuration): number[] {
  const inspected = inspectionsOf(judged, configuration).keys();
  return [...new Set([...pagesToRead(judged, configuration), ...inspected])].sort((one, other) => one - other);
}

function pagesToRead({ judgements, document }: JudgedDocument, { ocr }: Configuration): number[] {
  if (ocr === 'never' || document.info.typeset) return [];
  const readable = new Set(
    document.pages.filter((page) => page.failed === null && !page.machineTranscription).map(({ number }) => number),
  );
  const wanted = ({ reason, regions }: PageJudgement): boolean =>
    (ocr === 'force' && reason !== 'typed-copy') || regions.length > 0;
  return judgements.filter((judgement) => wanted(judgement) && readable.has(judgement.page)).map(({ page }) => page);
}

/** By page number. Forced OCR reads only what the pixels show, so it needs none. */
function inspectionsOf(judged: JudgedDocument, configuration: Configuration): Map<number, Inspection> {
  const inspections = new Map<number, Inspection>();
  if (configuration.ocr !== 'auto' || judged.document.info.typeset) return inspections;
  const tooLarge = pagesTooLarge(judged, configuration);
  for (const one of judgedPages(judged)) {
    const inspection = inspectionOf(one, judged.document.pages);
    // A large picture is not searched for text, since OCR could not read it.
    if (inspection !== null && (inspection.layer.length > 0 || !tooLarge.has(one.page.number)))
      inspections.set(one.page.number, inspection);
  }
  return inspections;
}

function judgedPages({ document, judgements }: JudgedDocument): JudgedPage[] {
  return document.pages.flatMap((page, index) => {
    const judgement = judgements[index];
    return judgement ? [{ page, judgement }] : [];
  });
}

/**
 * Runs OCR on some pages and caches each, so that several machines can share a document. Cached pages are skipped.
 * Rejects on a transient error or when the signal aborts.
 */
export async function ocrAndCache(
  original: Original,
  judged: JudgedDocument,
  pageNumbers: readonly number[],
  context: Context,
): Promise<void> {
  await processPages(original, judged, pageNumbers, await readingFor(original.sha256, context), context);
}

/** The page as `--ocr force` reads it. */
export async function forcedPage(
  { original, content }: Carried<JudgedDocument>,
  number: number,
  own: Context,
): Promise<PageModel | undefined> {
  const context: Context = { ...own, configuration: { ...own.configuration, ocr: 'force' } };
  const reading = await readingFor(original.sha256, context);
  const { judged, found } = await processPages(original, content, [number], reading, context);
  await storeReading(original.sha256, reading, found, context);
  return mergedDocument(judged, found, reading, context).pages.find((page) => page.number === number);
}

/** Inspects those of the pages that need it, then runs OCR on those that need that. */
export async function processPages(
  original: Original,
  before: JudgedDocument,
  numbers: readonly number[],
  reading: ScanReading,
  context: Context,
): Promise<{ judged: JudgedDocument; found: readonly OcrPage[] }> {
  if (numbers.length === 0) return { judged: before, found: [] };
  const { configuration } = context;
  const wanted = new Set(numbers);
  const inspections = inspectionsOf(before, configuration);
  const pages = await Promise.all(
    judgedPages(before).map((one) => {
      const inspection = inspections.get(one.page.number);
      return inspection && wanted.has(one.page.number) ? inspect(one, inspection, original, context) : one;
    }),
  );
  const judged = {
    ...before,
    document: { ...before.document, pages: pages.map(({ page }) => page) },
    judgements: pages.map(({ judgement }) => judgement),
  };
  const retried =
    configuration.ocr === 'auto' && reading.stage >= ocrStages.withMarkers ? pagesWithPoorLayer(judged, wanted) : [];
  const toRead = [...pagesToRead(judged, configuration).filter((page) => wanted.has(page)), ...retried];
  const scans = new Map(
    pages.flatMap(({ page, judgement }) =>
      isMostlySound(judgement) || judgement.reason === 'text-picture' ? [] : [[page.number, page]],
    ),
  );
  const found = (await ocrPages(original, before, inspections, toRead, reading, context)).map((one) => {
    const page = scans.get(one.page);
    return page
      ? withScriptChecked(one, { ...requestFor(page, original), languages: one.languages }, original, context)
      : one;
  });
  return { judged, found: await Promise.all(found) };
}

/** A page that cannot be rendered is read from its text alone. One whose inspection may succeed later is marked as failed. */
async function inspect(
  one: JudgedPage,
  inspection: Inspection,
  original: Original,
  context: Context,
): Promise<JudgedPage> {
  const { page } = one;
  const maxPixels = maxPixelsOf(context.configuration);
  if (exceeds(page, inspectionFactor * maxPixels)) return { ...one, page: markedUnchecked(page, 'limit') };
  const recognise: Context['recognise'] = async (request, signal) => {
    const result = await context.recognise(request, signal);
    return result.failed === 'reader_memory' && exceeds(page, maxPixels) ? { ...result, failed: 'limit' } : result;
  };
  // What a transcription redacts is not erased: the rest of its line would count as erased too.
  const shown = page.transcription ? { ...page, redactionMarks: [] } : page;
  const request = { ...requestFor(shown, original), languages: [], inspection };
  const found = await cachedOrNew(request, original, { ...context, recognise });
  if (found.inspection) return inspected(one, inspection, found.inspection);
  return {
    ...one,
    page: { ...markedUnchecked(page, found.failed), ...(!isCacheable(found) && { failed: found.failed }) },
  };
}

function requestFor(page: PageModel, { path }: Original, known: readonly Box[] = []): Omit<OcrRequest, 'languages'> {
  const erase = [...(page.redactionMarks ?? []), ...known];
  return { path, page: page.number, images: page.images.length, ...(erase.length > 0 && { erase }) };
}

/** `judged` is from before the inspections: other machines may not have their results, and must choose the same languages. */
async function ocrPages(
  original: Original,
  judged: JudgedDocument,
  inspections: ReadonlyMap<number, Inspection>,
  numbers: readonly number[],
  reading: ScanReading,
  context: Context,
): Promise<readonly OcrPage[]> {
  if (numbers.length === 0) return [];
  const byNumber = new Map(judged.document.pages.map((page) => [page.number, page]));
  const tooLarge = pagesTooLarge(judged, context.configuration);
  const certain = pagesToRead(judged, context.configuration);
  const withPictures = [...inspections].filter(([, { pictures }]) => pictures.length > 0).map(([page]) => page);
  const scan: Scan = {
    original,
    judged,
    reading,
    sample: certain.length > 0 ? certain : withPictures,
    requestFor(page) {
      const model = byNumber.get(page);
      return model && !tooLarge.has(page) ? requestFor(model, original, inspections.get(page)?.known) : null;
    },
  };
  return readPages(scan, numbers, context);
}

/** Pages with an image whose declared size exceeds the pixel limit. */
function pagesTooLarge({ document }: JudgedDocument, configuration: Configuration): ReadonlySet<number> {
  return new Set(
    document.pages.filter((page) => exceeds(page, maxPixelsOf(configuration))).map(({ number }) => number),
  );
}

function maxPixelsOf({ ocrLimits }: Configuration): number {
  return (ocrLimits?.imageMegapixels ?? defaultLimits.imageMegapixels) * 1e6;
}

function exceeds({ images }: PageModel, maxPixels: number): boolean {
  return images.some((image) => image.pixelWidth * image.pixelHeight > maxPixels);
}
