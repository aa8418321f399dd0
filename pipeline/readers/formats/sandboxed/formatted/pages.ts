// Breaks formatted text into lines and pages, like a text file with an empty line after each paragraph.
// The result decides the document's id, so it must not change.
import { lineLimit, tabAt, wrap } from '../plain-text.ts';
import { checkPages } from '../problems.ts';
import { a4, pitch, printable, type Stroke, type TextPage, type TypedLine } from '../text-pdf.ts';
import {
  type Cell,
  type FormattedText,
  type Hyperlink,
  type Marking,
  type Paragraph,
  plainText,
  type Section,
  type Table,
} from './model.ts';

/** A line of a paragraph. `fonts` has a digit for each character: 1 for bold, plus 2 for italic. */
interface Line {
  readonly text: string;
  readonly fonts: string;
  readonly links?: readonly LinkRange[];
}

/** The characters of a line that a link covers. */
interface LinkRange {
  readonly start: number;
  readonly end: number;
  readonly link: Hyperlink;
}

/** The text of a link on one line. It is not written to the PDF. */
export interface LinkedText extends TypedLine {
  readonly url: string;
}

const character = pitch * a4.size;
/** In characters. Columns are narrowed until the table fits, but not below `cell`. */
const widths = { level: 3, deepest: 24, gutter: 4, table: 110, cell: 16, word: 80, page: 2_000 } as const;
export const footerLines = 3;
const pageBreak: Line = { text: '\f', fonts: '' };

export interface MarkedPage extends TextPage {
  readonly markings?: readonly Marking[];
  readonly links?: readonly LinkedText[];
  /** A column of one of its tables was widened for a long word. */
  readonly isWidened?: boolean;
}

export const closingKey = (markings: readonly Marking[] = []): string =>
  markings.flatMap(({ text, closes }) => (closes ? text : [])).join('\n');

/**
 * A marking closes whole pages, so one of the `sections` starts a page if it is closed otherwise than the last.
 * `keepsWords` is for revised pages: the stored ones cut a word that is longer than its column is wide.
 */
export function formattedPages(
  { blocks, footer = [] }: FormattedText,
  sections: readonly Section[] = [],
  keepsWords = false,
): MarkedPage[] {
  const lengths = blocks.flatMap((block) => ('runs' in block ? plainText(block).split(/[\n\f]/) : []));
  const { limit } = lineLimit(lengths.map((line) => line.trim().length));
  const sheets = new Sheets(limit);
  const starts = new Map(sections.map(({ start, markings }) => [start, markings]));
  for (const [index, block] of blocks.entries()) {
    const markings = starts.get(index) ?? sheets.markings;
    if (closingKey(markings) !== closingKey(sheets.markings)) sheets.add(pageBreak);
    sheets.markings = markings;
    if ('rows' in block) setTable(sheets, block, keepsWords);
    else for (const line of linesOf(block, limit)) sheets.add(line);
    sheets.skipLine();
  }
  const foot = footer.flatMap((paragraph) => linesOf(paragraph, limit)).slice(0, footerLines);
  const typed = foot.flatMap((line, i) => piecesOf(line, 0, a4.height - a4.margin + (i + 2) * a4.leading));
  const width = Math.max(a4.width, 2 * a4.margin + sheets.columns * character);
  return sheets.pages.map((page) => ({ ...page, width, height: a4.height, lines: [...page.lines, ...typed] }));
}

class Sheets {
  readonly pages: {
    lines: TypedLine[];
    strokes: Stroke[];
    links: LinkedText[];
    markings: readonly Marking[];
    isWidened?: boolean;
  }[] = [];
  markings: readonly Marking[] = [];
  /** Of the widest text, in characters. */
  columns: number;
  baseline: number = Number.POSITIVE_INFINITY;
  #isSkipped = false;

  constructor(columns: number) {
    this.columns = columns;
  }

  add(line: Line): void {
    if (line === pageBreak) this.baseline = Number.POSITIVE_INFINITY;
    else if (line.text === '') this.skipLine();
    else {
      this.nextLine();
      this.write(line, 0);
    }
  }

  skipLine(): void {
    if (!this.#isSkipped) this.baseline += a4.leading;
    this.#isSkipped = true;
  }

  fits(lines: number): boolean {
    return this.baseline + lines * a4.leading <= a4.height - a4.margin;
  }

  nextLine(): void {
    this.#isSkipped = false;
    if (this.fits(1)) this.baseline += a4.leading;
    else {
      checkPages(this.pages.push({ lines: [], strokes: [], links: [], markings: this.markings }), 'text');
      this.baseline = a4.margin + a4.size;
    }
  }

  write(line: Line, column: number): void {
    this.pages.at(-1)?.lines.push(...piecesOf(line, column, this.baseline));
    for (const { start, end, link } of line.links ?? []) {
      const [text, x] = [line.text.slice(start, end), leftOf(line.text, start, column)];
      if (link.url && text.trim()) this.pages.at(-1)?.links.push({ text, x, baseline: this.baseline, url: link.url });
    }
  }
}

const leftOf = (text: string, index: number, column: number): number =>
  a4.margin + (column + [...text.slice(0, index)].length) * character;

function piecesOf({ text, fonts }: Line, column: number, baseline: number): TypedLine[] {
  return Array.from(fonts.matchAll(/0{1,999}|1{1,999}|2{1,999}|3{1,999}/g), ({ 0: run, index }) => ({
    text: text.slice(index, index + run.length),
    x: leftOf(text, index, column),
    baseline,
    font: Number(run[0]),
  }));
}

function linesOf(paragraph: Paragraph, limit: number): Line[] {
  const indent = ' '.repeat(Math.min(paragraph.level * widths.level, widths.deepest, Math.floor(limit / 4)));
  return typedLines(paragraph, limit).flatMap((line) => {
    if (line === pageBreak || line.text.trim() === '') return line === pageBreak ? line : { text: '', fonts: '' };
    const ranges = line.links ?? [];
    let [at, first] = [0, 0];
    return Array.from(wrap(indent + line.text.trimEnd(), limit), (text): Line => {
      const own = text.trimStart();
      const start = line.text.indexOf(own, at);
      at = start + own.length;
      while ((ranges[first]?.end ?? Infinity) <= start) first++;
      const shift = text.length - at;
      const links = ranges
        .slice(first, first + own.length)
        .filter((range) => range.start < at)
        .map((range) => ({ ...range, start: Math.max(start, range.start) + shift, end: range.end + shift }));
      return { text, fonts: line.fonts.slice(start, at).padStart(text.length, line.fonts[start]), links };
    });
  });
}

/** The lines as their author broke them, except that one which must wrap anyway takes the rest of its sentence along. */
function typedLines({ runs }: Paragraph, limit: number): Line[] {
  const lines: Line[] = [];
  // `end` is that of `text`: slicing a string while it grows would copy it each time.
  let [text, fonts, end] = ['', '', ''];
  let links: LinkRange[] = [];
  const add = (more: string): void => {
    [text, end] = [text + more, (end + more).slice(-2)];
  };
  const pieces = runs.flatMap((run) => run.text.split(/([\n\f\t])/).map((piece) => ({ ...run, piece })));
  for (const [i, { piece, bold, italic, link }] of pieces.entries()) {
    const next = pieces[i + 1]?.piece || pieces[i + 2]?.piece || '';
    const runsOn = piece === '\n' && text.length > limit && /^\p{Ll}/u.test(next) && /[\p{L}\d,] ?$/u.test(end);
    if (runsOn) add(end.endsWith(' ') ? '' : ' ');
    else if (piece === '\t') add(tabAt(text.length));
    else if (piece !== '\n' && piece !== '\f') add(printable(piece.replaceAll('\u00AD', '')));
    else {
      lines.push({ text, fonts, links }, ...(piece === '\f' ? [pageBreak] : []));
      [text, fonts, links] = ['', '', []];
    }
    if (link && text.length > fonts.length) links.push({ start: fonts.length, end: text.length, link });
    fonts += String(Number(bold) + 2 * Number(italic)).repeat(text.length - fonts.length);
  }
  // A line break at the edge of a paragraph or a page is no empty line.
  return [...lines, { text, fonts, links }].filter(
    (line, i, all) => line.text !== '' || [all[i - 1], all[i + 1]].every((other) => other && other !== pageBreak),
  );
}

/** Draws a box around each cell, so that its lines are read together. */
function setTable(sheets: Sheets, table: Table, keepsWords: boolean): void {
  const narrow = columnStarts(table);
  const starts = keepsWords ? widened(table, narrow) : narrow;
  const isWidened = starts.at(-1) !== narrow.at(-1);
  const startOf = (column: number): number => starts[column] ?? 0;
  const linesIn = (cell: Cell, own: readonly number[]): Line[] =>
    cell.paragraphs.flatMap((paragraph) => linesOf(paragraph, widthOf(cell, own))).filter(({ text }) => text.trim());
  const edgeOf = (column: number): number => a4.margin + (startOf(column) - widths.gutter / 2) * character;
  sheets.columns = Math.max(sheets.columns, (starts.at(-1) ?? 0) - widths.gutter);
  for (const cells of table.rows) {
    const texts = cells.map((cell) => linesIn(cell, starts));
    // A row keeps its height, so that the text after it, and with that a volume's meetings, keep their places.
    const stored = isWidened ? cells.map((cell) => linesIn(cell, narrow)) : [];
    const edges = [0, ...cells.flatMap(({ column, span }) => [column, column + span]), starts.length - 1].map(edgeOf);
    const height = Math.max(...[...texts, ...stored].map(({ length }) => length));
    if (!sheets.fits(Math.min(height, 10))) sheets.add(pageBreak);
    let top: number | null = null;
    for (let row = 0; row < height; row++) {
      sheets.nextLine();
      top ??= sheets.baseline - a4.leading;
      for (const [i, { column }] of cells.entries()) sheets.write(texts[i]?.[row] ?? pageBreak, startOf(column));
      if (row < height - 1 && sheets.fits(1)) continue;
      sheets.baseline += a4.leading / 2;
      const [upper, lower] = [top, sheets.baseline];
      const level = [upper, lower].map((y): Stroke => [edges[0] ?? 0, y, edges.at(-1) ?? 0, y]);
      const page = sheets.pages.at(-1);
      if (page && isWidened) page.isWidened = true;
      page?.strokes.push(...level, ...[...new Set(edges)].map((x): Stroke => [x, upper, x, lower]));
      top = null;
    }
  }
}

const widthOf = ({ column, span }: Cell, starts: readonly number[]): number =>
  (starts[column + span] ?? 0) - (starts[column] ?? 0) - widths.gutter;

/** Moves the columns apart until each cell has room for its longest word. */
function widened({ rows }: Table, narrow: readonly number[]): number[] {
  const starts = [...narrow];
  for (const cell of rows.flat())
    for (const paragraph of cell.paragraphs) {
      const words = printable(plainText(paragraph).replace(/\s/g, ' ')).split(' ');
      const longest = words.reduce((most, { length }) => Math.max(most, length), 0);
      const indent = Math.min(paragraph.level * widths.level, widths.deepest);
      const width = widthOf(cell, starts);
      if (longest + Math.min(indent, Math.floor(width / 4)) <= width) continue;
      const more = Math.min(Math.min(longest, widths.word) + indent - width, widths.page - (starts.at(-1) ?? 0));
      for (let at = cell.column + cell.span; more > 0 && at < starts.length; at++)
        starts[at] = (starts[at] ?? 0) + more;
    }
  return starts;
}

/** In characters, and then where another column would start. */
function columnStarts({ rows }: Table): number[] {
  const wanted: number[] = [];
  for (const { column, span, paragraphs } of rows.flat()) {
    const lines = paragraphs.flatMap((paragraph) => linesOf(paragraph, widths.table));
    const longest = lines.reduce((most, { text }) => Math.max(most, text.length), 0);
    const share = Math.ceil((longest + widths.gutter) / span) - widths.gutter;
    for (let at = column; at < column + span; at++) wanted[at] = Math.max(wanted[at] ?? 1, share);
  }
  const startsWith = (most: number): number[] => {
    const starts = [0];
    for (const width of wanted) starts.push((starts.at(-1) ?? 0) + Math.min(width ?? 1, most) + widths.gutter);
    return starts;
  };
  let most = 80;
  while (most > widths.cell && (startsWith(most).at(-1) ?? 0) > widths.table) most -= 4;
  return startsWith(most);
}
