// The model that TEI, Markdown, HTML and DOCX are read into: styled paragraphs, tables and page breaks.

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

export interface FormattedText {
  readonly blocks: readonly Block[];
  /** Printed at the foot of every page. */
  readonly footer?: readonly Paragraph[];
}

export const paragraphsIn = (blocks: readonly Block[]): Paragraph[] =>
  blocks.flatMap((block) => ('rows' in block ? block.rows.flat().flatMap((cell) => cell.paragraphs) : block));

export const plainText = ({ runs }: Paragraph): string => runs.map(({ text }) => text).join('');
