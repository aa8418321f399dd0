// Divides the words that are broken at the end of a line, so that two layouts of a page have the same words.
// One layout joins the halves. Another leaves them apart, or joins a half to a page header or to the next column.
//
//   the new foot-      Grants were        footpath  →  foot, path
//   path is long       paid in May        footgrants  →  foot, grants
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { endsBroken } from '#extractors/layout/word-breaks.ts';
import { type TextWord, wordsIn } from '#extractors/text/word-changes.ts';

interface WordOnPage {
  readonly key: string;
  readonly page: number;
}

interface Piece {
  /** The offset of the word that it is a part of, or all of. */
  readonly wordStart: number;
  /** It ends a line, with a hyphen or a similar mark. */
  readonly isFirstHalf: boolean;
}

/** The words as they are printed: one piece for each line that a word is on. */
export function printedPieces<Word extends TextWord & WordOnPage>(
  words: readonly Word[],
  layout: Layout,
): (Word & Piece)[] {
  const lines = layout.lines.map((line) => ({ ...hull(line.words), line }));
  return words.flatMap((word) => {
    const pieces = spansIn(lines, word).map(({ line, ...span }) => {
      const [start, end] = [Math.max(word.start, span.start), Math.min(word.end, span.end)];
      // A hyphen that the layout has kept follows the word.
      const isFirstHalf = span.end - end <= 1 && endsBroken(line.text);
      const key = wordsIn(layout.text.slice(start, end))[0]?.key ?? '';
      return { ...word, start, end, key, page: pdfPageOf(layout, line.page), wordStart: word.start, isFirstHalf };
    });
    const isWhole = pieces.map(({ key }) => key).join('') === word.key;
    return isWhole ? pieces : { ...word, wordStart: word.start, isFirstHalf: false };
  });
}

/** Divides each earlier word that the pieces lack, if it begins with a first half, and the earlier words lack a half. */
export function dividedLike<Word extends WordOnPage>(
  pieces: readonly (WordOnPage & Piece)[],
  earlier: readonly Word[],
): Word[] {
  const surplus = new Map<string, number>();
  const surplusOf = ({ key, page }: WordOnPage): number => surplus.get(`${page} ${key}`) ?? 0;
  const count = (word: WordOnPage, by: number): unknown =>
    surplus.set(`${word.page} ${word.key}`, surplusOf(word) + by);
  for (const piece of pieces) count(piece, 1);
  for (const word of earlier) count(word, -1);
  const firstHalves = Map.groupBy(
    pieces.filter(({ isFirstHalf }) => isFirstHalf),
    ({ page }) => page,
  );
  const divided = (word: Word): Word[] => {
    if (surplusOf(word) >= 0) return [word];
    const divisions = (firstHalves.get(word.page) ?? [])
      .filter(({ key }) => word.key !== key && word.key.startsWith(key))
      .flatMap(({ key }) =>
        [word.page, word.page + 1].map((page) => ({
          first: { ...word, key },
          second: { ...word, key: word.key.slice(key.length), page },
        })),
      );
    const halves =
      divisions.find(({ second }) => surplusOf(second) > 0) ?? divisions.find(({ first }) => surplusOf(first) > 0);
    if (halves === undefined) return [word];
    count(word, 1);
    for (const half of Object.values(halves)) count(half, -1);
    return Object.values(halves);
  };
  return earlier.flatMap(divided);
}
