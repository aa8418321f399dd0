// Finds the fonts whose letters spell nothing, on pages whose other text is sound: `&RXQFLOORUV` for `Councillors`.
import type { PageModel, Word } from '#schemas/pages.ts';
import { judgementThresholds as t } from './thresholds.ts';
import { gibberishShare } from './wording.ts';

/** Marks the visible words of these fonts as garbled. */
export function withGarbledFonts(page: PageModel): PageModel {
  const fonts = page.styles.map(({ font, bold, italic }) => `${font} ${bold} ${italic}`);
  const visible = page.words.filter(({ hidden }) => !hidden);
  const garbled = new Set<Word>();
  for (const words of Map.groupBy(visible, ({ style }) => fonts[style]).values()) {
    const texts = words.slice(0, t.fontSample).map(({ text }) => text);
    if ((gibberishShare(texts) ?? 0) >= t.gibberishShare) for (const word of words) garbled.add(word);
  }
  if (garbled.size === 0) return page;
  return { ...page, words: page.words.map((word) => (garbled.has(word) ? { ...word, garbled: true } : word)) };
}

/** The words that a reader sees, but whose letters are not known. */
export function garbledWords({ words }: PageModel): Word[] {
  return words.filter(({ garbled, hidden, turned }) => garbled && !hidden && !turned);
}
