// Closes the gaps in the rows of a scan that separate no cells: a typist's extra spaces, justified text, and lost words.
//
//   The treasurer reported that the roof had been
//   repaired.      The bill      paid in May, and      ← no other row has these gaps
//   the tenants have been told.

import { runsOf } from '#extractors/text/runs.ts';
import type { PageModel } from '#schemas/pages.ts';
import { hasVerticalRule, wordsOfLines } from '../geometry/measures.ts';
import { isProse } from '../line-measures.ts';
import { lineOf } from '../lines.ts';
import { type Line, right } from '../model.ts';
import { isScan, median } from './scan.ts';
import { scanGapThresholds as t } from './thresholds.ts';

interface Row {
  readonly lines: Line[];
}

/** Given the rows of a page from top to bottom, returns them with such gaps closed. */
export function joinScannedGaps<R extends Row>(page: PageModel, rows: readonly R[]): readonly R[] {
  if (!isScan(page)) return rows;
  const joined = [...rows];
  // Down and then up, since a row that has been joined is evidence for both its neighbours.
  for (const at of [...rows.keys(), ...[...rows.keys()].reverse()]) {
    const row = joined[at];
    if (!row) continue;
    const runs = runsOf(row.lines, (left, next) => !isRuled(page, left, next) && isSpace(joined, at, left, next));
    if (runs.length < row.lines.length)
      joined[at] = { ...row, lines: runs.map((run) => lineOf(page, wordsOfLines(run))) };
  }
  return joined;
}

function isRuled({ rules }: PageModel, left: Line, next: Line): boolean {
  const middle = next.baseline - next.size / 3;
  return hasVerticalRule(rules, right(left.box) - 1, next.box[0] + 1, middle, middle);
}

function isSpace(rows: readonly Row[], at: number, left: Line, next: Line): boolean {
  // A label or a number keeps its cell.
  if (left.text.endsWith(':') || !/\p{L}{2}/u.test(left.text)) return false;
  const gap = (next.box[0] - right(left.box)) / next.size;
  const crossings = [rows[at - 1], rows[at + 1]].filter((row) => row?.lines.some((line) => crosses(line, left, next)));
  const goesOn = /^\p{Ll}/u.test(next.text);
  if (crossings.length === 2) return gap <= (goesOn ? t.longWordEm : t.shortWordEm);
  const isStretched = crossings.length > 0 && gap <= t.shortWordEm && isEven(rows[at]?.lines ?? [], gap * next.size);
  if (isInColumn(rows, at, next)) return isStretched && goesOn;
  if (isStretched) return true;
  if (crossings.length > 0) return gap <= (goesOn ? t.longWordEm : t.spacesEm);
  return gap <= t.spacesEm && (goesOn || /[.,;!?]$/u.test(left.text));
}

/** A line directly above or below has text where the gap is. */
function crosses({ box, baseline }: Line, left: Line, next: Line): boolean {
  const isNear = Math.abs(baseline - next.baseline) < t.neighbourEm * next.size;
  return isNear && box[0] < right(left.box) && right(box) > next.box[0];
}

/** A cell of a nearby row begins or ends where this one does. */
function isInColumn(rows: readonly Row[], at: number, cell: Line): boolean {
  const near = [...rows.slice(Math.max(0, at - t.alignedRows), at), ...rows.slice(at + 1, at + 1 + t.alignedRows)];
  const isAt = (one: number, other: number): boolean => Math.abs(one - other) < t.alignedEm * cell.size;
  return near.some(({ lines }) =>
    lines.some(({ box }, i) => isAt(box[0], cell.box[0]) || (i > 0 && isAt(right(box), right(cell.box)))),
  );
}

/** The gap (points) is hardly wider than most of its row. */
function isEven(lines: readonly Line[], gap: number): boolean {
  const words = wordsOfLines(lines);
  const gaps = words.slice(1).map(({ box }, i) => box[0] - right(words[i]?.box ?? box));
  return gaps.length > 1 && gap <= t.evenGap * (median(gaps) ?? 0);
}

/**
 * Gives a list its own row where a typist began it beside the end of the sentence that leads to it:
 *
 *   The treasurer retired, and the following officers
 *   were elected:        A. Holm, President
 */
export function withListsBelow<R extends Row>(rows: readonly R[]): R[] {
  return rows.flatMap((row, at) => {
    if (!row.lines[0]?.scanned) return row;
    const [[lead, entry, more], [above, beside]] = [row.lines, rows[at - 1]?.lines ?? []];
    if (!lead || !entry || more || !above || beside || !/^\p{Ll}.{0,80}:$/u.test(lead.text)) return row;
    return isProse(above) && crosses(above, lead, entry)
      ? [lead, entry].map((line) => ({ ...row, lines: [line] }))
      : row;
  });
}
