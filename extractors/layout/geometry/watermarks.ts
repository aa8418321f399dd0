// Finds watermarks and stamps: diagonal text, and large text that is pale, lies across the body or states a status.

import { watermarkStatus } from '#extractors/languages/watermark-status.ts';
import type { PageModel, TextStyle, Word } from '#schemas/pages.ts';
import { mostCommon, sizeOf } from '../lines.ts';
import { right } from '../model.ts';
import { watermarkThresholds as t } from './thresholds.ts';

/** The font size of most characters, in points. */
export function bodySize(page: PageModel, words: readonly Word[]): number {
  return mostCommon(
    words,
    (word) => sizeOf(page, word),
    ({ text }) => text.length,
  );
}

/** The watermarks of each page, each as its words. One that is found on any page is a watermark wherever it recurs. */
export function watermarksOf(pages: readonly PageModel[], wordsOn: (page: PageModel) => readonly Word[]): Word[][][] {
  const known = new Set<string>();
  const candidates = pages.map((page) => {
    const all = wordsOn(page);
    const body = bodySize(page, all);
    const unusual = page.styles.map(
      (style) => style.watermark || style.diagonal || isPale(style) || style.size >= t.overlappingSize * body,
    );
    const groups = Map.groupBy(
      all.filter(({ style }) => unusual[style]),
      ({ style }) => style,
    );
    return [...groups].map(([index, words]) => {
      const style = page.styles[index];
      const key = `${style?.size} ${style?.colour} ${style?.diagonal} ${textOf(words)}`;
      if (style && isWatermark(page, words, style, style.size / body, all)) known.add(key);
      return { key, words };
    });
  });
  return candidates.map((groups) => groups.filter(({ key }) => known.has(key)).map(({ words }) => words));
}

function isWatermark(
  page: PageModel,
  words: readonly Word[],
  style: TextStyle,
  scale: number,
  all: readonly Word[],
): boolean {
  if (style.watermark) return true;
  if (new Set(words.map(({ text }) => text)).size > t.maxWords) return false;
  const text = textOf(words);
  if (text.replaceAll(/\P{L}/gu, '').length < 3) return false;
  if (style.diagonal) return isPale(style) || scale >= t.overlappingSize || watermarkStatus(text) !== null;
  if (scale >= t.stampSize && watermarkStatus(text, 'whole') !== null) return true;
  // The font sizes and boxes of a scan are estimates.
  if (words.some(({ confidence, hidden }) => confidence !== undefined || hidden)) return false;
  const belowTitle = words.some(({ baseline }) => baseline > t.titleZone * page.height);
  const isLarge = scale >= t.paleSize || (scale >= t.overlappingSize && watermarkStatus(text) !== null);
  if (isPale(style) && isLarge && belowTitle) return true;
  return (
    all.filter((other) => words.slice(0, t.maxWords).some((word) => liesAcross(word, style.size, other))).length > 1
  );
}

function textOf(words: readonly Word[]): string {
  return words.map(({ text }) => text).join(' ');
}

/** White text is on a dark background, where it is not pale. */
function isPale({ colour, opacity = 1 }: TextStyle): boolean {
  const lightness = [1, 3, 5].reduce((sum, at) => sum + Number.parseInt(colour.slice(at, at + 2), 16), 0) / (3 * 255);
  return lightness < 1 && 1 - opacity * (1 - lightness) >= t.pale;
}

function liesAcross({ box, baseline, style, turned }: Word, size: number, other: Word): boolean {
  const [x, y] = [other.box[0] + other.box[2] / 2, other.box[1] + other.box[3] / 2];
  const [top, bottom] = turned ? [box[1], box[1] + box[3]] : [baseline - t.capHeight * size, baseline];
  return other.style !== style && x > box[0] && x < right(box) && y > top && y < bottom;
}
