// Picks the few words that OCR reads to identify each doubtful glyph.
import { judgementThresholds } from '#extractors/judgement/thresholds.ts';
import type { PageModel } from '#schemas/pages.ts';
import type { Occurrence } from './occurrences.ts';

/** Words per glyph: enough for a majority if one or two are misread. */
const wordsPerGlyph = 5;
/** Calibri has about a dozen ligatures in use. With more doubtful glyphs the font is garbled, and its pages need OCR. */
const maxGlyphsPerFont = 20;
/** Bounds the work for a volume of many files, each with its own fonts. */
const maxGlyphs = 400;
/** Characters. Longer words are addresses or rows of dots. */
const maxWordLength = 40;
/** Characters. OCR misreads shorter words more often, so they are the last choice. */
const goodWordLength = 4;

/** The samples of each glyph. Early pages are preferred, so that few pages are rendered. */
export function samplesOf(occurrences: readonly Occurrence[]): Occurrence[][] {
  const pages = [...Map.groupBy(occurrences, ({ page }) => page)].filter(([page, ofPage]) => !isGarbled(page, ofPage));
  const fonts = Map.groupBy(
    pages.flatMap(([, ofPage]) => ofPage.filter(isLegible)),
    ({ font }) => font,
  );
  return [...fonts.values()]
    .map((ofFont) => [...Map.groupBy(ofFont, ({ glyph }) => glyph).values()])
    .filter((glyphs) => glyphs.length <= maxGlyphsPerFont)
    .flat()
    .slice(0, maxGlyphs)
    .map(bestOf);
}

/** More than ligatures is mapped wrongly, so the whole page needs OCR anyway. */
function isGarbled({ twinGlyphs = 0, words }: PageModel, occurrences: readonly Occurrence[]): boolean {
  const others = twinGlyphs - occurrences.filter(({ doubt }) => doubt === 'twin').length;
  return others > judgementThresholds.twinShare * words.reduce((sum, { text }) => sum + text.length, 0);
}

/** Visible, upright and next to a letter. A bullet or a check box is no sample. */
function isLegible({ word: { text, hidden, turned }, at, length }: Occurrence): boolean {
  const rest = text.slice(0, at) + text.slice(at + length);
  return hidden === undefined && !turned && text.length <= maxWordLength && /\p{L}/u.test(rest);
}

function bestOf(occurrences: readonly Occurrence[]): Occurrence[] {
  const seen = new Set<string>();
  const ranked = occurrences.map((occurrence) => {
    const { word, page } = occurrence;
    const flaws = Number(seen.has(word.text)) + Number(word.text.length < goodWordLength);
    seen.add(word.text);
    return { occurrence, flaws, page: page.number };
  });
  return ranked
    .sort((a, b) => a.flaws - b.flaws || a.page - b.page)
    .slice(0, wordsPerGlyph)
    .map(({ occurrence }) => occurrence);
}
