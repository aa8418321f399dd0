// What an import finds at a web address, and what it could not download.

export type DownloadCode =
  | 'not_found'
  | 'unavailable'
  | 'sign_in'
  | 'needs_javascript'
  | 'no_documents'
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

export interface FoundDocuments {
  /** How many were read. */
  readonly pages: number;
  /** A new one has not been downloaded into this store. */
  readonly documents: readonly { readonly address: string; readonly name: string; readonly isNew: boolean }[];
  readonly failedDownloads: readonly FailedDownload[];
}
