// The laid-out document: blocks of lines in reading order over one canonical text with offsets.
import type { Position } from '#schemas/edits/input.ts';
import type { Box, DocumentInfo, PageModel, Word } from '#schemas/pages.ts';

/** The font name that layout gives to typewritten text in a scan. */
export const typewriterFont = 'Typewriter';

/** A column of print; edges in points. */
export interface PrintColumn {
  readonly from: number;
  readonly to: number;
  /** How far it lies to the right of the first column. */
  readonly shift: number;
}

/** Columns of print side by side, between two heights in points. */
export interface ColumnBand {
  readonly top: number;
  readonly bottom: number;
  readonly columns: readonly PrintColumn[];
}

/** A word whose `text` is without a transcriber's marks. */
export interface MarkedWord extends Word {
  readonly transcribed?: string;
  /** Set if the word is no part of the text. */
  readonly mark?: 'struck' | 'page-mark';
}

/** A word with its place in the canonical text (UTF-16 offsets, end exclusive). */
export interface PlacedWord {
  readonly word: MarkedWord;
  start: number;
  end: number;
}

/** A run of words on one baseline, not parted by a column or cell gap. */
export interface Line {
  /** The logical page. Records use `pdfPageOf` and `displayedBox`, as `evidenceOf` does. */
  readonly page: number;
  readonly box: Box;
  readonly baseline: number;
  readonly words: PlacedWord[];
  readonly text: string;
  /** Font size in points of most of its letters. */
  readonly size: number;
  readonly bold: boolean;
  /** Some of its words are bold and some are not. */
  readonly turns: boolean;
  /** Its last word is bold. */
  readonly endsBold: boolean;
  readonly italic: boolean;
  readonly underlined: boolean;
  /** The colour of its words, or null if they differ. */
  readonly colour: string | null;
  /** Number of leading words that are bold where the line as a whole is not: a run-in heading. */
  readonly boldLead: number;
  /** The same for underlined words. */
  readonly underlinedLead: number;
  readonly typewritten: boolean;
  /** It is on a scan, so its position, size and weight are estimates, also if they come from a text layer. */
  readonly scanned: boolean;
  readonly source: 'text-layer' | 'ocr';
}

/** Where a block stands in a table; numbers count from 0. */
export interface CellPlace {
  readonly table: number;
  readonly row: number;
  readonly column: number;
  readonly columns: number;
}

/** A paragraph, heading, list entry or paragraph of a table cell. */
export interface Block {
  readonly lines: Line[];
  readonly cell: CellPlace | null;
  /** The column it stands in, on pages set like a newspaper. */
  readonly print: PrintColumn | null;
  /** It stands in the margin and heads the text beside it. */
  readonly caption?: boolean;
  /** It stands in the margin beside a paragraph, and is no part of that. */
  readonly isNote?: boolean;
  /** A line of a contents list: title and page number, not the place where the title stands. */
  contents: boolean;
  start: number;
  end: number;
}

export type FurnitureKind =
  | 'running-line'
  | 'page-number'
  | 'margin'
  | 'watermark'
  | 'footnote'
  | 'struck'
  | 'page-mark'
  | 'index'
  | 'table-header'
  | 'comment'
  | 'translation'
  | 'enclosure';

/** A printed line outside the text: running heads and feet, page numbers, stamps, footnotes, struck-through words. */
export interface Furniture {
  readonly kind: FurnitureKind;
  readonly line: Line;
}

/** Where a logical page is in the PDF. */
export interface PageOrigin {
  readonly page: number;
  /** Its place among the logical pages of that PDF page. */
  readonly side: number;
  /** Which words it has, if the PDF page has text in two directions. */
  readonly words: 'all' | 'upright' | 'turned';
  /** Clockwise degrees by which the PDF page was rotated. */
  readonly turn: PageModel['rotation'];
  /** The size of the rotated PDF page, and the x at which the logical page begins and ends on it. */
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly right: number;
  /** The factor by which the logical page was then enlarged. */
  readonly scale: number;
  /** The skew that was removed from its baselines: points down for each point to the right. */
  readonly slope: number;
}

export interface PageStamp {
  readonly kind: FurnitureKind;
  readonly baseline: number;
  readonly text: string;
  /** The number of the PDF page. */
  readonly page: number;
}

export interface PageBands extends Pick<PageOrigin, 'page' | 'side'> {
  readonly bands: readonly ColumnBand[];
}

/** A logical page, or its lines with a baseline between two heights, in points. */
export type PagePart = PageOrigin & { readonly between?: readonly [number, number] };

export interface SliceInfo extends DocumentInfo {
  /** Set if the pages are one meeting of a volume. */
  readonly slice?: {
    readonly from: Position;
    readonly to: Position | null;
    /** Taken from the whole file: a cropped page has too little text to show its rotation, fold or skew. */
    readonly origins: readonly PageOrigin[];
    /** The volume's cover, preface, indexes and publisher's notices. Their text becomes furniture, so that no facts are read from it. */
    readonly indexPages: readonly PagePart[];
    /** The lines of the volume's cover, where a confidentiality marking applies to every meeting. */
    readonly cover: readonly string[];
    /** If it shares a page with another meeting: the volume's furniture on its pages, including what was cut off. */
    readonly sharedStamps: readonly PageStamp[];
    /** The columns of the logical pages on which it starts or ends within one. */
    readonly sharedBands?: readonly PageBands[];
    /** Pages of this meeting beyond the page limit. */
    readonly unreadPages: number;
  };
}

export interface Layout {
  /** What is known of the file as a whole. */
  readonly info: SliceInfo;
  /** The pages of the PDF, as displayed. */
  readonly pdfPages: readonly PageModel[];
  /** The logical pages, to which all lines and boxes refer: upright, and two for a spread. */
  readonly pages: readonly PageModel[];
  /** One for each logical page. */
  readonly origins: readonly PageOrigin[];
  /** By the number of the logical page, if it has columns of print. */
  readonly bands: ReadonlyMap<number, readonly ColumnBand[]>;
  /** Body blocks in reading order. */
  readonly blocks: Block[];
  readonly furniture: Furniture[];
  /** Words a reader of the printed page would not see; they are in no block. By PDF page. */
  readonly hidden: { readonly page: number; readonly word: Word }[];
  /** Body text, blocks parted by line feeds (cells of a row by tabs), then a form feed and the furniture. */
  readonly text: string;
  /** Where the body ends and the furniture begins. */
  readonly bodyEnd: number;
  /** Every line of body and furniture, by offset. */
  readonly lines: readonly Line[];
}

/** First line of a block: blocks are never empty. */
export function firstLine(block: Block): Line {
  const line = block.lines[0];
  if (!line) throw new Error('a block without lines');
  return line;
}

export function lastLine(block: Block): Line {
  return block.lines.at(-1) ?? firstLine(block);
}

export function right(box: Box): number {
  return box[0] + box[2];
}

/** The smallest box around all. */
export function enclosing(boxes: readonly Box[]): Box {
  let x0 = Infinity;
  let y0 = Infinity;
  let x1 = -Infinity;
  let y1 = -Infinity;
  for (const box of boxes) {
    x0 = Math.min(x0, box[0]);
    y0 = Math.min(y0, box[1]);
    x1 = Math.max(x1, box[0] + box[2]);
    y1 = Math.max(y1, box[1] + box[3]);
  }
  return boxes.length ? [round(x0), round(y0), round(x1 - x0), round(y1 - y0)] : [0, 0, 0, 0];
}

/** Rounds points to hundredths. */
export function round(value: number): number {
  return Math.round(value * 100) / 100;
}

export function sameRow(a: Block, b: Block): boolean {
  return a.cell !== null && b.cell !== null && a.cell.table === b.cell.table && a.cell.row === b.cell.row;
}
