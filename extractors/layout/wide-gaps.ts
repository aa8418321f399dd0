// Rows of words → rows in which a text in capitals is one line, however wide its gaps are.
//
//   MOTION TO APPROVE THE MINUTES OF THE MEETING HELD ON
//   MAY 3 – B. EK      SECONDED: A. HOLM      ACCEPTED:
//   UNANIMOUS

import type { PageModel } from '#schemas/pages.ts';
import { wordsOfLines } from './geometry/measures.ts';
import { lineOf } from './lines.ts';
import { type Line, right } from './model.ts';
import { layoutThresholds as t } from './thresholds.ts';

interface Row {
  readonly lines: Line[];
}

/** Given the rows of a page, returns them with those joined to one line that go on from a full line in capitals, or lead to one. */
export function joinWideGaps<R extends Row>(page: PageModel, rows: readonly R[]): readonly R[] {
  if (!rows.some((row) => row.lines.length > 1 && isShouted(row))) return rows;
  const full = rows.filter((row) => row.lines.length === 1 || isShouted(row));
  const edge = full.reduce((most, { lines }) => Math.max(most, ...lines.map((line) => right(line.box))), 0);
  const joined: R[] = [];
  rows.forEach((row, i) => {
    const isText =
      row.lines.length > 1 && isShouted(row) && (goesOn(joined.at(-1), row, edge) || leadsOn(row, rows[i + 1], edge));
    joined.push(isText ? { ...row, lines: [lineOf(page, wordsOfLines(row.lines))] } : row);
  });
  return joined;
}

/** In bold and without small letters. */
function isShouted({ lines }: Row): boolean {
  return lines.every(({ bold, text }) => bold && !/\p{Ll}/u.test(text));
}

/** The line above had no room for the first word of the row. */
function goesOn(above: Row | undefined, row: Row, edge: number): boolean {
  const [line, other] = above?.lines ?? [];
  return line !== undefined && !other && isShouted({ lines: [line] }) && isWrapped(line, row.lines[0], edge);
}

/** A label at the end of the row, for whose value it had no room. */
function leadsOn(row: Row, below: Row | undefined, edge: number): boolean {
  const [last, first] = [row.lines.at(-1), row.lines[0]];
  const next = below?.lines[0];
  if (!last?.text.endsWith(':') || !first || !next || !below || !isShouted(below)) return false;
  return Math.abs(first.box[0] - next.box[0]) < t.indentPt && isWrapped(last, next, edge);
}

function isWrapped(above: Line, next: Line | undefined, edge: number): boolean {
  const word = next?.words[0]?.word;
  if (!word || next.baseline - above.baseline > t.linePitchEm * above.size) return false;
  return right(above.box) + t.blankEm * above.size + word.box[2] > edge - t.edgeEm * above.size;
}
