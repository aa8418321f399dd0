// Lists where the words of the stored pages are once a text is typeset afresh, so that corrections can follow them.
import type { Move } from '#schemas/pages.ts';
import type { TextPage } from '../text-pdf.ts';
import { align } from './alignment.ts';
import { character, endOf, lineOf, type Token, tokensOf } from './patch.ts';

/** About 1,000 pages. In a longer text, a correction follows its words only if they occur once. */
const maxMoves = 50_000;

/** A word, and the pieces that a narrow column cut it into. */
type Word = Token & { readonly pieces: Token[] };

/** `joined` are the pieces of the words that are whole again. */
export function movesBetween(
  stored: readonly TextPage[],
  fresh: readonly TextPage[],
): { moves: Move[]; joined: string[] } {
  const now = linesOf(fresh);
  const old = withCutWordsJoined(linesOf(stored), new Set(now.flat().map(({ text }) => text)));
  const pairs = pairsOf(old, now);
  const moves: Move[] = [];
  for (const word of now.flat()) {
    let x = word.x;
    for (const piece of pairs.get(word)?.pieces ?? []) {
      const move = {
        page: piece.page + 1,
        baseline: piece.baseline,
        toPage: word.page + 1,
        dx: x - piece.x,
        dy: word.baseline - piece.baseline,
      };
      const last = moves.at(-1);
      const continues = last && Object.entries(move).every(([key, value]) => last[key as keyof Move] === value);
      if (continues) last.end = endOf(piece);
      else moves.push({ ...move, start: piece.x, end: endOf(piece) });
      x += piece.text.length * character;
    }
  }
  const joined = old.flat().flatMap(({ pieces }) => (pieces.length > 1 ? pieces.map(({ text }) => text) : []));
  return { moves: moves.length > maxMoves ? [] : moves, joined };
}

/**
 * The stored word for each new one. Rows keep their order but their cells may not, which misleads an alignment. So a word
 * that occurs as often as before is paired by counting, and any other only together with a neighbour.
 */
function pairsOf(old: Word[][], now: Word[][]): Map<Word, Word> {
  const [before, after] = [old.flat(), now.flat()];
  const aligned = align(old, now);
  const places = new Map(before.map((word, i) => [word, i]));
  const pairs = new Map<Word, Word>();
  for (const [i, word] of after.entries()) {
    const own = aligned.get(word);
    const isBeside = (step: number): boolean =>
      after[i + step]?.text === before[(places.get(own ?? word) ?? 0) + step]?.text;
    if (own && (isBeside(-1) || isBeside(1))) pairs.set(word, own);
  }
  const earlier = Map.groupBy(before, ({ text }) => text);
  for (const [text, words] of Map.groupBy(after, ({ text }) => text)) {
    const same = earlier.get(text) ?? [];
    if (same.length === words.length) for (const [i, word] of words.entries()) pairs.set(word, same[i] ?? word);
  }
  return pairs;
}

/** Cell by cell, as they are read. */
function linesOf(pages: readonly TextPage[]): Word[][] {
  const lines = [
    ...Map.groupBy(
      tokensOf(pages).map((token) => ({ ...token, pieces: [token] })),
      lineOf,
    ).values(),
  ];
  const keyed = lines.map((words) => {
    const { page = 0, baseline = 0, column = 0 } = words[0] ?? {};
    const border = pages[page]?.strokes?.find(([, top, , bottom]) => top < baseline && baseline < bottom);
    return { words, page, top: border?.[1] ?? baseline, column };
  });
  return keyed.sort((a, b) => a.page - b.page || a.top - b.top || a.column - b.column).map(({ words }) => words);
}

/** A cell's line may end within a word that goes on for several lines, also on the next page. */
function withCutWordsJoined(lines: Word[][], whole: ReadonlySet<string>): Word[][] {
  for (const column of Map.groupBy(lines, ([first]) => first?.column).values())
    for (const [i, line] of column.entries()) {
      const last = line.at(-1);
      const pieces = last?.column ? [last] : [];
      for (const [first, second] of last?.column ? column.slice(i + 1, i + 6) : []) {
        if (!first || !last) break;
        pieces.push(first);
        const text = pieces.map((piece) => piece.text).join('');
        if (whole.has(text) && !pieces.every((piece) => whole.has(piece.text))) {
          line[line.length - 1] = { ...last, text, pieces };
          for (const next of column.slice(i + 1, i + pieces.length)) next.shift();
          break;
        }
        if (second) break;
      }
    }
  return lines;
}
