// Keeps a row together where only a part of it was taken for furniture, because other pages have a like part in its place.
//
//   Thursday,     February     13,     2025       ← stretched, so that each word is a line, and "13," a page number
//   Harbour master      04/17/2019      on leave  ← a cell, where the next page has another date
import type { FurnitureKind, Line } from '../model.ts';
import type { Row } from '../rows.ts';
import { layoutThresholds as t } from '../thresholds.ts';
import { hasText } from './inner-furniture.ts';
import type { PageRows } from './page-labels.ts';
import { isRecognised } from './running-keys.ts';

/** Updates `found`. What recurs word for word stays furniture, as it may be a stamp such as "Confidential". */
export function keepRowsWhole(pages: readonly PageRows[], found: Map<Line, FurnitureKind>): void {
  const isText = (line: Line): boolean => !found.has(line) && hasText(line);
  const divided = pages.flatMap(({ rows }) =>
    rows.filter(({ lines }) => lines.some((line) => found.has(line)) && lines.some(isText)),
  );
  const byText = Map.groupBy(found.keys(), ({ text }) => text);
  for (const copies of Map.groupBy(divided.filter(isStretched), textOf).values())
    for (const line of copies.flatMap(({ lines }) => lines))
      if (copies.length >= Math.max(2, t.furnitureShare * pages.length)) found.set(line, 'running-line');
      else found.delete(line);
  for (const { lines } of divided)
    for (const line of lines.slice(lines.findIndex(isText), lines.findLastIndex(isText))) {
      const isOwn = /\d/u.test(line.text) && byText.get(line.text)?.length === 1;
      // OCR reads logos as words on both sides of a header.
      if (isOwn && found.get(line) === 'running-line' && !isRecognised(line)) found.delete(line);
    }
}

/** Single words, with a comma beside a number. */
function isStretched(row: Row): boolean {
  const { lines } = row;
  return lines.length > 2 && lines.every(({ words }) => words.length === 1) && /\d, |\p{L}, \d/u.test(textOf(row));
}

const textOf = ({ lines }: Row): string => lines.map(({ text }) => text).join(' ');
