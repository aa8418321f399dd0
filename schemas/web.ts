// What an import finds at a web address, and what it could not download.

export type DownloadCode =
  | 'not_found'
  | 'unavailable'
  | 'sign_in'
  | 'needs_javascript'
  | 'no_documents'
  | 'no_minutes'
  | 'unexpected_reply'
  | 'not_a_document'
  | 'forbidden_by_robots'
  | 'private_address'
  | 'too_large'
  | 'vanished'
  | 'incomplete';

/** A page or a document. Nothing of it is stored. */
export interface FailedDownload {
  /** Without passwords and tokens, like every address that is shown or stored. */
  readonly address: string;
  readonly code: DownloadCode;
  readonly message: string;
  readonly advice: string;
  /** True if a part of the source could not be listed, so that unknown documents may be missing. */
  readonly isGap?: true;
}

/** Which of the documents at a web address are taken. */
export interface SourceFilters {
  /** The first day, as YYYY-MM-DD. */
  readonly from?: string | undefined;
  /** Parts of the name of a body or a document, or of an address. */
  readonly exclude?: string[] | undefined;
  /** Whole names of bodies. */
  readonly excludeBodies?: string[] | undefined;
  readonly onlyMinutes?: boolean | undefined;
  readonly papers?: boolean | undefined;
  /** The user runs the site or has its owner's permission, so what its robots.txt forbids is taken too. */
  readonly withPermission?: boolean | undefined;
}

export interface FoundBody {
  /** Empty if the source names none. */
  readonly name: string;
  readonly count: number;
  /** Newest first. The year is null for documents without a date. */
  readonly years: readonly { readonly year: number | null; readonly count: number }[];
}

export interface FoundDocuments {
  /** How many were read. */
  readonly pages: number;
  /** A new one has not been downloaded into this store. */
  readonly documents: readonly { readonly address: string; readonly name: string; readonly isNew: boolean }[];
  readonly bodies: readonly FoundBody[];
  readonly isAgendaSystem: boolean;
  /** How many of them show only in a download what they are, so that the filters may yet leave them out. */
  readonly unread?: number;
  /** The documents that the filters leave out, and those that an agenda system marks as hidden or closed. */
  readonly leftOut: { readonly filtered: number; readonly hidden: number };
  /** The addresses of lists that seem to be of other bodies, and were left alone. */
  readonly otherLists: readonly string[];
  readonly failedDownloads: readonly FailedDownload[];
}
