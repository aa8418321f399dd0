// Typesets invented minutes straight into page models, so that the place of every word is known.
import PDFDocument from 'pdfkit';
import type { Span } from '#extractors/text/span.ts';
import type { Box, PageModel, ReadDocument, TextStyle } from '#schemas/pages.ts';
import { emphasis, type Source, type SourceLine } from './markup.ts';
import { contains, type PageStyle } from './styles.ts';

/** A word of the source, and where it is printed. */
export interface SetWord extends Span {
  readonly page: number;
  readonly box: Box;
}

export interface Typeset {
  readonly document: ReadDocument;
  readonly words: readonly SetWord[];
}

const [pageWidth, pageHeight] = [595, 842];
const cellPadding = 5;
const listMarker = /^(?:[-–•*●]|\(?(?:\d{1,3}|[a-zA-Z]|[ivxIVX]{2,4})[.)]|\d{1,3}(?:\.\d{1,2}){0,2})$/u;

/** The share of the width that successive lines of a transcription leave empty. */
const unevenness = [0.05, 0.25, 0, 0.15, 0.3, 0.1, 0.2];
const firstSyllables = /^\p{L}{2,6}[aeiouyæøåäö](?=\p{Ll}{3})/u;

const metrics = new PDFDocument({ autoFirstPage: false });

function widthOf(text: string, family: PageStyle['family'], { size, bold }: TextStyle): number {
  const font = bold ? `${family}-Bold` : family === 'Times' ? 'Times-Roman' : family;
  return metrics
    .font(font)
    .fontSize(size)
    .widthOfString(text.replaceAll(/[^ -ÿ]/gu, 'n'));
}

/** A word with its place relative to the top of its paragraph. */
interface Placed extends Span {
  readonly x: number;
  readonly row: number;
  readonly width: number;
  readonly style: TextStyle;
  /** Printed after the first part of a broken word. */
  readonly hyphen?: string;
}

export function typeset(source: Source, style: PageStyle): Typeset {
  const sheets = new Sheets(source, style);
  for (const [i, line] of source.lines.entries()) {
    if (line.isRow) sheets.row(line, columnsOf(source, i, style));
    else sheets.paragraph(line, source.lines[i - 1]);
  }
  return sheets.finish();
}

/** The x of each column edge of the table that a row is in. */
function columnsOf({ lines }: Source, at: number, { margin }: PageStyle): number[] {
  const isOther = (line: SourceLine): boolean => !line.isRow || line.cells.length !== lines[at]?.cells.length;
  const end = lines.findIndex((line, i) => i > at && isOther(line));
  const rows = lines.slice(lines.findLastIndex((line, i) => i < at && isOther(line)) + 1, end < 0 ? undefined : end);
  const weights = (lines[at]?.cells ?? []).map(
    (_, k) => Math.max(4, ...rows.map(({ cells }) => (cells[k]?.end ?? 0) - (cells[k]?.start ?? 0))) ** 0.6,
  );
  const before = (k: number): number => weights.slice(0, k).reduce((a, b) => a + b, 0);
  return [...weights, 0].map((_, k) => margin + ((pageWidth - 2 * margin) * before(k)) / before(weights.length));
}

class Sheets {
  private readonly source: Source;
  private readonly style: PageStyle;
  private readonly pages: PageModel[] = [];
  private readonly styles: TextStyle[] = [];
  private readonly words: SetWord[] = [];
  private y = pageHeight;

  constructor(source: Source, style: PageStyle) {
    this.source = source;
    this.style = style;
  }

  paragraph(line: SourceLine, above: SourceLine | undefined): void {
    const { margin, indent, leading, paragraphGap, headingGap, size } = this.style;
    const [span = { start: 0, end: 0 }] = line.cells;
    const heading = this.source.tags.find(({ role, start }) => role === 'heading' && contains(span, start));
    const isHeading = heading !== undefined && span.end - heading.end < 3;
    const scale = line.isLarge ? 1.35 : isHeading ? this.style.headingScale : 1;
    const font = { size: size * scale, colour: isHeading ? this.style.headingColour : '#000000' };
    this.y += (heading ? headingGap : 0) + (above?.isRow ? size : 0);
    const [left, { ragged }] = [margin + indent * line.indent, this.style];
    const right = ragged ? left + ragged * (pageWidth - margin - left) : pageWidth - margin;
    const placed = this.wrap(span, left, right, font, line.isLarge, ragged !== undefined);
    for (const row of Map.groupBy(placed, (word) => word.row).values()) {
      const free = pageWidth - margin - Math.max(...row.map(({ x, width }) => x + width));
      this.advance(leading * scale);
      for (const word of row) this.print({ ...word, x: word.x + (line.isCentred ? free / 2 : 0) }, this.y);
    }
    this.y += paragraphGap;
  }

  row({ cells }: SourceLine, edges: readonly number[]): void {
    const { leading, size, hasBorders } = this.style;
    const placed = cells.flatMap((cell, k) =>
      this.wrap(cell, (edges[k] ?? 0) + cellPadding, (edges[k + 1] ?? 0) - cellPadding, { size, colour: '#000000' }),
    );
    const height = (Math.max(0, ...placed.map(({ row }) => row)) + 1) * leading + 2 * cellPadding;
    const page = this.advance(height);
    const [top, left = 0, right = 0] = [this.y - height, edges[0], edges.at(-1)];
    for (const word of placed) this.print(word, top + cellPadding + size + word.row * leading);
    if (!hasBorders) return;
    page.rules.push(
      ...[top, this.y].map((y) => ({ x1: left, y1: y, x2: right, y2: y, width: 0.5 })),
      ...edges.map((x) => ({ x1: x, y1: top, x2: x, y2: this.y, width: 0.5 })),
    );
  }

  finish(): Typeset {
    const { margin, hasPageNumbers, hasRunningHeader } = this.style;
    const name = this.source.tags.find(({ role }) => role === 'body' || role === 'organization');
    const header =
      hasRunningHeader && name && this.pages.length > 1 ? this.source.text.slice(name.start, name.end) : '';
    const small = this.styleIndex({ font: this.style.family, size: 8, bold: false, italic: false, colour: '#000000' });
    for (const { words, number } of this.pages) {
      let x = margin;
      for (const text of header.match(/\S{1,80}/gu) ?? []) {
        words.push({ text, box: [x, 24, 4 * text.length, 8], baseline: 30, style: small });
        x += 4 * text.length + 2.5;
      }
      if (hasPageNumbers) words.push({ text: `${number}`, box: [295, 809, 5, 8], baseline: 815, style: small });
    }
    const unknown = { title: null, author: null, creator: null, producer: null, createdAt: null, pageLabels: null };
    const empty = { attachmentsEmbedded: [], outline: [], activeContent: [] };
    const info = { ...unknown, ...empty, pageCount: this.pages.length, encrypted: false };
    return { document: { info, pages: this.pages }, words: this.words };
  }

  private wrap(
    span: Span,
    left: number,
    right: number,
    font: Pick<TextStyle, 'size' | 'colour'>,
    isBold = false,
    ragged = false,
  ): Placed[] {
    const { family, hangs } = this.style;
    const placed: Placed[] = [];
    let [x, row, edge] = [left, 0, left];
    for (const { 0: text, index } of this.source.text.slice(span.start, span.end).matchAll(/\r|\S{1,200}/gu)) {
      let start = span.start + index;
      const end = start + text.length;
      const flags = this.source.emphases[start] ?? 0;
      const style = {
        ...font,
        font: family,
        bold: isBold || (flags & emphasis.bold) > 0,
        italic: (flags & emphasis.italic) > 0,
      };
      const limit = ragged ? right - (right - left) * (unevenness[(span.start + row) % unevenness.length] ?? 0) : right;
      const wraps = x > edge && x + widthOf(text, family, style) > limit;
      const part = wraps && ragged && start % 2 === 0 ? firstSyllables.exec(text)?.[0] : undefined;
      if (part) {
        const hyphen = this.source.text.length % 4 === 0 ? '=' : '-';
        const width = widthOf(part + hyphen, family, style);
        placed.push({ start, end: start + part.length, x, row, width, style, hyphen });
        start += part.length;
      }
      if (text === '\r' || wraps) [x, row] = [edge, row + 1];
      if (text === '\r') continue;
      const width = widthOf(this.source.text.slice(start, end), family, style);
      placed.push({ start, end, x, row, width, style });
      x += width + widthOf(' ', family, style);
      if (hangs && placed.length === 1 && listMarker.test(text)) edge = x = left + 18 * Math.ceil((x - left) / 18);
    }
    return placed;
  }

  /** Moves down, to a new page if necessary. */
  private advance(height: number): PageModel {
    const { margin, isScan } = this.style;
    const last = this.pages.at(-1);
    this.y += height;
    if (last && this.y <= pageHeight - margin) return last;
    this.y = margin + height;
    const page: PageModel = {
      number: this.pages.length + 1,
      width: pageWidth,
      height: pageHeight,
      rotation: 0,
      textSource: isScan ? 'ocr' : 'text-layer',
      textTrust: isScan ? 0 : 1,
      ocrConfidence: isScan ? 0.9 : null,
      failed: null,
      styles: this.styles,
      words: [],
      rules: [],
      areas: [],
      images: [],
      links: [],
    };
    this.pages.push(page);
    return page;
  }

  private print({ start, end, x, width, style, hyphen = '' }: Placed, baseline: number): void {
    const page = this.pages.at(-1);
    const box: Box = [x, baseline - 0.8 * style.size, width, style.size];
    const word = { text: this.source.text.slice(start, end) + hyphen, box, baseline, style: this.styleIndex(style) };
    page?.words.push(this.style.isScan ? { ...word, confidence: 0.9 } : word);
    if ((this.source.emphases[start] ?? 0) & emphasis.underlined)
      page?.rules.push({ x1: x, y1: baseline + 1.5, x2: x + width + 0.3 * style.size, y2: baseline + 1.5, width: 0.6 });
    this.words.push({ start, end, page: this.pages.length, box });
  }

  private styleIndex(style: TextStyle): number {
    const known = this.styles.findIndex((each) => JSON.stringify(each) === JSON.stringify(style));
    return known < 0 ? this.styles.push(style) - 1 : known;
  }
}
