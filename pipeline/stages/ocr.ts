// A judged document into pages whose words can all be read: what the judgement asks for is recognised, once, and kept.
import type { JudgedDocument, PageJudgement } from '../../extractors/judgement/judgement.ts';
import type { ReadDocument } from '../../schemas/pages.ts';
import type { Configuration } from '../config/configuration.ts';
import { ocrLimits as defaultLimits } from '../limits.ts';
import { languagesOf } from '../ocr/language-choice.ts';
import type { OcrLanguage } from '../ocr/languages.ts';
import { failedPage, type OcrPage, ocrPage } from '../ocr/ocr-page.ts';
import { mergedPage } from '../ocr/postprocess/merged-page.ts';
import type { OcrRequest } from '../ocr/request.ts';
import { gzipped, readCache } from '../store/cache.ts';
import { keys } from '../store/keys.ts';
import type { Carried, Context, Original, Stage } from './stage.ts';
import { labelOf } from './versions.ts';

/** Fourth stage. Takes what is kept of earlier runs, recognises only the rest, and joins both with the text layers. */
export const recognise: Stage<Carried<JudgedDocument>, Carried<ReadDocument>> = {
  ...labelOf('recognise'),
  async run({ original, content }, context) {
    const numbers = pagesNeedingOcr(content, context.configuration);
    const found = await recognisedPages(original, content, numbers, context);
    return { original, content: merged(content, found, context.configuration) };
  },
};

/** Numbers (1-based) of the pages of which something must be recognised, in their order. */
export function pagesNeedingOcr({ judgements, document }: JudgedDocument, { ocr }: Configuration): number[] {
  if (ocr === 'never') return [];
  const readable = new Set(document.pages.filter(({ failed }) => failed === null).map(({ number }) => number));
  const wanted = (judgement: PageJudgement): boolean => ocr === 'force' || judgement.regions.length > 0;
  return judgements.filter((judgement) => wanted(judgement) && readable.has(judgement.page)).map(({ page }) => page);
}

/**
 * Recognises some pages of a document and keeps each under its own key: work for one of several machines. Pages that
 * are kept already are left alone. Rejects with a fault of the world, or when the signal is aborted.
 */
export async function ocrAndCache(
  original: Original,
  judged: JudgedDocument,
  pageNumbers: readonly number[],
  context: Context,
): Promise<void> {
  await recognisedPages(original, judged, pageNumbers, context);
}

async function recognisedPages(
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
    const result = results.get(key) ?? keptOrNew(request, original, context);
    results.set(key, result);
    return result;
  };
  const languages = await languagesOf(judged, pagesNeedingOcr(judged, context.configuration), context, readPage);
  return Promise.all(numbers.map((page) => readPage(page, languages)));
}

/** Pages with an image of more dots than may be unpacked: told from its size alone. */
function pagesTooLarge({ document }: JudgedDocument, { ocrLimits }: Configuration): ReadonlySet<number> {
  const most = (ocrLimits?.imageMegapixels ?? defaultLimits.imageMegapixels) * 1e6;
  const large = document.pages.filter(({ images }) =>
    images.some((image) => image.pixelWidth * image.pixelHeight > most),
  );
  return new Set(large.map(({ number }) => number));
}

/** A page that was recognised before is taken from the store; one that cannot be used any more is made anew. */
async function keptOrNew(order: OcrRequest, original: Original, context: Context): Promise<OcrPage> {
  const { store, build, recognise, signal } = context;
  const key = keys.ocr(original.sha256, `${build.ocrVersion}-${order.languages.join('-')}`, order.page);
  const kept = await readCache(key, ocrPage, context);
  if (kept !== null) return kept;
  const found = await recognise(order, signal);
  if (comesAgain(found)) await store.putIfAbsent(key, gzipped(found));
  return found;
}

/** A page that failed for want of time or memory, or by a crash, may fare better in another run: it is not kept. */
function comesAgain({ failed }: OcrPage): boolean {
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
