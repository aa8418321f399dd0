// Rows of all pages → which lines are furniture: running heads and feet, page numbers.
//
//   Direktionen 12-10-2022        ← the same on every page, same height
//   … text …
//             2                   ← counts with the pages

import { romanValue } from '#extractors/text/roman-numerals.ts';
import type { FurnitureKind, Line } from '../model.ts';
import type { Row } from '../rows.ts';
import { layoutThresholds as t } from '../thresholds.ts';
import { transcriptionThresholds } from '../transcriptions/transcription-thresholds.ts';
import { endsSentence, isWrap } from '../transcriptions/transcriptions.ts';
import { hasText, innerFurniture, innerPageNumbers, pageOfPages } from './inner-furniture.ts';
import { isLabelledCaseNumber, isSectionLabel } from './opening-lines.ts';
import { type PageRows, pageWords, unrepeatedFurniture } from './page-labels.ts';
import { restatedTitles } from './restated-titles.ts';
import { isMisread, isRecognised, runningKey, withoutLogo } from './running-keys.ts';
import { scannedFurniture } from './scanned-headers.ts';
import { restOfFooters } from './small-footers.ts';
import { keepRowsWhole } from './text-rows.ts';

/** Given the rows of each page, returns the furniture lines with their kind. */
export function findFurniture(pages: readonly PageRows[]): Map<Line, FurnitureKind> {
  const found = new Map<Line, FurnitureKind>();
  const body = Map.groupBy(pages.flatMap(bodyLines), ({ text }) => text);
  for (const edge of ['top', 'bottom'] as const) {
    for (let depth = 0; depth < t.furnitureDepth; depth++) {
      const outermost = pages.flatMap((page) => edgeLines(page, edge, found));
      if (!markRepeated(outermost, pages.length, body, found)) break;
    }
  }
  for (const [line, kind] of innerFurniture(pages, found)) found.set(line, kind);
  for (const line of innerPageNumbers(pages, found)) found.set(line, 'page-number');
  for (const [line, kind] of pages.flatMap((page) => unrepeatedFurniture(page, found))) found.set(line, kind);
  for (const line of restatedTitles(pages, found)) found.set(line, 'running-line');
  for (const line of restOfFooters(pages, found)) found.set(line, 'running-line');
  for (const [line, kind] of scannedFurniture(pages, found)) found.set(line, kind);
  keepRowsWhole(pages, found);
  return found;
}

/**
 * Removes from the furniture of a transcription what its writer repeats: meetings open and close with the same
 * sentences and signatures, often at the edge of a page. A running line there names the page, is smaller than the
 * text, or is the same on nearly all pages and stands apart.
 */
export function withoutFormulas(
  pages: readonly PageRows[],
  found: ReadonlyMap<Line, FurnitureKind>,
): Map<Line, FurnitureKind> {
  const { runningShare, pitchEm } = transcriptionThresholds;
  const kept = new Map(found);
  const counts = Map.groupBy(found.keys(), ({ text }) => text);
  for (const { rows, height } of pages) {
    const first = rows.flatMap(({ lines }) => lines).find((line) => !found.has(line));
    rows.forEach(({ lines, baseline }, i) => {
      const isTop = baseline < height / 2;
      const below = rows[i + 1]?.lines[0];
      const gap = isTop ? (first?.baseline ?? height) - baseline : baseline - (rows[i - 1]?.baseline ?? 0);
      for (const line of lines) {
        if (found.get(line) !== 'running-line' || namesPage(line.text)) continue;
        if (first && line.size < first.size * t.superscriptSize) continue;
        const isEverywhere = (counts.get(line.text)?.length ?? 0) >= runningShare * pages.length;
        const above = rows[i - 1]?.lines[0];
        const isProse = endsSentence(line.text) || (below && isWrap(line, below)) || (above && isWrap(above, line));
        const followsText = isTop && above !== undefined && !kept.has(above);
        const isApart = gap > (isTop ? pitchEm : t.footerGapEm) * line.size && !followsText;
        if (!isEverywhere || !isApart || isProse) kept.delete(line);
      }
    });
  }
  return kept;
}

function namesPage(text: string): boolean {
  const word = /(?:^| )([\p{L}.]{1,10}) ?\d{1,4}$/u.exec(text.toLowerCase().slice(-16))?.[1];
  return pageWords.has(word ?? '');
}

/** The lines between the margin zones of a page. */
function bodyLines({ rows, height }: PageRows): Line[] {
  return rows.flatMap(({ baseline, lines }) => (isInBody(baseline / height) ? lines : []));
}

function isInBody(at: number): boolean {
  return at >= t.furnitureZone && at <= 1 - t.furnitureZone;
}

interface EdgeLine {
  readonly line: Line;
  readonly page: number;
  /** Height on the page as a share of it. */
  readonly at: number;
  /** Points from the nearer edge, which stay the same on a landscape page. */
  readonly margin: number;
  readonly key: string;
  /** All lines of its row. */
  readonly row: readonly Line[];
  /** The first line of the next row, if it is at the top. */
  readonly below: Line | undefined;
}

/**
 * The outermost row of a page that is not furniture yet, if it lies in the page's margin zone. Of a recognised page all
 * rows of the zone: specks, stamps and logos that are read as words stand between its edge and its running lines.
 */
function edgeLines(page: PageRows, edge: 'top' | 'bottom', found: ReadonlyMap<Line, FurnitureKind>): EdgeLine[] {
  const rows = edge === 'top' ? page.rows : page.rows.toReversed();
  const open = rows.filter(({ lines }) => lines.some((line) => !found.has(line)));
  // A stray mark at the edge hides nothing.
  const firstText = open.findIndex(({ lines }) => lines.some(hasText));
  const reach = open[0]?.lines.some(isRecognised) ? t.furnitureDepth : Math.max(1, firstText + 1);
  return open.slice(0, reach).flatMap((row) => {
    const { baseline, lines } = row;
    const at = baseline / page.height;
    const outer = rows[rows.indexOf(row) - 1];
    const adjoins =
      outer?.lines.every((line) => found.has(line)) && Math.abs(outer.baseline - baseline) < t.linePitchEm * row.size;
    const depth = edge === 'top' ? at : 1 - at;
    const inZone = depth < (adjoins ? t.tallFurnitureZone : t.furnitureZone);
    const below = edge === 'top' ? rows[rows.indexOf(row) + 1]?.lines[0] : undefined;
    if (!inZone || isNumberOfHeading(row, below)) return [];
    const own = lines.filter((line) => !found.has(line));
    return own.map((line) => ({
      line,
      page: page.page,
      at,
      margin: depth * page.height,
      key: runningKey({ ...line, text: withoutLogo(line) }),
      row: lines,
      below,
    }));
  });
}

/** `**Item 4.**` right above `**The harbour**`, in the same type: the number of the heading below. */
function isNumberOfHeading({ lines: [line, more], baseline }: Row, title: Line | undefined): boolean {
  if (!line?.bold || more || !title?.bold || Math.abs(title.size - line.size) > t.sameSizePt) return false;
  if (!wordAndNumber.test(line.text.trim())) return false;
  return title.baseline - baseline < t.headingPitchEm * line.size;
}

const dittoAlone = /^(?:[-– ]{0,2}["„“”″〃]{1,4}[-– ]{0,2}|[Dd]o\.)$/u;
const wordAndNumber = /^(?:\p{L}{3,14}\.?|\p{L}{0,6}\s?§)\s\d{1,4}[.:]?$/u;

/** `**Ks § 43**   **The harbour**`, `**4. Closed item**`: each page has another number, and another title beside it or none. */
function isItemHeading({ line, row, below }: EdgeLine, kin: readonly EdgeLine[]): boolean {
  const [number, title, more] = row;
  if (number !== line || more || !below || namesPage(line.text)) return false;
  if (!wordAndNumber.test(line.text) && !/^\d{1,3}[.)] \p{Lu}\p{L}/u.test(line.text)) return false;
  if (title && (!title.bold || Math.abs(title.size - line.size) > t.sameSizePt)) return false;
  const isProminent = line.bold || line.size > below.size + t.sameSizePt;
  return isProminent && new Set(kin.map((other) => other.row.at(-1)?.text)).size === kin.length;
}

/** `310412   Sale of the ferry`: each page opens with another matter. A stamped serial number counts with the pages. */
function isFileNumber({ line, row, below }: EdgeLine, kin: readonly EdgeLine[]): boolean {
  if (below && row.length === 1 && isLabelledCaseNumber(line.text))
    return kin.length > 1 && new Set(kin.map((other) => other.line.text)).size === kin.length;
  if (!below || row[0] !== line || !/^(?:\p{Lu}{1,5}[- ]?)?(?:\d{5,7}|\d{2,4}-\d{3,5})$/u.test(line.text)) return false;
  const offsets = new Set(kin.map((other) => Number(other.line.text.replaceAll(/\D/gu, '')) - other.page));
  return offsets.size > 1 && new Set(kin.map((other) => other.line.text)).size === kin.length;
}

/** `Noise survey   21.500`: a table may reach the edge of several pages, and all amounts have the same key. */
function isAmountInRow({ line, row: [first] }: EdgeLine, found: ReadonlyMap<Line, FurnitureKind>): boolean {
  if (!first || first === line || found.has(first)) return false;
  return /^-?\d{1,3}(?:[.,]\d{3}){1,4}(?:[.,]\d\d)?$/u.test(line.text);
}

/**
 * A label happens to be the first line of some pages. It is the word for a section, or stands as often in the midst of
 * others, or there in the same type and place, or always directly above its text. A longer heading is repeated on purpose.
 */
function isLabel({ line, row }: EdgeLine, kin: readonly EdgeLine[], inBody: readonly Line[], pages: number): boolean {
  const own = new Set(kin.map((other) => other.line));
  const twins = inBody.filter((twin) => !own.has(twin));
  if (twins.length >= kin.length) return true;
  const isShort = line.words.length <= t.labelWords && /^\p{Lu}\p{L}{2}/u.test(line.text);
  if (!isShort || row.length > 1 || kin.length >= pages) return false;
  const isKnown = isSectionLabel(line.text);
  if (isKnown && 2 * kin.length < pages) return true;
  const isAlike = (other: Line) =>
    Math.abs(other.size - line.size) <= t.sameSizePt && Math.abs(other.box[0] - line.box[0]) < t.indentPt;
  const headsText = ({ line: label, below }: EdgeLine) =>
    (label.bold || isKnown) &&
    below?.bold === false &&
    isAlike(below) &&
    below.baseline - label.baseline < t.headingPitchEm * label.size;
  if (twins.some((twin) => (twin.page > 1 || twin.baseline > t.titlePt) && twin.bold === line.bold && isAlike(twin)))
    return true;
  return kin.every(headsText) && new Set(kin.map(({ below }) => below && runningKey(below))).size > 1;
}

function markRepeated(
  lines: readonly EdgeLine[],
  pageCount: number,
  body: ReadonlyMap<string, readonly Line[]>,
  found: Map<Line, FurnitureKind>,
): boolean {
  const needed = Math.max(2, Math.ceil(Math.min(pageCount, t.furnitureReach) * t.furnitureShare));
  const byKey = Map.groupBy(lines, ({ key }) => key);
  let marked = false;
  for (const line of lines) {
    if (pageOfPages(line.line.text) && !isYearsOrDate(line, pageCount)) {
      found.set(line.line, 'page-number');
      marked = true;
      continue;
    }
    const kin = nearest(byKey.get(line.key) ?? [], line).filter(
      (other) => Math.abs(other.at - line.at) < t.furnitureDrift || Math.abs(other.margin - line.margin) < t.indentPt,
    );
    const pagesOfKin = new Set(kin.map((other) => other.page));
    if (isItemHeading(line, kin) || isFileNumber(line, kin) || dittoAlone.test(line.line.text)) continue;
    if (isAmountInRow(line, found)) continue;
    const sequence = pageNumber(line.line.text) !== null;
    if (pagesOfKin.size < (sequence ? 2 : needed) && !(pagesOfKin.size >= 3 && !sequence)) continue;
    if (!sequence && isLabel(line, kin, body.get(line.line.text)?.slice(0, 2 * t.furnitureReach) ?? [], pageCount))
      continue;
    const counts = sequence && countsWithPages(kin);
    if (sequence && !counts && !(pagesOfKin.size >= needed && isAmongRunning(line, found))) continue;
    found.set(line.line, counts ? 'page-number' : 'running-line');
    marked = true;
  }
  markMisread(lines, found);
  return marked;
}

/** The lines before and after one, so that a volume does not compare every page with every other. */
function nearest(lines: readonly EdgeLine[], line: EdgeLine): readonly EdgeLine[] {
  const at = lines.indexOf(line);
  return lines.slice(Math.max(0, at - t.furnitureReach), at + t.furnitureReach);
}

/** `Minutes   44 §   15.09.2022   Page`: the number of the item that is being handled, between running lines. */
function isAmongRunning({ line, row }: EdgeLine, found: ReadonlyMap<Line, FurnitureKind>): boolean {
  return row.length > 1 && row.every((other) => other === line || found.has(other));
}

/**
 * A recognised line that is nearly a running line of other pages, at the same height, is that line; so is one that is the
 * same to the letter and lies a little off: sheets lie on the glass as they are put.
 */
function markMisread(lines: readonly EdgeLine[], found: Map<Line, FurnitureKind>): void {
  const running = lines.filter(({ line }) => isRecognised(line) && found.get(line) === 'running-line');
  const kinds = [...new Map(running.map((line) => [line.key, line])).values()];
  for (const { line, at, key } of lines) {
    if (found.has(line) || !isRecognised(line)) continue;
    const known = kinds.some((other) => {
      const off = Math.abs(other.at - at);
      const isSame = key === other.key && key.length >= t.longRunningLine && off < t.sheetDrift;
      return isSame || (off < t.furnitureDrift && isMisread(key, other.key));
    });
    if (known) found.set(line, 'running-line');
  }
}

/** `42/43`, `3/9`: two bare numbers, of which neither is this page or the number of pages. */
function isYearsOrDate({ line, page }: EdgeLine, pageCount: number): boolean {
  const found = /^(\d{1,2})\/(\d{1,2})\.?$/u.exec(line.text);
  return found !== null && Number(found[1]) !== page && Number(found[2]) !== pageCount;
}

/** `3`, `- 3 -`, `xii`: nothing but one number. */
function pageNumber(text: string): number | null {
  const found = /^\W{0,3}(\d{1,4}|[ivxl]{1,6})\W{0,3}$/iu.exec(text.trim());
  if (!found?.[1]) return null;
  return /\d/u.test(found[1]) ? Number(found[1]) : romanValue(found[1].toLowerCase());
}

/**
 * Sheets that are bound in without a number shift the later ones, which still rise by one. So do the numbers of items,
 * but those have a sign, a title beside them or their text below.
 */
function countsWithPages(lines: readonly EdgeLine[]): boolean {
  const numbers = lines.map(({ line }) => pageNumber(line.text) ?? 0);
  const offsets = lines.map(({ page }, i) => (numbers[i] ?? 0) - page);
  const areMost = ({ length }: readonly number[], of: number): boolean => length >= of * t.countingShare;
  const unshifted = offsets.filter((offset) => offset === offsets[0]);
  if (offsets.length > 1 && areMost(unshifted, offsets.length)) return true;
  const mayBeItem = ({ line, row, below }: EdgeLine): boolean =>
    /§|\d[.)]/u.test(line.text) || (below !== undefined && row[0] === line && line.box[0] < below.box[0] + t.indentPt);
  const rising = numbers.filter((number, i) => number - 1 === numbers[i - 1]);
  return rising.length > 1 && areMost(rising, numbers.length - 1) && !lines.some(mayBeItem);
}
