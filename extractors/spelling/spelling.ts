// Checks the spelling of the pages that OCR has read, and marks those whose text is poor.
import type { PageModel } from '../../schemas/pages.ts';
import type { WordLists } from './dictionary.ts';
import { isPoor } from './poor-text.ts';
import { scannedPageReader } from './scanned-pages.ts';

/** `pages` are all pages of a document. Those without OCR are returned as they are. */
export function withSpellingChecked(pages: readonly PageModel[], lists: WordLists): PageModel[] {
  const scanned = pages.map(scannedPageReader(pages, lists));
  return scanned.map((one) => (isPoor(one) ? { ...one.page, poorText: true } : one.page));
}
