// Assigns item numbers from docket rows (number, body, date) to the adjacent headings.
//
//   Saknr     Utval           Type   Dato             Board of health   § 61   26.04.2023
//   029/2016  Formannskapet   PS     14.04.2016       The new clinic                        ← title
//   Sakshandsamar  Arkivsaknr.
//   A. Holm        16/12
//   Godkjenning av møtebok                            ← title
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { type Block, type Layout, sameRow } from '#extractors/layout/model.ts';
import { type NumberMark, numberMark } from '#extractors/layout/number-marks.ts';
import { partCount } from '#extractors/text/characters.ts';
import { findDates } from '#extractors/text/dates.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Candidate } from '../headings/heading.ts';
import { bodyNameAt } from '../outline/lead-lines.ts';
import { sectionLabel } from '../sections/labels.ts';
import { headingPoints, segmentThresholds as t } from '../thresholds.ts';
import { isAloneInRow } from './lone-cells.ts';

interface DocketRow {
  /** Block index range; the end is exclusive. */
  readonly from: number;
  readonly to: number;
  readonly mark: NumberMark;
  readonly number: Span;
}

/**
 * Gives unnumbered headings the number of the docket row above or below, and drops candidates inside such
 * rows. If several rows list the case history, the last has the number. A repeated row is a page header.
 */
export function withDocketNumbers(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  candidates: readonly Candidate[],
): readonly Candidate[] {
  const rows = docketRows(layout, folded, lexicon);
  if (rows.length === 0) return candidates;
  const isInRow = ({ at }: Candidate) => rows.some(({ from, to }) => at >= from && at < to);
  const plain = candidates.filter((candidate) => !candidate.mark && !isInRow(candidate));
  const isLabel = (block: Block) => sectionLabel(layout, folded, lexicon, block) !== null;
  const rowOf = new Map<Candidate, DocketRow>();
  const numbers = new Set<string>();
  for (const row of rows) {
    const title = numbers.has(row.mark.text) ? undefined : titleBeside(layout, row, plain, isLabel);
    if (!title) continue;
    rowOf.set(title, row);
    numbers.add(row.mark.text);
  }
  if (rowOf.size === 0) return candidates;
  return candidates
    .filter((candidate) => !isInRow(candidate) && !repeats(folded, candidate, numbers))
    .map((candidate) => {
      const row = rowOf.get(candidate);
      return row ? numbered(layout, candidate, row) : candidate;
    });
}

/** Short rows that contain a lone number, a body name and a date. */
function docketRows(layout: Layout, folded: string, lexicon: Lexicon): DocketRow[] {
  const rows: DocketRow[] = [];
  const { blocks } = layout;
  for (let from = 0, to = 1; from < blocks.length; from = to, to++) {
    const first = blocks[from];
    if (!first?.cell || first.contents) continue;
    for (let next = blocks[to]; next && sameRow(first, next); next = blocks[to]) to++;
    const cells = blocks.slice(from, to);
    const end = cells.at(-1)?.end ?? first.end;
    if (cells.length < t.docketCells || end - first.start > t.excerptHeadChars) continue;
    const texts = cells.map((cell) => folded.slice(cell.start, cell.end).trim());
    const numberAt = texts.findIndex((text) => loneNumber(text, lexicon) !== null);
    const mark = loneNumber(texts[numberAt] ?? '', lexicon);
    const cell = cells[numberAt];
    const isOfBody = texts.some((text) => bodyNameAt(text, lexicon));
    const isOfDay = texts.some((text) => isDay(text, lexicon));
    if (!mark || !cell || !isOfBody || !isOfDay) continue;
    rows.push({ from, to, mark, number: { start: cell.start + mark.numberStart, end: cell.start + mark.numberEnd } });
  }
  return rows;
}

function loneNumber(text: string, lexicon: Lexicon): NumberMark | null {
  if (text.length > t.docketNumberChars || isDay(text, lexicon)) return null;
  const mark = numberMark(text, lexicon);
  const isNumber = mark && mark.end >= text.length && (mark.numeral === 'compound' || mark.numeral === 'arabic');
  return isNumber ? mark : null;
}

function isDay(text: string, { calendar }: Lexicon): boolean {
  return findDates(text, calendar).some(({ start, end }) => start === 0 && end >= text.length - 1);
}

/** The first heading below the row, skipping cells and short lines only; else the one right above its table. */
function titleBeside(
  { blocks }: Layout,
  { from, to }: DocketRow,
  plain: readonly Candidate[],
  isLabel: (block: Block) => boolean,
): Candidate | undefined {
  const titleAt = new Map(plain.map((candidate) => [candidate.at, candidate]));
  const search = (indices: readonly number[]) => {
    for (const at of indices) {
      const block = blocks[at];
      if (!block || (isAloneInRow({ blocks }, at) && isLabel(block))) return undefined;
      const title = titleAt.get(at);
      if (title && !title.runIn) return title;
      if (partCount(block.lines.map(({ text }) => text).join(' ')) > t.titleLineWords) return undefined;
    }
    return undefined;
  };
  const places = Array.from({ length: t.docketBlocks }, (_, i) => i);
  return search(places.map((i) => to + i)) ?? search(places.map((i) => from - 1 - i));
}

/** `Formannskapet – 029/2016`: a plain heading that names the item again. */
function repeats(folded: string, { mark, title }: Candidate, numbers: ReadonlySet<string>): boolean {
  if (mark) return false;
  const words = folded.slice(title.start, title.end).match(/[\d/.-]{3,20}/gu) ?? [];
  return words.some((word) => word.includes('/') && numbers.has(word));
}

function numbered({ blocks }: Layout, title: Candidate, { from, mark, number }: DocketRow): Candidate {
  const start = Math.min(title.heading.start, headsOf(blocks, from)?.start ?? number.start);
  return {
    ...title,
    mark,
    number,
    score: title.score + headingPoints.itemWord,
    heading: { start, end: title.heading.end },
  };
}

/** The first cell of the row, or of the row of column headers above it. */
function headsOf(blocks: readonly Block[], from: number): Block | undefined {
  const first = blocks[from];
  const isHead = ({ cell, lines }: Block) =>
    cell?.table === first?.cell?.table &&
    cell?.row === (first?.cell?.row ?? 0) - 1 &&
    lines.every(({ text }) => !/\d/u.test(text));
  const heads = blocks.slice(Math.max(0, from - t.docketBlocks), from).filter(isHead);
  return heads[0] ?? first;
}
