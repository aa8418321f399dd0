// Checks a page that an earlier release has read for the covered words which that release did not notice.
import type { Original } from '#pipeline/store/originals/original.ts';
import { cachedOrNew } from '../ocr/cache.ts';
import type { OcrContext } from '../ocr/context.ts';
import { withCoversWithheld, wordsToCheck } from '../ocr/covers/withheld.ts';
import type { OcrPage, OcrWord } from '../ocr/ocr-page.ts';
import type { OcrRequest } from '../ocr/request.ts';

export interface CheckedPage {
  /** With the same words, so that its corrections still apply. If the check fails, it has failed too, and has none. */
  readonly page: OcrPage;
  /** The words under an even dark or black marker. */
  readonly marked: readonly OcrWord[];
}

export async function checkedForCovers(
  page: OcrPage,
  request: Omit<OcrRequest, 'languages'>,
  original: Original,
  context: OcrContext,
): Promise<CheckedPage> {
  const words = wordsToCheck({ ...page, handwritten: false });
  const earlier = { turn: page.turn, skew: page.skew, boxes: words.map(({ box }) => box) };
  const { failed, inspection } = await cachedOrNew({ ...request, languages: [], earlier }, original, context);
  if (!inspection?.covers) return { page: { ...page, words: [], failed: failed ?? 'malformed' }, marked: [] };
  return {
    page: withCoversWithheld({ ...page, failed: page.failed ?? failed }, inspection.covers),
    marked: inspection.markedWords?.flatMap((index) => words[index] ?? []) ?? [],
  };
}
