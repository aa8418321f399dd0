// Finds the headers, footers and page numbers of a scan that are not read alike on any two pages.
//
//   Harbour Board, 3 May 1961      Page 2
//   Harhour Boarcl. 3 Mav 196l     Paqe 3
import { isProse, opensEntry } from '../line-measures.ts';
import { enclosing, type FurnitureKind, type Line, right } from '../model.ts';
import type { Row } from '../rows.ts';
import { scanHeaderThresholds as t } from '../scans/thresholds.ts';
import { layoutThresholds } from '../thresholds.ts';
import type { PageRows } from './page-labels.ts';
import { isMisread, runningKey } from './running-keys.ts';

type Edge = 'top' | 'bottom';

/** Given the furniture found so far, returns more. */
export function scannedFurniture(
  pages: readonly PageRows[],
  found: ReadonlyMap<Line, FurnitureKind>,
): [Line, FurnitureKind][] {
  const scans = pages.filter(({ rows }) => rows[0]?.lines[0]?.scanned);
  const isOpen = ({ lines }: Row): boolean => lines.some((line) => !found.has(line));
  const bodies = scans.map((page) => ({ ...page, rows: page.rows.filter(isOpen) }));
  const marked = (kind: FurnitureKind, rows: readonly Row[]): [Line, FurnitureKind][] =>
    rows.flatMap(({ lines }) => lines.filter((line) => !found.has(line))).map((line) => [line, kind]);
  const interrupting = bodies.flatMap((page, i) => withinSentence(bodies[i - 1], page));
  return [
    ...marked('running-line', [...repeatedRows(scans, 'top'), ...repeatedRows(scans, 'bottom'), ...interrupting]),
    ...marked('page-number', bodies.flatMap(misreadNumbers)),
  ];
}

/** The few rows in the margin zone that stand apart from the text, from the edge inwards. */
function marginRows({ rows, height }: PageRows, edge: Edge): Row[] {
  const outer = (edge === 'top' ? rows : rows.toReversed()).slice(0, t.rows + 1);
  const last = outer.findLastIndex(({ baseline, size }, i) => {
    const depth = edge === 'top' ? baseline : height - baseline;
    const gap = Math.abs((outer[i + 1]?.baseline ?? baseline) - baseline);
    return depth < layoutThresholds.furnitureZone * height && gap > t.apartEm * size;
  });
  return outer.slice(0, last + 1);
}

function textOf({ lines }: Row): string {
  return lines.map(({ text }) => text).join(' ');
}

/** Rows that most pages nearby have in about the same words and place. That of the first page is its title. */
function repeatedRows(pages: readonly PageRows[], edge: Edge): Row[] {
  const keyed = pages.map((page) =>
    marginRows(page, edge)
      .filter((row) => !isText(textOf(row)))
      .map((row) => ({ row, key: runningKey({ text: textOf(row), source: 'ocr' }).replaceAll(' ', '') }))
      .filter(({ key }) => key.length >= t.minLength),
  );
  return pages.flatMap(({ page, height }, i) => {
    if (page === 1 && edge === 'top') return [];
    const near = keyed.slice(Math.max(0, i - t.nearPages), i + t.nearPages + 1);
    const needed = Math.max(2, layoutThresholds.furnitureShare * near.length);
    return (keyed[i] ?? []).flatMap(({ row, key }) => {
      const isSame = (other: { row: Row; key: string }): boolean =>
        Math.abs(other.row.baseline - row.baseline) < layoutThresholds.sheetDrift * height &&
        isMisread(key, other.key, t.misreadShare);
      return near.filter((others) => others.some(isSame)).length >= needed ? row : [];
    });
  });
}

/** Minutes also repeat their sentences, labels and item headings, and these may happen to be at the edge of a page. */
function isText(text: string): boolean {
  return opensEntry(text) || /^(?:\p{Ll}|\S{0,2} ?\d{1,3}\.? \p{Lu})|(?:\p{Ll}{3}\.|:)$/u.test(text);
}

/** The short rows between the halves of a sentence that goes on over the break of a page. */
function withinSentence(before: PageRows | undefined, page: PageRows): Row[] {
  if (before?.page !== page.page - 1) return [];
  const isShort = ({ lines }: Row): boolean => lines.every(({ text }) => !/(?:(?:^| )\p{Ll}{2,30},?){3}/u.test(text));
  const shortRows = (rows: readonly Row[]): Row[] => rows.filter((_, i) => rows.slice(0, i + 1).every(isShort));
  const [foot, head] = [shortRows(marginRows(before, 'bottom')), shortRows(marginRows(page, 'top'))];
  const [last, first] = [before.rows.at(-1 - foot.length)?.lines, page.rows[head.length]?.lines];
  const [above, below] = [last?.length === 1 && last[0], first?.length === 1 && first[0]];
  if (!above || !below || !isProse(above) || !/^\p{Ll}{2}/u.test(below.text)) return [];
  // In double-spaced text, the short lines of the sentence itself stand apart too.
  const rows = [...foot, ...head];
  const isWrapped = (row: Row): boolean => /^\p{Ll}{3}|,$/u.test(textOf(row)) || opensEntry(textOf(row));
  return rows.some(isWrapped) ? [] : rows.filter((row) => isHeader(row, below));
}

/** It has a number, or does not begin where the text does. */
function isHeader(row: Row, text: Line): boolean {
  return (
    /\d/u.test(textOf(row)) || row.lines.some(({ box }) => Math.abs(box[0] - text.box[0]) > layoutThresholds.hangPt)
  );
}

/** `-2-` read as `«2a` or `=e=`, centred above or below the text. A centred `§ 2`, `2.` or `II` is a heading. */
function misreadNumbers(page: PageRows): Row[] {
  const box = enclosing(page.rows.flatMap(({ lines }) => lines.map((line) => line.box)));
  return [page.page > 1 ? marginRows(page, 'top')[0] : undefined, marginRows(page, 'bottom')[0]].flatMap((row) => {
    const [line, more] = row?.lines ?? [];
    if (!row || !line || more || line.text.length > t.numberLength) return [];
    const isCentred = Math.abs(line.box[0] + right(line.box) - box[0] - right(box)) < 2 * t.offCentre * box[2];
    return isCentred && /^(?:[-–—=«~_].{1,4}|\p{Ll}.{0,2})$/u.test(line.text) ? row : [];
  });
}
