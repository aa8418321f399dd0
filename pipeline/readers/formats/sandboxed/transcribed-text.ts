// Places the lines of a transcription on an empty page, so that its columns, indents and gaps remain.
// The result decides the document's id, so it must not change.
import type { TranscribedLine, TranscribedPage, TranscribedWord } from '../transcriptions/model.ts';
import { pitch, printable, type TextPage, type TypedLine, a4 as t } from './text-pdf.ts';

interface Placed {
  readonly x: number;
  readonly y: number;
  readonly line: TranscribedLine;
}

const character = pitch * t.size;
/** In line distances: lines that differ less in height are one row. */
const sameRow = 0.35;
/** In characters: a wider gap between two words is kept. */
const columnGap = 3;
/** In points: the largest page that PDF allows. */
const maxSide = 14_400;

export interface TypedWord extends TypedLine {
  readonly word: TranscribedWord;
}

export function transcribedTextPage(page: TranscribedPage): TextPage {
  const typed = typedWords(page);
  if (!(Math.max(typed.width, typed.height) <= maxSide)) throw new Error('its lines do not fit on a page');
  return typed;
}

export function typedWords(page: TranscribedPage): TextPage & { readonly lines: readonly TypedWord[] } {
  const { placed, scaleX } = place(page);
  const lines: TypedWord[] = [];
  let right = 0;
  for (const row of rowsOf(placed)) {
    const baseline = t.margin + t.size + (row[0]?.y ?? 0);
    let x = Number(t.margin);
    for (const { x: start, line } of row.toSorted((a, b) => a.x - b.x)) {
      x = Math.max(x, t.margin + start);
      for (const [index, word] of line.words.entries()) {
        const { text: written, box, struck } = word;
        const [text, before] = [printable(written), line.words[index - 1]?.box];
        if (box && before && line.box && (box[0] - before[0] - before[2]) * scaleX > columnGap * character)
          x = Math.max(x + character, t.margin + start + (box[0] - line.box[0]) * scaleX);
        lines.push({ text, x, baseline, struck, word });
        x += ([...text].length + 1) * character;
      }
      right = Math.max(right, x);
      x += columnGap * character;
    }
  }
  const height = Math.max(t.height, (lines.at(-1)?.baseline ?? 0) + t.margin);
  const width = Math.max(t.width, right + t.margin);
  return { width, height, lines };
}

/** Scales each axis so that a typical line gets the width and distance of typed text. Without boxes, lines follow each other. */
function place({ regions, upwards }: TranscribedPage): { placed: Placed[]; scaleX: number } {
  const toY = ({ box = [0, 0, 0, 0], baseline = [] }: TranscribedLine): number =>
    (upwards ? -1 : 1) * (median(baseline.map(([, y]) => y)) ?? box[1] + (upwards ? 0.25 : 0.75) * box[3]);
  const boxed = regions.flatMap(({ lines }) => lines.flatMap((line) => (line.box ? { line, box: line.box } : [])));
  const lengthOf = ({ words }: TranscribedLine): number => words.map(({ text }) => text).join(' ').length;
  const steps = boxed.flatMap(({ line, box }, index) => {
    const step = toY(boxed[index + 1]?.line ?? line) - toY(line);
    return step > box[3] / 4 ? step : [];
  });
  const scaleX = character / (median(boxed.map(({ line, box }) => box[2] / lengthOf(line))) || character);
  const scaleY = t.leading / (median(steps) ?? (median(boxed.map(({ box }) => box[3])) || t.leading));
  const left = boxed.reduce((least, { box }) => Math.min(least, box[0]), Number.POSITIVE_INFINITY);
  const top = boxed.reduce((least, { line }) => Math.min(least, toY(line)), Number.POSITIVE_INFINITY);
  const placed: Placed[] = [];
  for (const { lines } of regions)
    for (const [index, line] of lines.entries()) {
      const { x, y } = placed.at(-1) ?? { x: 0, y: -2 * t.leading };
      if (line.box) placed.push({ line, x: (line.box[0] - left) * scaleX, y: (toY(line) - top) * scaleY });
      else placed.push({ line, x, y: y + (index === 0 ? 2 : 1) * t.leading });
    }
  return { placed, scaleX };
}

function rowsOf(placed: readonly Placed[]): Placed[][] {
  const rows: Placed[][] = [];
  for (const line of placed.toSorted((a, b) => a.y - b.y)) {
    const row = rows.at(-1);
    if (row?.[0] && line.y - row[0].y < sameRow * t.leading) row.push(line);
    else rows.push([line]);
  }
  return rows;
}

const median = (values: readonly number[]): number | undefined => values.toSorted((a, b) => a - b)[values.length >> 1];
