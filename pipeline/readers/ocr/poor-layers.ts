// Tries OCR on the pages whose text layer has many non-words, and keeps the better of the two readings.
import type { JudgedDocument, PageJudgement } from '#extractors/judgement/judgement.ts';
import { layerJudgeOf } from '#extractors/spelling/layer-quality.ts';
import type { PageModel } from '#schemas/pages.ts';
import { isCacheable } from './cache.ts';
import type { OcrPage } from './ocr-page.ts';
import { mergedPage } from './postprocess/merged-page.ts';
import { wordListOf } from './word-lists.ts';

/** Those of the `wanted` page numbers. A layer that is so bad that it was rejected outright is not among them. */
export function pagesWithPoorLayer({ document }: JudgedDocument, wanted: ReadonlySet<number>): number[] {
  const judge = layerJudgeOf(document.pages, wordListOf);
  return document.pages
    .filter((page) => wanted.has(page.number) && page.layerFinding === 'hidden-layer' && page.failed === null)
    .filter(judge.isPoor)
    .map(({ number }) => number);
}

type Chooser = (page: PageModel, judgement: PageJudgement, found: OcrPage) => PageModel;

/** Returns a function that gives such a page its layer or the words that OCR has found. */
export function betterOf(pages: readonly PageModel[]): Chooser {
  const judge = layerJudgeOf(pages, wordListOf);
  return (page, judgement, found) => {
    // After a crash or a timeout, another attempt could give another record.
    if (found.failed !== null) return isCacheable(found) ? page : { ...page, failed: found.failed };
    // OCR reads only what the image shows, so its words need no check for blacked-out ones.
    const { unchecked: _, ...checked } = page;
    const rejected = { ...judgement, layer: 'false', reason: 'poor-layer' } as const;
    const read = mergedPage({ ...checked, layerFinding: 'poor-layer' }, rejected, found, false);
    return judge.isBetter(read, page) ? read : page;
  };
}
