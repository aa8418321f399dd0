// Joins the words that a scan's text layer has in pieces.
//
//   NEW BUSINE SS      the trea surer      →      NEW BUSINESS      the treasurer
import type { Word } from '#schemas/pages.ts';
import { around } from '../judgement/pictures.ts';
import { keepsClosureWords } from './closure-words.ts';
import type { Dictionary } from './dictionary.ts';
import type { ScannedPage } from './scanned-pages.ts';
import { splitting as t } from './thresholds.ts';
import { hasUsualCase, type Token, tokensOf } from './tokens.ts';

export function withSplitWordsJoined(scanned: ScannedPage): ScannedPage {
  const { page, tokens, dictionary } = scanned;
  if (dictionary === null || tokens.some(({ word }) => word.confidence !== undefined)) return scanned;
  const gaps = tokens.flatMap((token, at) => (token.endsLine ? [] : gapAfter(token, tokens[at + 1])));
  const usualGap = gaps.sort((one, other) => one - other)[gaps.length >> 1] ?? 0;
  const replaced = new Map<Word, Word[]>();
  for (let at = 0; at < tokens.length; at++)
    for (let count = t.mostPieces; count > 1; count--) {
      const pieces = tokens.slice(at, at + count);
      if (pieces.length < count || !isOneWord(pieces, usualGap, dictionary)) continue;
      const words = pieces.map(({ word }) => word);
      const texts = words.map(({ text }) => text);
      if (!keepsClosureWords(texts.join(' '), texts.join(''), dictionary.lexicon)) continue;
      for (const [index, word] of words.entries()) replaced.set(word, index === 0 ? [joined(word, words)] : []);
      at += count - 1;
      break;
    }
  if (replaced.size === 0) return scanned;
  const result = { ...page, words: page.words.flatMap((word) => replaced.get(word) ?? word) };
  return { page: result, tokens: tokensOf(result), dictionary };
}

const gapAfter = ({ word: { box } }: Token, next: Token | undefined): number =>
  (next?.word.box[0] ?? 0) - box[0] - box[2];

function joined(first: Word, words: readonly Word[]): Word {
  const texts = words.map(({ text }) => text);
  const box = around(words.map((word) => word.box)) ?? first.box;
  const marked = words.some(({ underMarker }) => underMarker) && ({ underMarker: true } as const);
  return { ...first, ...marked, text: texts.join(''), readAs: texts.join(' '), box };
}

function isOneWord(pieces: readonly Token[], usualGap: number, dictionary: Dictionary): boolean {
  const isAdjacent = (piece: Token, at: number): boolean =>
    at === pieces.length - 1 || (!piece.endsLine && piece.after === '' && pieces[at + 1]?.before === '');
  if (!pieces.every((piece, at) => piece.core !== '' && !piece.isHalf && isAdjacent(piece, at))) return false;
  const text = pieces.map(({ core }) => core).join('');
  const word = text.toLowerCase();
  if (text.length < t.shortestWord || !hasUsualCase(text) || !dictionary.isListed(word)) return false;
  const gap = Math.max(...pieces.slice(0, -1).map((piece, at) => gapAfter(piece, pieces[at + 1])));
  const letterWidth = pieces.reduce((sum, piece) => sum + piece.word.box[2], 0) / text.length;
  if (gap > Math.max(usualGap, t.widestGap * letterWidth)) return false;
  // "club house" and "in to" may be meant, unless the print shows no space.
  if (gap < t.narrowGap * usualGap && !pieces.every(({ lower }) => dictionary.isKeyword(lower))) return true;
  const isWhole = ({ lower }: Token): boolean => dictionary.isKeyword(lower) || dictionary.isCommon(lower);
  if (dictionary.isKeyword(word)) return !pieces.every(isWhole);
  return pieces.some(({ lower }) => lower.length > 1 && !dictionary.isWord(lower));
}
