// The model that TEI, Markdown, HTML and DOCX are read into: styled paragraphs, tables and page breaks.
import type { OmissionReason } from '../../../../schemas/pages.ts';

export interface Run {
  /** `\n` breaks the line, and `\f` the page. */
  readonly text: string;
  readonly bold: boolean;
  readonly italic: boolean;
}

export interface Paragraph {
  readonly runs: readonly Run[];
  /** The depth of its list. */
  readonly level: number;
}

export interface Cell {
  readonly column: number;
  readonly span: number;
  readonly paragraphs: readonly Paragraph[];
}

export interface Table {
  readonly rows: readonly (readonly Cell[])[];
}

export type Block = Paragraph | Table;

/** The number of words that were left out. */
export type Omitted = Partial<Record<OmissionReason, number>>;

/** Text around the body, which may mark it as confidential or as a draft. */
export interface Marking {
  readonly text: string;
  readonly kind: 'watermark' | 'running-line';
  /** Set when it is selected for drawing. */
  readonly closes?: boolean;
}

export interface Section {
  /** The index of its first block. It ends where the next one starts. */
  readonly start: number;
  readonly markings: readonly Marking[];
}

/** Only `blocks` and `footer` decide the document's id. */
export interface FormattedText {
  readonly blocks: readonly Block[];
  /** Printed at the foot of every page. */
  readonly footer?: readonly Paragraph[];
  readonly sections?: readonly Section[];
  readonly omitted?: Omitted;
  /** Why it is unknown what a reader sees, as a clause after "because". A reviewer must then release the pages. */
  readonly doubt?: string | undefined;
}

export const paragraphsIn = (blocks: readonly Block[]): Paragraph[] =>
  blocks.flatMap((block) => ('rows' in block ? block.rows.flat().flatMap((cell) => cell.paragraphs) : block));

export const plainText = ({ runs }: Paragraph): string => runs.map(({ text }) => text).join('');
