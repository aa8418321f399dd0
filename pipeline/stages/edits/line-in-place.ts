// Finds a corrected line of a scan by its place, when OCR no longer reads the words that the reviewer replaced.
import { bigramDice } from '#extractors/annotations/anchor.ts';
import { isSameInk } from '#extractors/annotations/scan-places.ts';
import { centreIn } from '#extractors/judgement/pictures.ts';
import { enclosing, round } from '#extractors/layout/model.ts';
import { transcribedWords, withLineText } from '#pipeline/readers/formats/transcriptions/line-words.ts';
import type { LineChange } from '#schemas/edits/line-change.ts';
import type { Box, PageModel, Word } from '#schemas/pages.ts';

/** The share of a word's height that lies above its baseline. */
const ascent = 0.8;

const boxOf = (words: readonly Word[]): Box => enclosing(words.map(({ box }) => box));
const textOf = (words: readonly Word[]): string => words.map(({ text }) => text).join(' ');

/** `page` has numbered lines. A line that is not read any more is added. Null if the line is not upright. */
export function withLineInPlace(page: PageModel, change: LineChange, number: number): PageModel | null {
  const lines = [...transcribedWords(page).values()];
  const isInside = ({ box }: Word): boolean => centreIn(box, change.box);
  const touched = lines.filter((line) => line.some(isInside));
  if (touched.flat().some(({ turned }) => turned)) return null;
  const row = rowOf(touched, change.box, isInside);
  if (row.length > 0) return withLineText(page, withTypedEnds(row, change.text, isInside), change.text, number);
  if (change.text === '') return page;
  const added = placeholder(lines.flat(), change.box);
  return added && withLineText({ ...page, words: [...page.words, added] }, [added], change.text, number);
}

/**
 * The lines side by side that fill the box, as one list from left to right. The box of a sloping line also touches the
 * lines above and below it, but less.
 */
function rowOf(lines: readonly Word[][], box: Box, isInside: (word: Word) => boolean): Word[] {
  const offCentre = (line: readonly Word[]): number => {
    const [, y, , height] = boxOf(line.filter(isInside));
    return Math.abs(y + height / 2 - box[1] - box[3] / 2);
  };
  const chosen: Word[][] = [];
  for (const line of lines.toSorted((one, other) => offCentre(one) - offCentre(other))) {
    const [x, , width] = boxOf(line);
    if (!chosen.some((other) => isSameInk(boxOf(other), [x, box[1] - box[3], width, 3 * box[3]]))) chosen.push(line);
  }
  return chosen.flat().sort((one, other) => one.box[0] - other.box[0]);
}

/** The words in the box, and those beside it that OCR had missed and the reviewer typed. */
function withTypedEnds(row: readonly Word[], text: string, isInside: (word: Word) => boolean): Word[] {
  let [from, to] = [row.findIndex(isInside), row.findLastIndex(isInside) + 1];
  const score = (start: number, end: number): number =>
    text === '' ? 0 : bigramDice(textOf(row.slice(start, end)), text);
  for (let start = from - 1; start >= 0; start--) if (score(start, to) > score(from, to)) from = start;
  for (let end = to + 1; end <= row.length; end++) if (score(from, end) > score(from, to)) to = end;
  return row.slice(from, to);
}

/** A word that fills the box, in the style of the nearest one. */
function placeholder(words: readonly Word[], [x, y, width, height]: Box): Word | null {
  const [nearest] = words.toSorted((one, other) => Math.abs(one.box[1] - y) - Math.abs(other.box[1] - y));
  if (!nearest || nearest.turned) return null;
  const { style, confidence, hidden, box } = nearest;
  const top = y + (height - box[3]) / 2;
  return {
    text: '\ufffd',
    box: [x, round(top), width, box[3]],
    baseline: round(top + ascent * box[3]),
    style,
    line: words.reduce((max, { line = 0 }) => Math.max(max, line), 0) + 1,
    ...(confidence !== undefined && { confidence }),
    ...(hidden && { hidden }),
  };
}
