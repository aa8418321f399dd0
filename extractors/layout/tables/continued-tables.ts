// Moves the rows with which a table continues on the next page up to its other rows, so that it is laid out as one.
//
//   Name       Present   Absent
//   Ann Holm      x
//   ────────── page break ──────────
//   Name       Present   Absent      ← a repeated header becomes furniture
//   Bo Ek                  x         ← keeps its page and boxes, and joins the rows above

import { lexicons } from '#extractors/languages/languages.ts';
import type { PageModel, Rule } from '#schemas/pages.ts';
import type { PrintPart } from '../columns/print-columns.ts';
import { type FurnitureKind, type Line, right } from '../model.ts';
import { parallelRun, type Run } from '../regions.ts';
import type { Row } from '../rows.ts';

const t = {
  /** Distance (em) at which the first row of a page is put below the last of the page before: that of table rows. */
  rowPitchEm: 1.8,
  /** The same for the rest of a row that the page break has cut: that of lines in a cell. */
  linePitchEm: 1.2,
  /** Rows of a table lie at most this far apart (em); a running header lies further from the text. */
  adjacentEm: 3,
  /** Lines of a list of people or votes have at most so many words, but for this share. Prose is joined only where a row is cut. */
  cellWords: 5,
  longShare: 0.15,
  /** A table that ends above this share of the page's height was not cut off, unless its header or its marks recur. */
  fullPageShare: 0.7,
  /** Characters of a mark or of a word for a vote. */
  markLength: 3,
  /** A line within this share of the page's height from its edge, apart from the text, is a header or footer. */
  marginShare: 0.09,
  /** Points by which its type is smaller than the table's. */
  smallerPt: 1,
  /** Points by which cells of one column may differ, and by which facing pages may be shifted. */
  alignPt: 4,
  mirrorPt: 60,
  /** Points by which the cells of a repeated header may be off; scanned pages differ slightly in scale. */
  widthPt: 8,
  /** Rows without a second cell that may lie between a page break and the table. */
  bareRows: 6,
  /** Bounds the work for a table of hundreds of pages; the largest parliaments have fewer members. */
  maxRows: 1000,
} as const;

export interface RowPart extends Omit<PrintPart, 'words'> {
  readonly rows: Row[];
  /** Set where it has rows of later pages: its own page, with their rules added below. */
  readonly page?: PageModel;
}

/** The body rows of a page. */
interface Body {
  page: PageModel;
  rows: Row[];
}

/** Given the parts of each page, returns them with continued tables joined. Updates `kinds`, the furniture. */
export function withContinuedTables(
  pages: readonly PageModel[],
  pageParts: readonly (readonly RowPart[])[],
  kinds: Map<Line, FurnitureKind>,
): (readonly RowPart[])[] {
  const whole = pageParts.map(([part, more]) => (part && !more && !part.column ? part : undefined));
  restoreTableRows(
    whole.map((part) => part?.rows ?? []),
    kinds,
  );
  const bodies = pages.map((page, i): Body => ({ page, rows: bodyRows(whole[i]?.rows ?? [], kinds) }));
  const printed = bodies.map((body) => ({ ...body }));
  let open: Body | undefined;
  for (const [i, body] of bodies.entries()) {
    const before = printed[i - 1];
    const isJoined = open && before && join(open, before, body, kinds);
    if (!isJoined || body.rows.length > 0) open = body;
  }
  return pageParts.map((parts, i) => (whole[i] && bodies[i] ? [{ ...whole[i], ...bodies[i] }] : parts));
}

function bodyRows(rows: readonly Row[], kinds: ReadonlyMap<Line, FurnitureKind>): Row[] {
  return rows
    .map((row) => ({ ...row, lines: row.lines.filter((line) => !kinds.has(line)) }))
    .filter(({ lines }) => lines.length > 0);
}

/** A table's header recurs at the same height like a running header, but lies directly above the table's rows. */
function restoreTableRows(pages: readonly (readonly Row[])[], kinds: Map<Line, FurnitureKind>): void {
  const running = pages.flatMap((rows) =>
    rows.flatMap((row, i) => {
      const lines = row.lines.filter((line) => kinds.get(line) === 'running-line');
      if (lines.length === 0) return [];
      const isPart = lines.length < row.lines.length && row.lines.some((line) => !kinds.has(line));
      const isRow =
        adjoinsTable(row, bodyRows(rows.slice(i + 1, i + t.bareRows), kinds)) ||
        (isPart && adjoinsTable(row, [rows[i - 1]]));
      return lines.map((line) => ({ line, isRow }));
    }),
  );
  for (const copies of Map.groupBy(running, ({ line }) => line.text).values())
    if (2 * copies.filter(({ isRow }) => isRow).length >= copies.length)
      for (const { line } of copies) kinds.delete(line);
}

function adjoinsTable(row: Row, neighbours: readonly (Row | undefined)[]): boolean {
  const [next] = neighbours;
  if (!next || row.lines.length < 2 || Math.abs(next.baseline - row.baseline) > t.adjacentEm * row.size) return false;
  const cells = neighbours.find((other) => other && other.lines.length > 1)?.lines ?? [];
  const isAligned = ({ box }: Line): boolean =>
    row.lines.some((own) => own.box[0] < right(box) && box[0] < right(own.box));
  const isNumbered = row.lines.some(({ text }) => /\d/u.test(text));
  return !isNumbered && cells.length > 1 && isShort(cells) && cells.slice(0, 2).some(isAligned);
}

function isShort(lines: readonly Line[]): boolean {
  return lines.filter(({ words }) => words.length > t.cellWords).length <= t.longShare * lines.length;
}

/** `open` holds the table so far. `before` is the page before `next`, as printed. */
function join(open: Body, before: Body, next: Body, kinds: Map<Line, FurnitureKind>): boolean {
  const footer = before.rows.slice(-1).filter((row) => isFooter(row, before));
  const upper = open.rows.slice(0, open.rows.length - footer.length);
  const [start, last] = [lastTableStart(upper), upper.at(-1)];
  if (start === undefined || !last) return false;
  const table = upper.slice(start);
  const captions = next.rows.findIndex((row, i) => !isCaption(row, next.rows[i + 1], before, next));
  const rest = next.rows.slice(captions);
  const repeated = repeatedRows(table, rest);
  const first = rest[repeated];
  if (captions < 0 || !first || table.length > t.maxRows) return false;
  const isCutRow = repeated > 0 && continuesRow(table, rest[0], first);
  const down = last.baseline + (isCutRow ? t.linePitchEm : t.rowPitchEm) * last.size - first.baseline;
  const across = shiftOf(table, rest);
  const lower = rest.slice(repeated).map((row) => moved(row, across, down));
  const run = parallelRun([...table, ...lower], 0);
  const taken = run.rows.slice(table.length);
  const end = before.rows.at(-1 - footer.length)?.baseline ?? 0;
  const isCutOff = end > t.fullPageShare * before.page.height;
  if (taken.length === 0 || !(isCutRow || isShort(run.rows.flatMap(({ lines }) => lines)))) return false;
  if (repeated > 0 ? !keepsWidths(table, rest, across) : !continuesWithoutHeader(table, run, isCutOff)) return false;

  for (const { lines } of [...footer, ...next.rows.slice(0, captions)])
    for (const line of lines) kinds.set(line, isContinuedNote(line) ? 'table-header' : 'running-line');
  for (const { lines } of rest.slice(0, repeated)) for (const line of lines) kinds.set(line, 'table-header');
  // The rules that close the two halves of a row do not divide it.
  const reach = isCutRow ? 0 : t.rowPitchEm * last.size;
  const above = open.page.rules.filter(({ y1, y2 }) => Math.min(y1, y2) < last.baseline + reach);
  const below = next.page.rules.filter(({ y1, y2 }) => Math.max(y1, y2) > first.baseline - reach);
  open.page = { ...open.page, rules: [...above, ...below.map((rule) => movedRule(rule, across, down))] };
  open.rows = [...upper, ...taken];
  next.rows = rest.slice(repeated + taken.length);
  return true;
}

/** Below the repeated header, the first column is empty, or a sentence goes on that the page before has left open. */
function continuesRow(table: readonly Row[], header: Row | undefined, { lines }: Row): boolean {
  const isInFirst = (lines[0]?.box[0] ?? 0) < right(header?.lines[0]?.box ?? [0, 0, 0, 0]);
  const goesOn = ({ text, box }: Line): boolean =>
    /^\p{Ll}/u.test(text) &&
    table.at(-1)?.lines.some((line) => Math.abs(line.box[0] - box[0]) < t.alignPt && /[\p{L},]$/u.test(line.text)) ===
      true;
  const isKeyed = table.filter((row) => (row.lines[0]?.box[0] ?? 0) < (lines[0]?.box[0] ?? 0) - t.alignPt).length > 1;
  return isInFirst ? lines.every(goesOn) : isKeyed;
}

/** The index of the first row of the table with which a page ends, apart from a few rows with one cell. */
function lastTableStart(rows: readonly Row[]): number | undefined {
  if (rows.slice(-t.bareRows - 1).every(({ lines }) => lines.length < 2)) return undefined;
  let start: number | undefined;
  for (let i = 0; i < rows.length;) {
    const length = (rows[i]?.lines.length ?? 0) > 1 ? parallelRun(rows, i).rows.length : 0;
    if (length > 0) start = i;
    i += Math.max(1, length);
  }
  const tail = rows.slice(rows.findLastIndex(({ lines }) => lines.length > 1) + 1);
  return tail.some(({ lines: [line] }) => line && /\p{Ll}{3}[.:]$/u.test(line.text)) ? undefined : start;
}

/** A footer that is printed on only one page, so that it was not found by repetition. */
function isFooter(row: Row, { page, rows }: Body): boolean {
  if (row.lines.every(isContinuedNote)) return true;
  const gap = row.baseline - (rows.at(-2)?.baseline ?? row.baseline);
  return (
    row.baseline > (1 - t.marginShare) * page.height && gap > t.adjacentEm * row.size && isSetApart(row, rows.at(-2))
  );
}

/** `Attendance (continued)`, or a running header that the first of two pages lacks. */
function isCaption(row: Row, below: Row | undefined, before: Body, { page }: Body): boolean {
  if (row.lines.every(isContinuedNote)) return true;
  const isAbove = row.baseline < Math.min(t.marginShare * page.height, (before.rows[0]?.baseline ?? 0) - row.size);
  return isAbove && isSetApart(row, below) && (below?.baseline ?? 0) - row.baseline > t.rowPitchEm * row.size;
}

/** Smaller than the table, or plain with a date or page number after its words; and with no cell in the table's columns. */
function isSetApart({ lines, size }: Row, neighbour: Row | undefined): boolean {
  const isCell = ({ box }: Line) => neighbour?.lines.some((cell) => Math.abs(cell.box[0] - box[0]) < t.alignPt);
  if (!neighbour || lines.slice(1).some(isCell)) return false;
  const isDated = lines.every(({ bold }) => !bold) && /^\D.{0,200}\d$/u.test(lines.map(({ text }) => text).join(' '));
  return size <= neighbour.size - t.smallerPt || (size <= neighbour.size && isDated);
}

const continuedWords = new Set(lexicons.flatMap(({ language }) => language.general.continued));

function isContinuedNote({ words }: Line): boolean {
  const bare = (words.at(-1)?.word.text ?? '').toLowerCase();
  const isSetOff = words.length === 1 || bare.startsWith('(') || /[,–—-]$/u.test(words.at(-2)?.word.text ?? '');
  return isSetOff && words.length <= t.cellWords && continuedWords.has(bare.replace(/^\(|\)$/gu, ''));
}

function textOf({ lines }: Row): string {
  return lines.map(({ text }) => text).join('\t');
}

/** How many rows at the top of a page repeat the table's header. A row whose values recur below it is no header. */
function repeatedRows(table: readonly Row[], rows: readonly Row[]): number {
  const [first] = rows;
  const at = first ? table.findIndex((row) => textOf(row) === textOf(first)) : -1;
  if (!first || at < 0 || first.lines.length < 2) return 0;
  const values = new Set(table.slice(at + 1).flatMap(({ lines }) => lines.map(({ text }) => text)));
  const isPlainHeader = first.lines.every(({ text }) => !values.has(text) && /\p{L}/u.test(text));
  if (!isPlainHeader && !first.lines.every(({ bold }) => bold)) return 0;
  const differing = rows.findIndex((row, i) => {
    const own = table[at + i];
    return !own || textOf(own) !== textOf(row);
  });
  return Math.max(0, differing);
}

/** Facing pages may have mirrored margins: the distance that brings the first column back to where it was. */
function shiftOf(table: readonly Row[], rows: readonly Row[]): number {
  const leftOf = (own: readonly Row[]): number | undefined =>
    own.find(({ lines }) => lines.length > 1)?.lines[0]?.box[0];
  const twin = table.filter((row) => rows[0] && textOf(row) === textOf(rows[0]));
  const shift = (leftOf(twin) ?? leftOf(table.toReversed()) ?? 0) - (leftOf(rows.slice(0, t.bareRows)) ?? Infinity);
  const isInColumn = table.some(({ lines }) =>
    lines.some(({ box }) => Math.abs(box[0] - (leftOf(rows) ?? 0)) < t.alignPt),
  );
  return Math.abs(shift) < t.mirrorPt && !isInColumn ? shift : 0;
}

/** With other widths, the rows are only intelligible below their own header. */
function keepsWidths(table: readonly Row[], [header]: readonly Row[], shift: number): boolean {
  const twin = table.find((row) => header && textOf(row) === textOf(header));
  const isAligned = ({ box }: Line, i: number): boolean =>
    Math.abs(box[0] + shift - (twin?.lines[i]?.box[0] ?? Infinity)) < t.widthPt;
  return header?.lines.every(isAligned) === true;
}

/** Words keep their boxes, from which evidence is made. */
function moved(row: Row, across: number, down: number): Row {
  const shifted = (line: Line): Line => ({
    ...line,
    box: [line.box[0] + across, line.box[1], line.box[2], line.box[3]],
  });
  return { ...row, baseline: row.baseline + down, lines: across === 0 ? row.lines : row.lines.map(shifted) };
}

function movedRule(rule: Rule, across: number, down: number): Rule {
  return { ...rule, x1: rule.x1 + across, x2: rule.x2 + across, y1: rule.y1 + down, y2: rule.y2 + down };
}

/** The new rows have the same type and no header of their own, and either hold marks or follow a full page. */
function continuesWithoutHeader(table: readonly Row[], run: Run, isCutOff: boolean): boolean {
  const rows = run.rows.slice(table.length);
  const first = rows.find(({ lines }) => lines.length > 1) ?? rows[0];
  const last = table.at(-1);
  if (!first || !last) return false;
  const isBold = ({ lines }: Row): boolean => lines.every(({ bold }) => bold);
  if (isBold(first) || (first.size !== last.size && !isBold(last) && !isScanned(first))) return false;
  const isMark = ({ text }: Line): boolean => text.length <= t.markLength && !/\d/u.test(text);
  return isCutOff || first.lines.slice(1).some(isMark);
}

function isScanned({ lines }: Row): boolean {
  return lines.some(({ source }) => source === 'ocr');
}
