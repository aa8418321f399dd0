// The OCR stage: runs OCR on the pages that need it, caches each page, and merges the results with the text layers.
import type { JudgedDocument, PageJudgement } from '../../extractors/judgement/judgement.ts';
import type { ReadDocument } from '../../schemas/pages.ts';
import type { Configuration } from '../config/configuration.ts';
import { ocrLimits as defaultLimits } from '../limits.ts';
import { withFraktur } from '../ocr/fraktur.ts';
import { languagesOf } from '../ocr/language-choice.ts';
import type { OcrLanguage } from '../ocr/languages.ts';
import { failedPage, type OcrPage, ocrPage } from '../ocr/ocr-page.ts';
import { mergedPage } from '../ocr/postprocess/merged-page.ts';
import type { OcrRequest } from '../ocr/request.ts';
import { gzipped, readCache } from '../store/cache.ts';
import { keys } from '../store/keys.ts';
import type { Carried, Context, Original, Stage } from './stage.ts';
import { labelOf } from './versions.ts';

/** Uses cached pages, runs OCR on the rest, and merges both with the text layers. */
export const recognise: Stage<Carried<JudgedDocument>, Carried<ReadDocument>> = {
  ...labelOf('recognise'),
  async run({ original, content }, context) {
    const numbers = pagesNeedingOcr(content, context.configuration);
    const found = await ocrPages(original, content, numbers, context);
    return { original, content: merged(content, found, context.configuration) };
  },
};

/** The 1-based numbers of the pages that need OCR, in order. */
export function pagesNeedingOcr({ judgements, document }: JudgedDocument, { ocr }: Configuration): number[] {
  if (ocr === 'never') return [];
  const readable = new Set(document.pages.filter(({ failed }) => failed === null).map(({ number }) => number));
  const wanted = (judgement: PageJudgement): boolean => ocr === 'force' || judgement.regions.length > 0;
  return judgements.filter((judgement) => wanted(judgement) && readable.has(judgement.page)).map(({ page }) => page);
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
  await ocrPages(original, judged, pageNumbers, context);
}

async function ocrPages(
  original: Original,
  judged: JudgedDocument,
  numbers: readonly number[],
  context: Context,
): Promise<readonly OcrPage[]> {
  if (numbers.length === 0) return [];
  const imagesOn = (page: number): number =>
    judged.document.pages.find(({ number }) => number === page)?.images.length ?? 0;
  const tooLarge = pagesTooLarge(judged, context.configuration);
  // Language detection may already have read a page, and `extract` has no store to cache it in.
  const results = new Map<string, Promise<OcrPage>>();
  const readPage = async (page: number, languages: readonly OcrLanguage[]): Promise<OcrPage> => {
    if (tooLarge.has(page)) return failedPage(page, [...languages], 'limit');
    const key = `${page} ${languages.join('+')}`;
    const request = { path: original.path, page, languages, images: imagesOn(page) };
    const result = results.get(key) ?? cachedOrNew(request, original, context);
    results.set(key, result);
    return result;
  };
  const languages = await languagesOf(judged, pagesNeedingOcr(judged, context.configuration), context, readPage);
  const readAll = (models: readonly OcrLanguage[]): Promise<OcrPage[]> =>
    Promise.all(numbers.map((page) => readPage(page, models)));
  const roman = languages.filter((language) => language !== 'frk');
  if (roman.length === 0 || roman.length === languages.length) return readAll(languages);
  // One model after the other, since an engine is slow to switch.
  const [first, second] = [await readAll(roman), await readAll(['frk'])];
  return first.map((page, i) => withFraktur(page, second[i] ?? page));
}

/** Pages with an image whose declared size exceeds the pixel limit. */
function pagesTooLarge({ document }: JudgedDocument, { ocrLimits }: Configuration): ReadonlySet<number> {
  const max = (ocrLimits?.imageMegapixels ?? defaultLimits.imageMegapixels) * 1e6;
  const large = document.pages.filter(({ images }) =>
    images.some((image) => image.pixelWidth * image.pixelHeight > max),
  );
  return new Set(large.map(({ number }) => number));
}

/** Returns the cached page, or runs OCR if it is missing or corrupt. `part` names a request for less than the page. */
export async function cachedOrNew(
  request: OcrRequest,
  original: Original,
  context: Context,
  part = '',
): Promise<OcrPage> {
  const { store, build, recognise, signal } = context;
  const key = keys.ocr(original.sha256, `${build.ocrVersion}-${request.languages.join('-')}${part}`, request.page);
  const cached = await readCache(key, ocrPage, context);
  if (cached !== null) return cached;
  const found = await recognise(request, signal);
  if (isCacheable(found)) await store.putIfAbsent(key, gzipped(found));
  return found;
}

/** A timeout, memory kill or crash may not recur, so those results are not cached. */
function isCacheable({ failed }: OcrPage): boolean {
  return failed === null || failed === 'limit' || failed === 'malformed';
}

function merged(
  { document, judgements }: JudgedDocument,
  found: readonly OcrPage[],
  { ocr }: Configuration,
): ReadDocument {
  const byPage = new Map(found.map((page) => [page.page, page]));
  const judged = new Map(judgements.map((judgement) => [judgement.page, judgement]));
  const pages = document.pages.map((page) =>
    mergedPage(page, judged.get(page.number) ?? null, byPage.get(page.number) ?? null, ocr === 'force'),
  );
  return { info: document.info, pages };
}
