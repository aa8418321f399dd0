// Describes input files: those to process and those that were skipped.

import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import type { ErrorCode } from '#schemas/failure.ts';
import type { RejectionReason } from '#schemas/rejection.ts';
import { type FileKind, isWordName } from './file-kind.ts';
import type { WordFormat } from './office/word-format.ts';

export interface Source {
  /** Its place for messages and logs. A ZIP file counts as a folder. Use `openSource` to read it. */
  readonly path: string;
  readonly name: string;
  /**
   * Its path within the folder or ZIP file that the user named, with `/` between folders. It starts with that folder's
   * name if several were given. A file that was named directly has just its name.
   */
  readonly relative: string;
  /** In bytes. */
  readonly size: number;
  /** Defaults to `pdf`. A `text` is typeset. */
  readonly kind?: FileKind | 'text';
  /** A text in TEI, Markdown, HTML or DOCX. */
  readonly isFormatted?: true;
  /** What a Word or OpenDocument file is by its content. Not set for a DOCX file that is named so. */
  readonly wordFormat?: WordFormat | undefined;
  /** Of such a file in a folder or ZIP file: if it cannot be read, it is skipped and does not fail. */
  readonly isOptional?: true;
  /** A Word file that is imported without `textFiles`. It is never joined with others. */
  readonly standsAlone?: true;
  /** It is named like a README, and is read only if it holds a meeting. */
  readonly isNote?: true;
  /** Of a text on disk: the folder that the user named, or the one that holds the named file. Its style sheets may be there. */
  readonly delivery?: string;
  /** The file on disk, if that is not `path`: a ZIP file, or a name that is not UTF-8. */
  readonly file?: Buffer;
  /** Its index in the ZIP file, and then in each nested one. */
  readonly entry?: readonly number[];
  /** For a folder that is joined into one document: its images, in order. */
  readonly pages?: readonly Source[];
  /** The same pages without JPEG 2000, as releases before 0.6.0 joined them. Only if each has such a copy. */
  readonly copies?: readonly Source[];
  /** For a folder that is joined without being asked for: what is imported instead if it cannot be. */
  readonly singles?: readonly Source[] | undefined;
  /** Of one of those. */
  readonly folder?: Pick<Source, 'path' | 'relative'>;
  /** The pages that its METS file lists and that have no image. */
  readonly gaps?: readonly string[];
  readonly transcriptions?: readonly TranscriptionLink[] | undefined;
  /** Its `path` is no place on this machine. */
  readonly isFromElsewhere?: true;
  /** Of a download, or of the ZIP file that holds it. */
  readonly address?: string;
  /** Its `Last-Modified`. */
  readonly modified?: string | undefined;
  /** What an agenda system states about that download. */
  readonly supplied?: Supplied | undefined;
  /** The id of its stored PDF, if it is known to be unchanged and so has no file here. */
  readonly storedId?: string;
  /** Set if listing already showed that it cannot be read. */
  readonly problem?:
    | { readonly code: ErrorCode; readonly message: string; readonly reason?: RejectionReason }
    | undefined;
}

/** A page of a transcription that is the text of a page of a source. */
export interface TranscriptionLink {
  readonly file: Source;
  /** Among the pages of the file, from 0. */
  readonly index: number;
  /** Among those of the source, from 1. */
  readonly page: number;
  /** How many the source is expected to have. */
  readonly pageCount: number;
}

/** The keys appear in JSON reports and must not change. */
export const skipReasons = {
  'not a PDF by its name': 'not a PDF, scan or ZIP file',
  hidden: 'hidden',
  'seen already': 'seen already',
  'not a file': 'not a file',
  'cannot be opened': 'cannot be opened',
  'empty ZIP file': 'empty ZIP file',
  'same page in another format': 'same page in another format',
  'removed before': 'removed from the archive before',
} as const;

export interface Skipped {
  readonly path: string;
  readonly reason: keyof typeof skipReasons;
  /** The option `textFiles` would take it. */
  readonly isText?: true;
  /** It can be read only once LibreOffice is installed. */
  readonly needsLibreOffice?: true;
  /** Why a file of a kind that is read was left out. */
  readonly warning?: string;
}

/** `markup` is set for a transcription or a METS file, which is skipped unless it is paired with its images. */
export type Find = ({ readonly source: Source } | { readonly skipped: Skipped; readonly markup?: Source }) & {
  /** The file, if it could be imported as text without images. */
  readonly text?: Source;
};

/** Word files are imported without the option `textFiles`, whereas the other texts of a folder are mostly notes. */
export const isWordFile = ({ text }: Find): boolean =>
  !!text && (!!text.wordFormat || (isWordName(text.name) && !text.name.startsWith('~$')));

/** A folder fails as a whole, because a document that silently lacks a page could lack a decision. */
export function pageError({ code, message }: NonNullable<Source['problem']>, name: string): MinutebookError {
  const advice = code === 'not_pdf' ? ' Replace the image or move it away.' : '';
  return new MinutebookError(code, `${name.slice(0, 100)}: ${message} The folder was not joined.${advice}`);
}

/** Tells the caller to import the `singles` of a folder: one is damaged, they are too large together, or the store has them. */
export class NotJoined extends MinutebookError {
  constructor() {
    super('not_pdf', 'The images of the folder cannot be joined.');
  }
}

/** Tells the caller to list an optional source among the skipped files. */
export class LeftOut extends MinutebookError {
  readonly skipped: Skipped;

  constructor({ path }: Pick<Source, 'path'>, cause: MinutebookError, needsLibreOffice: boolean) {
    super(cause.code, cause.message, { cause });
    const waits = needsLibreOffice && { needsLibreOffice };
    this.skipped = { path, reason: 'not a PDF by its name', warning: cause.message, ...waits };
  }
}

export const noMeeting = 'It seems to hold no meeting. To import it anyway, name it.';

/** True for a Word file that is locked, damaged or waiting for LibreOffice. */
export function isUnreadWordFile({ path, warning, needsLibreOffice }: Skipped): boolean {
  return warning !== undefined && warning !== noMeeting && (needsLibreOffice ?? isWordName(path));
}

/** The sources as they were imported: a folder that was not joined is replaced by its images. */
export function asImported(sources: readonly Source[], wasImported: (source: Source) => boolean): Source[] {
  return sources.flatMap((source) => (source.singles?.some(wasImported) ? source.singles : source));
}

/** The names in a path from any system, without `.` and `..`, so that it cannot leave an output folder. */
export function pathSegments(path: string): string[] {
  return path
    .normalize('NFC')
    .split(/[/\\]/)
    .filter((name) => !/^(?:\.{0,2}|[A-Za-z]:)$/.test(name));
}

/** The path, and those of the folders and ZIP files that it lies in. */
export const withParents = (path: string): string[] => [
  path,
  ...Array.from(path.matchAll(/[/\\]/g), ({ index }) => path.slice(0, index)),
];

export const isAbsoluteAnywhere = (path: string): boolean => /^(?:[a-z][a-z\d]{0,5}:)?[/\\]/i.test(path);
