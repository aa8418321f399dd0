// Decodes a text file and breaks it into lines and pages. The result decides the document's id, so it must not change.
import { decodeText } from '#pipeline/system/config/encoding.ts';
import { checkText } from './problems.ts';
import { a4 as page, pitch, printable, type TextPage, type TypedLine } from './text-pdf.ts';

/** In points. */
const paragraphGap = 6;
/** Paragraphs wrap at `wrap`. If hardly a line is longer than `kept`, the author has broken the lines, and they stay. */
const columns = { wrap: 80, kept: 110, longShare: 0.02, tab: 8 } as const;
/** Empty lines in a row. More would only give empty pages. */
const maxEmptyLines = 3;
/** A file is binary if more than this share of its first characters are control characters. */
const maxControlShare = 0.02;
const sniffedLength = 4_096;
const terminalColours = /\p{Cc}(?<!\s)\[[\d;]{0,20}m/gu;

export function plainTextPages(bytes: Buffer): TextPage[] {
  const text = decodePlainText(bytes);
  checkText(text);
  const sheets = text.split('\f').map((sheet) => sheet.split(/\r{1,2}\n|[\r\n\v\u0085\u2028\u2029]/).map(withoutTabs));
  const { limit, hasParagraphs } = lineLimit(sheets.flat().map(({ length }) => length));
  const width = Math.max(page.width, 2 * page.margin + limit * pitch * page.size);
  return sheets
    .flatMap((lines) => paginate(lines, limit, hasParagraphs ? paragraphGap : 0))
    .map((lines) => ({ width, height: page.height, lines }));
}

/** Given the lengths of the typed lines, returns the length at which they wrap. */
export function lineLimit(typed: readonly number[]): { limit: number; hasParagraphs: boolean } {
  const lengths = typed.filter((length) => length > 0);
  const fitting = lengths.filter((length) => length <= columns.kept);
  const hasParagraphs = lengths.length - fitting.length > columns.longShare * lengths.length;
  const limit = hasParagraphs ? columns.wrap : fitting.reduce((a, b) => Math.max(a, b), Number(columns.wrap));
  return { limit, hasParagraphs };
}

function paginate(paragraphs: readonly string[], limit: number, gap: number): TypedLine[][] {
  const pages: TypedLine[][] = [];
  let [baseline, empty] = [Number.POSITIVE_INFINITY, 0];
  for (const paragraph of paragraphs) {
    empty = paragraph === '' ? empty + 1 : 0;
    if (empty > 0 && empty <= maxEmptyLines) baseline += page.leading;
    if (empty > 0) continue;
    for (const text of wrap(paragraph, limit)) {
      baseline += page.leading;
      if (baseline > page.height - page.margin) {
        pages.push([]);
        baseline = page.margin + page.size;
      }
      pages.at(-1)?.push({ text, x: page.margin, baseline });
    }
    baseline += gap;
  }
  return pages;
}

/** Later lines keep the indent of the first. */
export function* wrap(paragraph: string, limit: number): Iterable<string> {
  const text = paragraph.trimStart();
  const indent = paragraph.length - text.length;
  const margin = ' '.repeat(paragraph.length <= limit ? indent : Math.min(indent, Math.floor(limit / 2)));
  const [characters, room] = [[...text], limit - margin.length];
  for (let at = 0; at < characters.length;) {
    const next = characters.slice(at, at + room + 1);
    const length = next.length > room && next.includes(' ') ? next.lastIndexOf(' ') : room;
    yield margin + next.slice(0, length).join('').trimEnd();
    for (at += length; characters[at] === ' ';) at += 1;
  }
}

/** A tab is at least two spaces wide, so that it still separates columns. */
export const tabAt = (column: number): string => ' '.repeat(columns.tab + 1 - ((column + 1) % columns.tab));

function withoutTabs(line: string): string {
  return printable(line)
    .trimEnd()
    .split('\t')
    .reduce((before, cell) => before + tabAt(before.length) + cell);
}

export function decodePlainText(bytes: Buffer): string {
  const text = decodeText(bytes).replace(terminalColours, '');
  // A run counts once, because some programs pad a file with zeros.
  const controls = text.slice(0, sniffedLength).match(/(?:(?!\s)[\p{Cc}\uFFFD]){1,200}/gu) ?? [];
  if (controls.length > 1 + maxControlShare * Math.min(text.length, sniffedLength))
    throw new Error('it is not text in UTF-8, UTF-16 or Windows-1252. Save it as UTF-8');
  if (text.startsWith('{\\rtf')) throw new Error('it is Rich Text Format. Save it as plain text or PDF');
  return text;
}
