// Joins the words of a justified line whose spaces are as wide as the gaps between table cells.
//
//   The council asked the engineers for a second opinion on
//   the        longer         of        the         bridges.

import type { PageModel } from '#schemas/pages.ts';
import { gapsOf, hasVerticalRule, wordsOfLines } from './geometry/measures.ts';
import { lineOf, mostCommon } from './lines.ts';
import { type Line, right } from './model.ts';
import { layoutThresholds as t } from './thresholds.ts';

interface Row {
  readonly lines: Line[];
}

/** Given the rows of a page, returns them with each stretched row as one line. */
export function joinJustified<R extends Row>(page: PageModel, rows: readonly R[]): R[] {
  const full = rows.flatMap((row) => proseOf(row) ?? []);
  const from = mostCommon(full, (line) => Math.round(line.box[0]));
  const to = mostCommon(full, (line) => Math.round(right(line.box)));
  return rows.map((row, i) => {
    if (row.lines.length < 2) return row;
    const words = row.lines.flatMap((line) => line.words);
    const gaps = gapsOf({ words });
    const isInside = isInsideSentence(row, rows[i - 1], rows[i + 1]);
    // The first gap may be the tab after a list mark.
    if (!isInside && !areAlike(gaps.slice(1), t.justifiedGap)) return row;
    const line = lineOf(page, wordsOfLines(row.lines));
    const fillsPage =
      full.length >= t.justifiedSample &&
      Math.abs(line.box[0] - from) < t.indentPt &&
      Math.abs(right(line.box) - to) < t.indentPt &&
      gaps.length >= t.justifiedSample &&
      areAlike(gaps, t.justifiedGap);
    const isText =
      fillsPage || ((isInside || isInParagraph(line, rows[i - 1], rows[i + 1], full)) && !isRuled(page, line));
    return isText ? { ...row, lines: [line] } : row;
  });
}

function proseOf(row: Row | undefined): Line | undefined {
  const [line, other] = row?.lines ?? [];
  return line && !other && line.words.length >= t.proseWords ? line : undefined;
}

/** At any indent: evenly spaced words that end where other lines do, and continue the line above or run on below. */
function isInParagraph(line: Line, above: Row | undefined, below: Row | undefined, full: readonly Line[]): boolean {
  const endsAlike = (other: Line) => Math.abs(right(other.box) - right(line.box)) < t.justifiedEndPt;
  if (!full.some(endsAlike)) return false;
  const text = line.words.slice(listMark.test(line.words[0]?.word.text ?? '') ? 1 : 0);
  const gaps = gapsOf({ words: text });
  const lettered = text.filter(({ word }) => /\p{L}/u.test(word.text));
  if (gaps.length === 0 || !areAlike(gaps, t.evenGap) || 2 * lettered.length < text.length) return false;
  const indent = text[0]?.word.box[0] ?? 0;
  const isNeighbour = (other: Line) =>
    Math.abs(other.size - line.size) <= t.sameSizePt &&
    Math.abs(other.baseline - line.baseline) < t.cellLineEm * line.size &&
    Math.abs(other.box[0] - indent) < (proseOf({ lines: [other] }) ? t.deepIndentPt : t.hangPt);
  const before = proseOf(above);
  if (before && isNeighbour(before) && endsAlike(before) && !/[.:!?]$/u.test(before.text)) return true;
  const [after, beside] = below?.lines ?? [];
  return gaps.length > 1 && after !== undefined && !beside && isNeighbour(after) && !/[.:!?]$/u.test(line.text);
}

/** However uneven its gaps: the line above runs across them, and its sentence goes on to the line below. */
function isInsideSentence({ lines }: Row, above: Row | undefined, below: Row | undefined): boolean {
  const [first, last, before] = [lines[0], lines.at(-1), proseOf(above)];
  const [after, beside] = below?.lines ?? [];
  if (!first || !last || !before || !after || beside || right(before.box) < right(last.box) - t.hangPt) return false;
  const isNeighbour = ({ box, baseline }: Line): boolean =>
    Math.abs(box[0] - first.box[0]) < t.indentPt && Math.abs(baseline - first.baseline) < t.cellLineEm * first.size;
  const goesOn = [before, last].every(({ text }) => !/[.:;!?]$/u.test(text)) && /^\p{Ll}{2}/u.test(after.text);
  return goesOn && isNeighbour(before) && isNeighbour(after);
}

/** A bullet or number, which is followed by a tab rather than a space. */
const listMark = /^(?:[^\p{L}\p{N}]|o|\(?[\p{L}\d]{1,3}(?:\.\d{1,2}){0,3}[.)])$/u;

function areAlike(gaps: readonly number[], share: number): boolean {
  return gaps.length === 0 || Math.min(...gaps) > share * Math.max(...gaps);
}

/** A vertical rule crosses the line. */
function isRuled({ rules }: PageModel, { box, baseline }: Line): boolean {
  return hasVerticalRule(rules, box[0] + t.roundingPt, right(box) - t.roundingPt, baseline, box[1]);
}
