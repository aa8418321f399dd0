// Turns the words of a key into a position on the page, which holds no text, and back.
import { hash } from 'node:crypto';
import type { Position } from '#evaluation/archives/key.ts';
import { wordsOf } from '#evaluation/archives/matching.ts';
import { wordsOnPage } from '#extractors/annotations/anchor.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { offsetAt } from '#training/data/placed-labels.ts';

export type Point = [page: number, x: number, y: number];

interface Token {
  readonly word: string;
  readonly start: number;
  readonly end: number;
}

/** One byte shows whether a word is still read the same, and is too little to tell the word. */
const checksumOf = (word: string): string => hash('sha256', word).slice(0, 2);

/** So many other words may stand between the words of one passage. */
const maxGap = 3;

function tokensOf(text: string): Token[] {
  return Array.from(text.matchAll(/[\p{L}\p{M}\p{N}]+/gu), ({ 0: printed, index: start }) =>
    Array.from(wordsOf(printed), (word) => ({ word, start, end: start + printed.length })),
  ).flat();
}

/**
 * The words at a position, in lowercase. One that is no longer read there becomes a word that no fact has, as if the
 * key held its text. So a fault in reading the page cannot change the key with it. `layout` is null if the file was not read.
 */
export function wordsAt([checksums, ...passages]: Position, layout: Layout | null): string {
  const printed = passages.flatMap(([first, last]) => {
    const [start, end] = layout ? [offsetAt(first, layout), offsetAt(last, layout)] : [null, null];
    if (!layout || start === null || end === null) return [];
    return tokensIn(layout).filter((token) => token.end > start && token.start <= end);
  });
  const wanted: string[] = checksums.match(/../gu) ?? [];
  const found: string[] = [];
  for (const word of new Set(printed.map((token) => token.word))) {
    const at = wanted.indexOf(checksumOf(word));
    if (at < 0) continue;
    wanted.splice(at, 1);
    found.push(word);
  }
  return [...found, ...wanted.map((_, at) => `unread${at}`)].join(' ');
}

const tokenLists = new WeakMap<Layout, Token[]>();

function tokensIn(layout: Layout): Token[] {
  const tokens = tokenLists.get(layout) ?? tokensOf(layout.text);
  tokenLists.set(layout, tokens);
  return tokens;
}

/** Finds the words in as few passages as possible. A word that is printed nowhere keeps only its checksum. */
export function positionOf(text: string, layout: Layout): Position {
  const [words, tokens] = [wordsOf(text), tokensIn(layout)];
  const position: Position = [Array.from(words, checksumOf).sort().join('')];
  for (let left = words; ;) {
    const passage = bestPassage(left, tokens);
    if (passage.length === 0) return position;
    const withOthers = [...position, ...pointsOf(passage, layout)] as Position;
    const rest = left.difference(new Set(passage.map(({ word }) => word)));
    // A word in between may have the checksum of one that is wanted.
    const isExact = words.difference(rest).isSubsetOf(wordsOf(wordsAt(withOthers, layout)));
    position.push(...(isExact ? [passage] : passage.map((token) => [token])).flatMap((part) => pointsOf(part, layout)));
    left = rest;
  }
}

/** The tokens of the passage with the most of these words, and of those the shortest. */
function bestPassage(words: ReadonlySet<string>, tokens: readonly Token[]): Token[] {
  let [best, bestLength]: [Token[], number] = [[], 0];
  for (const [start, first] of tokens.entries()) {
    if (!words.has(first.word)) continue;
    const own = new Map<string, Token>();
    let last = start;
    for (let at = start; at <= last + maxGap + 1; at++) {
      const token = tokens[at];
      if (!token || !words.has(token.word) || own.has(token.word)) continue;
      own.set(token.word, token);
      last = at;
    }
    if (own.size > best.length || (own.size === best.length && last - start < bestLength))
      [best, bestLength] = [[...own.values()], last - start];
  }
  return best;
}

function pointsOf(passage: readonly Token[], layout: Layout): [Point, Point][] {
  const [first, last] = [pointAt(passage[0]?.start ?? -1, layout), pointAt((passage.at(-1)?.end ?? 0) - 1, layout)];
  return first && last ? [[first, last]] : [];
}

/** The middle of a character, as in training/labels. */
export function pointAt(offset: number, layout: Layout): Point | undefined {
  const word = layout.pdfPages
    .flatMap(({ number }) => wordsOnPage(layout, number))
    .find(({ start, end }) => start <= offset && offset < end);
  if (!word) return undefined;
  const [x, y, width, height] = word.box;
  const share = (offset - word.start + 0.5) / (word.end - word.start);
  return [word.page, Number((x + share * width).toFixed(1)), Math.round(y + height / 2)];
}
