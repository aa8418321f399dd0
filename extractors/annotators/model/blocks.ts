// Writes a layout as numbered blocks for a language model, with pages, font styles, indents and table cells.
//
//   <page 2>
//   #7 {b 14pt} 3. Duck pond fence
//   | #8 Ada Finch | | #9 x |
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import { type Block, type CellPlace, firstLine, type Layout, type Line, right } from '#extractors/layout/model.ts';
import type { Span } from '#extractors/text/span.ts';

/** What may be sent of a document. */
export interface Disclosure {
  /** The canonical text with masks, at the same offsets. */
  readonly text: string;
  isWithheld(block: Span, page: number): boolean;
}

export interface PromptBlock extends Span {
  /** Null for a running header or footer. */
  readonly page: number | null;
  readonly cell: CellPlace | null;
  /** Blocks of one run are continuous text, with nothing withheld between them. */
  readonly run: number;
  /** With its style. */
  readonly content: string;
}

/** Smaller differences from the body text are noise: points of indent, and shares of the font size. */
const minIndent = 8;
const minSizeChange = { 'text-layer': 0.05, ocr: 0.25 } as const;
/** A line that ends before this share of the page's text width was broken on purpose. */
const fullLine = 0.75;
/** Enough for a letterhead. */
const maxMarginLines = 20;

export function promptBlocks(layout: Layout, { text, isWithheld }: Disclosure): PromptBlock[] {
  const sizes = layout.lines.flatMap(({ size, words }) => words.map(() => size)).sort((a, b) => a - b);
  const bodySize = sizes[sizes.length >> 1] ?? 0;
  const edges = textEdges(layout);
  let run = 0;
  const body = layout.blocks.flatMap((block) => {
    const logicalPage = firstLine(block).page;
    const page = pdfPageOf(layout, logicalPage);
    if (isWithheld(block, page)) {
      run += 1;
      return [];
    }
    const { from = 0, to = 0 } = block.print ?? edges.get(logicalPage) ?? {};
    const content = styleOf(block, bodySize, from) + markedText(block, text, from + fullLine * (to - from));
    return [{ start: block.start, end: block.end, page, cell: block.cell, run, content }];
  });
  return body.length === 0 ? [] : [...marginBlocks(layout, { text, isWithheld }), ...body];
}

/** Numbers the blocks from 1. */
export function renderBlocks(blocks: readonly PromptBlock[]): string {
  const numbered = blocks.map((block, i) => ({ ...block, content: `#${i + 1} ${block.content}` }));
  const rows = Map.groupBy(numbered, ({ cell, run }, i) => (cell ? `${run} ${cell.table} ${cell.row}` : i));
  const lines: string[] = [];
  let previous: PromptBlock | undefined;
  for (const row of rows.values()) {
    const [first] = row;
    if (!first) continue;
    if (previous?.page && previous.run !== first.run) lines.push('<withheld>');
    if (previous?.page !== first.page) lines.push(first.page === null ? '<margins>' : `<page ${first.page}>`);
    lines.push(first.cell ? tableRow(row, first.cell.columns) : first.content);
    previous = first;
  }
  return lines.join('\n');
}

function tableRow(blocks: readonly PromptBlock[], columns: number): string {
  const cells = Array.from({ length: columns }, () => ' ');
  for (const { cell, content } of blocks) if (cell) cells[cell.column] = `${cells[cell.column] ?? ' '}${content} `;
  return `|${cells.join('|')}|`;
}

function textEdges({ blocks }: Layout): Map<number, { from: number; to: number }> {
  const edges = new Map<number, { from: number; to: number }>();
  for (const { page, box } of blocks.flatMap(({ lines }) => lines)) {
    const { from = Infinity, to = 0 } = edges.get(page) ?? {};
    edges.set(page, { from: Math.min(from, box[0]), to: Math.max(to, right(box)) });
  }
  return edges;
}

function styleOf(block: Block, bodySize: number, margin: number): string {
  const { size, box, source } = firstLine(block);
  const indent = Math.round(box[0] - margin);
  const tags = [
    block.lines.every(({ bold }) => bold) && 'b',
    block.lines.every(({ italic }) => italic) && 'i',
    block.lines.every(({ underlined }) => underlined) && 'u',
    Math.abs(size - bodySize) > minSizeChange[source] * bodySize && `${Math.round(size)}pt`,
    block.cell === null && indent >= minIndent && `x${indent}`,
    block.contents && 'toc',
  ].filter(Boolean);
  return tags.length > 0 ? `{${tags.join(' ')}} ` : '';
}

function markedText({ lines, cell, end }: Block, text: string, fullWidth: number): string {
  const isEmphasised = ({ bold, underlined }: Line): boolean => bold || underlined;
  const isUniform = lines.every(isEmphasised);
  const marked = lines.map((line, i) => {
    const next = lines[i + 1];
    const [from, to] = [lineSpan(line).start, next ? lineSpan(next).start : end];
    const lead = isEmphasised(line) ? line.words.length : Math.max(line.boldLead, line.underlinedLead);
    const leadEnd = isUniform ? from : Math.min(to, line.words[lead - 1]?.end ?? from);
    const printed = (leadEnd > from ? `**${text.slice(from, leadEnd)}**` : '') + text.slice(leadEnd, to);
    const isBroken = next && /\s$/u.test(printed) && (cell !== null || right(line.box) < fullWidth);
    return isBroken ? `${printed}↵ ` : printed;
  });
  return marked.join('').replaceAll(/\s/gu, ' ');
}

/** The organisation or the date is often printed only there. Each line is sent once. */
function marginBlocks(layout: Layout, { text, isWithheld }: Disclosure): PromptBlock[] {
  const lines = layout.furniture
    .filter(({ kind }) => kind === 'running-line' || kind === 'margin')
    .filter(({ line }) => !isWithheld(lineSpan(line), pdfPageOf(layout, line.page)));
  return [...Map.groupBy(lines, ({ line }) => line.text.replaceAll(/\d/gu, '0')).values()]
    .flatMap((repeated) => repeated.slice(0, 1).map(({ line }) => lineSpan(line)))
    .slice(0, maxMarginLines)
    .map((span, i) => ({ ...span, page: null, cell: null, run: -1 - i, content: text.slice(span.start, span.end) }));
}

function lineSpan({ words }: Line): Span {
  return { start: words[0]?.start ?? 0, end: words.at(-1)?.end ?? 0 };
}
