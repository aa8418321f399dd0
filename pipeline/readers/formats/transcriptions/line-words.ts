// Replaces the words of a line. Those that stay keep their places, so that anchors still find them.
//
//   to  Jens  Hohn  for  [?]
//   to  Jens  Holm  for  the roof
import { bigramDice } from '#extractors/annotations/anchor.ts';
import { quarterTurn, turnedBox } from '#extractors/layout/geometry/rotation.ts';
import { enclosing, round } from '#extractors/layout/model.ts';
import { withinOneEdit } from '#extractors/text/similarity.ts';
import type { Box, PageModel, Word } from '#schemas/pages.ts';

/** From this similarity, a word is another spelling of the one that it replaces. */
const minSimilarity = 0.6;
/** In character widths. */
const wordGap = 0.6;

/** The words of each line of a page whose lines are numbered, by its index. */
export function transcribedWords({ words }: PageModel): Map<number, Word[]> {
  return Map.groupBy(
    words.filter(({ line }) => line !== undefined),
    ({ line = 0 }) => line,
  );
}

/** As a reviewer edits them. */
export const writtenWords = ({ styles }: PageModel, words: readonly Word[]): string[] =>
  words.map(({ text, style }) => (styles[style]?.struck ? `⟦${text}⟧` : text));

/** From the index of each word of `after` that is kept or respelled to its index in `before`, in order. */
export function alignWords(before: readonly string[], after: readonly string[]): Map<number, number> {
  const empty = { score: 0, pairs: [] as [number, number][] };
  let above: (typeof empty)[] = [];
  for (const [i, old] of before.entries()) {
    const row: typeof above = [];
    for (const [k, word] of after.entries()) {
      const gain = old === word ? 3 : Number(withinOneEdit(old, word) || bigramDice(old, word) >= minSimilarity);
      const [left = empty, up = empty, { score, pairs } = empty] = [row[k - 1], above[k], above[k - 1]];
      const best = left.score > up.score ? left : up;
      row.push(score + gain > best.score ? { score: score + gain, pairs: [...pairs, [k, i]] } : best);
    }
    above = row;
  }
  return new Map(above.at(-1)?.pairs);
}

/** `line` are words of `page`, and `corrected` is the number of the correction. */
export function withLineText(page: PageModel, line: readonly Word[], text: string, corrected: number): PageModel {
  const [before, after] = [writtenWords(page, line), text.split(' ').filter(Boolean)];
  const styles = [...page.styles];
  const lineBox = line[0]?.lineBox ?? enclosing(line.map(({ box }) => box));
  const replaced = runsOf(before, after).flatMap(({ from, to, texts }) => {
    const old = line.slice(from, to);
    const [first] = old;
    if (!first || before.slice(from, to).join(' ') === texts.join(' ')) return old;
    const marked = old.some(({ underMarker }) => underMarker) && ({ underMarker: true } as const);
    return spread(page, old, texts).map(({ text: written, box }): Word => {
      const struck = /^⟦([^⟦⟧]{1,1000})⟧$/u.exec(written)?.[1];
      const own = styles[first.style];
      const style =
        own && !own.struck !== !struck ? styles.push({ ...own, struck: struck ? true : undefined }) - 1 : first.style;
      return {
        ...first,
        ...marked,
        text: struck ?? written,
        box,
        style,
        corrected,
        ...(texts.length > 1 && { lineBox }),
      };
    });
  });
  // The reviewer has read the whole line.
  const checked = replaced.map((word) => {
    const { garbled, ...rest } = word;
    if (word.confidence !== undefined && word.confidence < 1) return { ...rest, confidence: 1 };
    return garbled ? rest : word;
  });
  const words = page.words.flatMap((word) => (word === line[0] ? checked : line.includes(word) ? [] : word));
  return { ...page, styles, words, hasCorrectedLines: true };
}

/** The shortest runs of old words with the new ones in their place. An insertion or deletion joins its neighbour. */
function runsOf(before: readonly string[], after: readonly string[]): { from: number; to: number; texts: string[] }[] {
  const runs = [];
  let [from, start] = [0, 0];
  for (const [k, i] of alignWords(before, after))
    for (const by of [0, 1]) {
      const [to, end] = [i + by, k + by];
      if (to <= from || end <= start || to === before.length || end === after.length) continue;
      runs.push({ from, to, texts: after.slice(start, end) });
      [from, start] = [to, end];
    }
  return [...runs, { from, to: before.length, texts: after.slice(start) }];
}

/** Divides the place of the old words among the new ones by their length. */
function spread(page: PageModel, old: readonly Word[], texts: readonly string[]): Pick<Word, 'text' | 'box'>[] {
  const turned = old[0]?.turned ?? 0;
  const boxes = old.map(({ box }) => turnedBox(page, box, quarterTurn(360 - turned)));
  const whole = enclosing(boxes);
  const frame = turned % 180 ? { width: page.height, height: page.width } : page;
  const pitch = whole[2] / (texts.join('').length + wordGap * (texts.length - 1));
  // A wider gap than in the old text could be taken for one between columns.
  const gap = wordGap * Math.min(pitch, whole[2] / old.map(({ text }) => text).join(' ').length);
  const advance = (whole[2] - gap * (texts.length - 1)) / texts.join('').length;
  let left = whole[0];
  return texts.map((text) => {
    const [, y, , height] = boxes.findLast(([x]) => x <= left) ?? whole;
    const box: Box = [round(left), y, round(advance * text.length), height];
    left += advance * text.length + gap;
    return { text, box: turnedBox(frame, box, turned) };
  });
}
