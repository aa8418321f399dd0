// Blocks whose lines are filled up with strokes → the same blocks without them.
//
//   ----Item 2 – Report of the chair.------------------    ← nothing can be written in afterwards
//   ----The chair told of the works.-------------------
import type { PageModel, Word } from '#schemas/pages.ts';
import { lineOf } from '../lines.ts';
import type { Block, Line } from '../model.ts';

/** Strokes at an end of a line: so many that no dash or rule of a sentence is meant. Those around a ditto mark belong to it. */
const fillAtEnd = /(?<![-–—]\s?["„“”″〃]\s?[-–—\s]{0,300})(?:[-–—=_~]\s?){4,300}$/u;
const strokes = '-–—=_~';
const fillAtStart = /^(?![-–—\s]{1,300}["„“”″〃]\s?[-–—])(?:[-–—=~]\s?){3,300}/u;

/** True where a line is filled up behind its text: a paragraph ends there. */
export function isFilledUp(text: string): boolean {
  return strokes.includes(text.trimEnd().slice(-1)) && fillAtEnd.test(text.slice(-300)) && /[\p{L}\p{N}]/u.test(text);
}

/** True where strokes stand before the text of a line: a paragraph begins there. */
export function opensFilled(text: string): boolean {
  return fillAtStart.test(text) && /[\p{L}\p{N}]/u.test(text);
}

/** Given blocks, returns them without the strokes that fill their lines up; a line of strokes alone parts texts and stays. */
export function withoutFillers(pages: readonly PageModel[], blocks: readonly Block[]): Block[] {
  return blocks.map((block) => {
    if (!block.lines.some(({ text }) => isFilledUp(text) || opensFilled(text))) return block;
    return { ...block, lines: block.lines.flatMap((line) => bareLine(pages, line)) };
  });
}

function bareLine(pages: readonly PageModel[], line: Line): Line[] {
  const page = pages[line.page - 1];
  const end = line.text.length - (fillAtEnd.exec(line.text.slice(-300))?.[0].length ?? 0);
  const start = Math.min(end, fillAtStart.exec(line.text)?.[0].length ?? 0);
  if (!page || (start === 0 && end === line.text.length)) return [line];
  let at = 0;
  const words = line.words.flatMap(({ word }, i) => {
    const from = at;
    at += word.text.length + 1;
    const beside = line.words[i - 1]?.word.style ?? line.words[i + 1]?.word.style ?? word.style;
    return cut(word, Math.max(0, start - from), Math.min(word.text.length, end - from), beside);
  });
  return words.length > 0 ? [lineOf(page, words)] : [];
}

/** The part of a word between two of its letters, in the style `beside` it if it was mostly strokes; none where nothing is left. */
function cut(word: Word, from: number, to: number, beside: number): Word[] {
  const text = word.text.slice(from, Math.max(from, to)).trim();
  if (text === '' || text === word.text) return text === '' ? [] : [word];
  const advance = word.box[2] / word.text.length;
  const [x, y, , height] = word.box;
  const style = text.length < word.text.length / 2 ? beside : word.style;
  return [{ ...word, text, style, box: [x + from * advance, y, text.length * advance, height] }];
}
