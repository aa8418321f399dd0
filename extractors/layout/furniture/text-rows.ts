// Keeps a row together where only a part of it was taken for furniture, because other pages have a like part in its place.
//
//   Thursday,     February     13,     2025       ← stretched, so that each word is a line, and "13," a page number
//   Harbour master      04/17/2019      on leave  ← a cell, where the next page has a date too
import type { FurnitureKind, Line } from '../model.ts';
import type { Row } from '../rows.ts';
import { hasText } from './inner-furniture.ts';
import { isRecognised } from './running-keys.ts';

/** Updates `found`. A stretched row is furniture only if it recurs word for word. */
export function keepRowsWhole(rows: readonly Row[], found: Map<Line, FurnitureKind>): void {
  const isText = (line: Line): boolean => !found.has(line) && hasText(line);
  const divided = rows.filter(({ lines }) => lines.some((line) => found.has(line)) && lines.some(isText));
  for (const copies of Map.groupBy(divided.filter(isStretched), textOf).values())
    for (const line of copies.flatMap(({ lines }) => lines))
      if (copies.length > 1) found.set(line, 'running-line');
      else found.delete(line);
  for (const { lines } of divided)
    // OCR reads logos and stamps as words on both sides of a header.
    for (const line of lines.slice(lines.findIndex(isText), lines.findLastIndex(isText)))
      if (found.get(line) === 'running-line' && !isRecognised(line)) found.delete(line);
}

function isStretched({ lines }: Row): boolean {
  const hasComma = lines.slice(0, -1).some(({ text }) => /[\p{L}\d],$/u.test(text));
  return hasComma && lines.length > 2 && lines.every(({ words }) => words.length === 1);
}

const textOf = ({ lines }: Row): string => lines.map(({ text }) => text).join(' ');
