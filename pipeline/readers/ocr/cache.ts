// Caches the results of OCR requests in the store.
import { hash } from 'node:crypto';
import { gzipped, readCache } from '#pipeline/store/objects/cache.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import type { OcrContext } from './context.ts';
import { script } from './inspect/thresholds.ts';
import { meanConfidence, type OcrPage, ocrPage } from './ocr-page.ts';
import type { OcrRequest } from './request.ts';

/** Checks a page that OCR could hardly read for handwriting. That has its own cache entry, so OCR is not repeated. */
export async function withScriptChecked(
  found: OcrPage,
  request: OcrRequest,
  original: Original,
  context: OcrContext,
): Promise<OcrPage> {
  const { failed, blank, handwritten, words } = found;
  if (failed !== null || blank || handwritten !== false || meanConfidence(words) >= script.confidence) return found;
  const sureLetters = words
    .filter(({ text, confidence }) => confidence >= script.confidence && text.length >= script.sureLength)
    .reduce((sum, { text }) => sum + text.length, 0);
  const checked = await cachedOrNew({ ...request, sureLetters }, original, context, '-script');
  return {
    ...found,
    handwritten: checked.handwritten === true,
    ...(!isCacheable(checked) && { failed: checked.failed }),
  };
}

/** Returns the cached page, or runs OCR if it is missing or corrupt. `part` names a request for less than the page. */
export async function cachedOrNew(
  request: OcrRequest,
  original: Original,
  context: OcrContext,
  part = '',
): Promise<OcrPage> {
  const { store, build, recognise, signal } = context;
  const key = keys.ocr(original.sha256, `${build.ocrVersion}-${variantOf(request)}${part}`, request.page);
  const cached = await readCache(key, ocrPage, context);
  // Earlier releases also cached `malformed` when the installation could not render any page.
  if (cached !== null && (cached.failed !== 'malformed' || cached.rendererChecked)) return cached;
  const found = await recognise(request, signal);
  if (cached !== null) await store.delete(key);
  const checked = found.failed === 'malformed' && { rendererChecked: true };
  if (isCacheable(found)) await store.putIfAbsent(key, gzipped({ ...found, ...checked }));
  return found;
}

/** Null if `version` has not cached the page. */
export function cachedPage(
  request: OcrRequest,
  original: Original,
  context: OcrContext,
  version: string = context.build.ocrVersion,
): Promise<OcrPage | null> {
  return readCache(keys.ocr(original.sha256, `${version}-${variantOf(request)}`, request.page), ocrPage, context);
}

/** What the result depends on besides the page and the OCR version. */
function variantOf({ languages, paddle, erase, inspection, earlier }: OcrRequest): string {
  const models = paddle ? ['paddle', ...languages] : languages;
  if (!erase && !inspection && !earlier) return models.join('-');
  return [...models, hash('sha256', JSON.stringify([erase, inspection ?? earlier])).slice(0, 12)].join('-');
}

/** A timeout, memory kill or crash may not recur, so those results are not cached. */
export function isCacheable({ failed }: OcrPage): boolean {
  return failed === null || failed === 'limit' || failed === 'malformed';
}
