// The model that TEI, Markdown, HTML and DOCX are read into: styled paragraphs, tables and page breaks.
import type { OmissionReason } from '#schemas/pages.ts';

/** All runs of one link share this object. */
export interface Hyperlink {
  /** Null once a part of its text is redacted, because an address often repeats the text. */
  url: string | null;
}

export interface Run {
  /** `\n` breaks the line, and `\f` the page. */
  readonly text: string;
  readonly bold: boolean;
  readonly italic: boolean;
  readonly link?: Hyperlink;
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
  /** The same text, with the tables in it. */
  readonly blocks?: readonly Block[];
}

export interface Table {
  readonly rows: readonly (readonly Cell[])[];
  /** It has another table in a cell, so it may only arrange the page. */
  readonly isOuter?: boolean;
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

/** Style sheets by their address, which is relative to the web page. */
export type SavedSheets = ReadonlyMap<string, string>;

/**
 * Asks for the reading that is extracted and shown. Without it, a file is read for the stored PDF, whose hash is the
 * document's id. That reading must not change, so every improvement depends on these options.
 */
export interface RevisionOptions {
  readonly styleSheets?: SavedSheets | undefined;
  /** LibreOffice made the DOCX file. It keeps the paragraph of a text box, but not whether its anchor is hidden text. */
  readonly hasLostAnchors?: boolean;
  /** Leaves out the automatic numbers of a Word file's lists. */
  readonly withoutListNumbers?: boolean;
}

export const conversionDoubt = 'its conversion may show text that is hidden, deleted or moved in the original';

/** Only `blocks` and `footer` decide the document's id. */
export interface FormattedText {
  readonly blocks: readonly Block[];
  /** Printed at the foot of every page. */
  readonly footer?: readonly Paragraph[];
  readonly sections?: readonly Section[];
  readonly omitted?: Omitted;
  /** Why it is unknown what a reader sees, as a clause after "because". A reviewer must then release the pages. */
  readonly doubt?: string | undefined;
  /** As the file declares it, in BCP 47. */
  readonly language?: string | undefined;
  /** Its text cannot keep the places that it has in the stored PDF. */
  readonly isRearranged?: boolean;
  /** The heads of table columns, which are repeated before each of their cells. */
  readonly labels?: readonly string[];
}

export const paragraphsIn = (blocks: readonly Block[]): Paragraph[] =>
  blocks.flatMap((block) => ('rows' in block ? block.rows.flat().flatMap((cell) => cell.paragraphs) : block));

export const plainText = ({ runs }: Paragraph): string => runs.map(({ text }) => text).join('');

/** Removes the matches of a global pattern, which may span several runs. */
export function withoutMatches(paragraph: Paragraph, pattern: RegExp): Paragraph {
  const marked = plainText(paragraph).replace(pattern, (match) => '\0'.repeat(match.length));
  let end = 0;
  const runs = paragraph.runs.map((run) => {
    end += run.text.length;
    return { ...run, text: marked.slice(end - run.text.length, end).replaceAll('\0', '') };
  });
  return { ...paragraph, runs: runs.filter(({ text }) => text !== '') };
}
