// Corrects abbreviated titles whose double `l` was misread, by our OCR or by that of a scan's text layer.
//
//    Clir Holm, ClIrs Ek and Lund, M1le Roy      Cllr Holm, Cllrs Ek and Lund, Mlle Roy
import { lexicons } from '../../../extractors/languages/languages.ts';
import type { PageModel } from '../../../schemas/pages.ts';

const titles: ReadonlySet<string> = new Set(
  lexicons.flatMap(({ language }) => [...language.general.abbreviations, ...language.attendance.honorifics]),
);

/** A capital, two or three upright strokes, the rest of the title, and punctuation. */
const strokes = /^(\p{Lu})[lIi1|!]{2,3}(\p{Ll}{1,3})(?=[.,:;]{0,2}$)/u;
/** `Mile` and `Mille` are words. */
const pronounceable = /^\p{Lu}[il]{2,3}[aeouy]/u;

export function withTitlesCorrected(page: PageModel): PageModel {
  if (page.ocrConfidence === null && page.layerFinding !== 'hidden-layer') return page;
  return { ...page, words: page.words.map((word) => ({ ...word, text: correctedTitle(word.text) })) };
}

export function correctedTitle(text: string): string {
  if (pronounceable.test(text)) return text;
  return text.replace(strokes, (misread, first: string, rest: string) =>
    titles.has(`${first}ll${rest}`.toLowerCase()) ? `${first}ll${rest}` : misread,
  );
}
