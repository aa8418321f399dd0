// Gets the OCR results of some pages of a document: from the store, or else from the document's engine.
import type { JudgedDocument } from '#extractors/judgement/judgement.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { type OcrLanguage, ocrLanguageOf } from '#pipeline/system/config/ocr-languages.ts';
import { type EngineChoice, EngineNeeded } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { hasPaddleModels } from '#pipeline/system/config/ocr-models/installed.ts';
import { ocrStages } from '#pipeline/system/config/ocr-version.ts';
import { checkedForCovers } from '../earlier/covered-words.ts';
import { cachedOrNew, cachedPage, isCacheable } from './cache.ts';
import type { OcrContext } from './context.ts';
import { withFraktur } from './fraktur.ts';
import { languagesOf } from './language-choice.ts';
import { failedPage, type OcrPage } from './ocr-page.ts';
import type { OcrRequest } from './request.ts';

/** Names the OCR pages from which a record is made. */
export interface ScanReading {
  /** The version of the OCR stage that made them. */
  readonly stage: number;
  /** Their `ocrVersion`. */
  readonly version: string;
  readonly engine: EngineChoice;
  /** The pages that Tesseract has read, because PP-OCR failed on them or a machine lacked its models. */
  readonly fallbackPages?: readonly number[] | undefined;
}

export interface Scan {
  readonly original: Original;
  readonly judged: JudgedDocument;
  readonly reading: ScanReading;
  /** The pages by which the language is detected. They must be the same on every machine. */
  readonly sample: readonly number[];
  /** Null if the page exceeds a limit. */
  requestFor(page: number): Omit<OcrRequest, 'languages'> | null;
}

type PageReader = (page: number, languages: readonly OcrLanguage[]) => Promise<OcrPage>;

export async function readPages(scan: Scan, numbers: readonly number[], context: OcrContext): Promise<OcrPage[]> {
  const { engine, stage, fallbackPages } = scan.reading;
  if (engine === 'ask') throw new EngineNeeded();
  const readPage = tesseractReader(scan, context);
  const detected = (): Promise<readonly OcrLanguage[]> => languagesOf(scan.judged, scan.sample, context, readPage);
  if (engine !== 'paddle' || stage < ocrStages.withOneEngine || context.configuration.ocrLanguages?.includes('frk'))
    return readInModels(numbers, await detected(), readPage);
  const pages = numbers.map(async (page) => {
    const found = fallbackPages?.includes(page) ? null : await paddlePage(scan, page, context);
    if (found) return found.needsTesseract ? readInModels([page], found.needsTesseract, readPage) : [found];
    const read = await readInModels([page], await detected(), readPage);
    return read.map((one): OcrPage => ({ ...one, isFallback: true }));
  });
  return (await Promise.all(pages)).flat();
}

/** Null if the page is not stored, and either this machine lacks the models, or PP-OCR fails and was not asked for. */
async function paddlePage(scan: Scan, page: number, context: OcrContext): Promise<OcrPage | null> {
  const known = ocrLanguageOf(scan.judged.language ?? '');
  const languages = context.configuration.ocrLanguages ?? (known ? [known] : []);
  const base = scan.requestFor(page);
  if (base === null) return failedPage(page, [...languages], 'limit');
  const request = { ...base, languages, paddle: true } as const;
  const stored = (await keptPage(request, scan, context)) ?? (await cachedPage(request, scan.original, context));
  if (stored || !hasPaddleModels()) return stored;
  const found = await cachedOrNew(request, scan.original, context);
  return isCacheable(found) || context.configuration.ocrEngine === 'paddle' ? found : null;
}

/** Language detection may already have read a page, and `extract` has no store to cache it in. */
function tesseractReader(scan: Scan, context: OcrContext): PageReader {
  const results = new Map<string, Promise<OcrPage>>();
  const read: PageReader = async (page, languages) => {
    const base = scan.requestFor(page);
    if (base === null) return failedPage(page, [...languages], 'limit');
    const request = { ...base, languages };
    return (await keptPage(request, scan, context)) ?? cachedOrNew(request, scan.original, context);
  };
  return (page, languages) => {
    const key = `${page} ${languages.join('+')}`;
    return results.getOrInsertComputed(key, () => read(page, languages));
  };
}

async function readInModels(
  numbers: readonly number[],
  languages: readonly OcrLanguage[],
  readPage: PageReader,
): Promise<OcrPage[]> {
  const readAll = (models: readonly OcrLanguage[]): Promise<OcrPage[]> =>
    Promise.all(numbers.map((page) => readPage(page, models)));
  const roman = languages.filter((language) => language !== 'frk');
  if (roman.length === 0 || roman.length === languages.length) return readAll(languages);
  // One model after the other, since an engine is slow to switch.
  const [first, second] = [await readAll(roman), await readAll(['frk'])];
  return first.map((page, i) => withFraktur(page, second[i] ?? page));
}

/** What an earlier version has read, with its covered words withheld. Null if that is missing, or read through markers. */
async function keptPage(
  request: OcrRequest,
  { original, reading }: Scan,
  context: OcrContext,
): Promise<OcrPage | null> {
  if (reading.version === context.build.ocrVersion) return null;
  const kept = await cachedPage(request, original, context, reading.version);
  if (kept === null || (kept.failed !== null && kept.words.length === 0)) return null;
  if (reading.stage >= ocrStages.withTape) return kept;
  const { paddle: _, ...plain } = request;
  const { page, marked } = await checkedForCovers(kept, plain, original, context);
  if (reading.stage >= ocrStages.withMarkers) return page;
  return page.failed === kept.failed && !marked.some(({ text }) => /[\p{L}\p{N}]{2}/u.test(text)) ? page : null;
}
