// The public types of the library. They are written out so that an internal change cannot alter the API unnoticed.

import type { Change, FailureChange } from '#exports/changes/entry.ts';
import type { PublishReport, SiteOptions } from '#exports/site/options.ts';
import type { LimitOverrides } from '#pipeline/system/config/limit-overrides.ts';
import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import type { AnswerReport, AnswerRequest, StricterFile } from '#schemas/edits/publication-answer.ts';
import type { ErrorCode } from '#schemas/failure.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import type { Grade, MinutesRecord } from '#schemas/record.ts';
import type { FailedDownload, FoundDocuments, SourceFilters } from '#schemas/web.ts';
import type { DecisionOptions, DecisionPage, SpendingOptions, SpendingYears } from './decision-types.ts';
import type { ArchiveEditing } from './edit-types.ts';
import type { AskOptions, CitedAnswer, ModelOptions, ModelReport } from './model-types.ts';
import type { CompareOptions, Comparison, SearchOptions, SearchResult } from './search-types.ts';
import type * as Store from './store-types.ts';

export interface Abortable {
  /** Stops the call, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

export interface ProcessingOptions extends Abortable, ModelOptions {
  /** Default `auto`: OCR only where the text layer is missing or broken. */
  readonly ocr?: 'auto' | 'never' | 'force';
  /** Up to four, most likely first. Default: detected per document. */
  readonly ocrLanguages?: readonly OcrLanguage[];
  /** Default `auto`: `paddle` after `minutebook download-ocr-models`, else `tesseract.js`. `native` runs `tesseract`. */
  readonly ocrEngine?: 'auto' | 'tesseract.js' | 'native' | 'paddle';
  readonly limits?: LimitOverrides;
  /** Paths or parsed profiles. Each document gets the one that matches best, or none. An archive keeps them. */
  readonly profiles?: readonly (string | URL | Profile)[];
  /** Apply the only one of `profiles` whether or not it matches. */
  readonly forceProfile?: boolean;
}

export interface ExtractOptions extends ProcessingOptions {
  /** The record's `file.name`. Default: the file's name, or `document.pdf` for bytes. */
  readonly name?: string;
  /** With `model` or `dryRun`: is given the tokens and the cost before the call resolves. */
  onModelReport?(report: ModelReport): void;
}

export interface ArchiveOptions {
  /** Default true: create the store if it does not exist. */
  readonly create?: boolean;
  /** File of the SQLite catalogue. Default: the one that the CLI uses for this store. */
  readonly catalogue?: string;
}

/** A path, a web address, or the bytes of a file. Bytes without a name must be a PDF or a scan. */
export type ImportInput =
  string | URL | Uint8Array | ArrayBuffer | { readonly name: string; readonly bytes: Uint8Array | ArrayBuffer };

export interface ImportOptions extends ProcessingOptions {
  /** Default true: `minutebook update` repeats it. */
  readonly remember?: boolean;
  /** Default 3: how many links are followed from a web page to further pages. */
  readonly depth?: number;
  /** Default 5,000 for each web address. */
  readonly maxDocuments?: number;
  /** For web addresses: the first year, month or day, as in `2020-06`. */
  readonly from?: string;
  /** Leaves out the documents that have such words in their body's name, their own, or their address. */
  readonly exclude?: readonly string[];
  /** Leaves out the bodies of exactly these names. */
  readonly excludeBodies?: readonly string[];
  /** Leaves out the agendas of a plain page. */
  readonly onlyMinutes?: boolean;
  /** Also takes the agendas and attachments of an agenda system. */
  readonly papers?: boolean;
  /** For one web address: you run the site or have its owner's permission, so its robots.txt forbids nothing. */
  readonly withPermission?: boolean;
  /** Default true. Set it to false if an address comes from someone who may not reach your network. */
  readonly allowPrivateAddresses?: boolean;
  /** The files are already public, so their wording withholds nothing and they count as approved. */
  readonly alreadyPublic?: boolean;
  /** Nothing of a document is public until a person approves it. */
  readonly needsApproval?: boolean;
  /** The public gets everything except what the wording marks as closed. Without any answer, it gets nothing. */
  readonly byWording?: boolean;
  /** Default true: a file with several meetings gives one record for each. */
  readonly split?: boolean;
  /** Makes the images of each folder one document, in natural order. */
  readonly joinPages?: boolean;
  /** Also takes the text, Markdown, HTML, DOCX and TEI files in folders and ZIP files, and transcriptions that have no image. */
  readonly textFiles?: boolean;
  /** Default true: ALTO, PAGE XML and hOCR files are the text of the images or PDF that they belong to. */
  readonly transcriptions?: boolean;
  /** Documents processed at the same time. Default: one per core. */
  readonly jobs?: number;
  /** Whose minutes these are. Like `body` and `currency`, it is also the default for later imports. */
  readonly organization?: string;
  /** The body of the minutes that name none clearly. */
  readonly body?: string;
  /** ISO 4217. The currency of the sums that show none. */
  readonly currency?: string;
  /** Path of a CSV or XLSX sheet with a row per file. */
  readonly metadata?: string | URL;
  /** Reads metadata from paths, such as `{organization}/{body}/{date}.pdf`. */
  readonly pathPattern?: string;
  /** For supplied dates such as 03/04/2019. */
  readonly dateOrder?: 'dmy' | 'mdy';
  /** Called after each file. If it throws, the import stops and rejects with that error. */
  onProgress?(progress: ImportProgress): void;
}

export interface ImportProgress {
  readonly done: number;
  readonly total: number;
  readonly document: ImportedDocument;
}

export interface ImportedDocument {
  readonly path: string;
  /** SHA-256 of the file; null if it could not be read. */
  readonly id: string | null;
  /** `known`: already in the archive. `duplicate`: the same bytes as an earlier file of this import. */
  readonly status: 'read' | 'partly-read' | 'failed' | 'known' | 'duplicate';
  /** Null unless this import made the record. */
  readonly grade: Grade | null;
  /** The name of its profile, if this import selected one. */
  readonly profile?: string;
  /** For a `duplicate`: the path of the earlier file. */
  readonly duplicateOf?: string;
  /** The number of meetings, if this import split the file into several. */
  readonly meetings?: number;
  /** Why transcriptions that came with the file were not used. */
  readonly ignoredTranscriptions?: readonly string[];
  readonly error: { readonly code: ErrorCode; readonly message: string; readonly advice: string } | null;
}

export interface ImportReport {
  readonly read: number;
  readonly partlyRead: number;
  readonly failed: number;
  readonly known: number;
  readonly duplicates: number;
  /** Documents that matched no profile. Only if the archive has profiles. */
  readonly unmatched?: number;
  /** Only with `model` or `dryRun`. */
  readonly assist?: ModelReport;
  /** In order of completion. */
  readonly documents: readonly ImportedDocument[];
  readonly skipped: readonly {
    readonly path: string;
    readonly reason: string;
    readonly warning?: string;
    /** The file can be imported once LibreOffice is installed. */
    readonly needsLibreOffice?: true;
  }[];
  /** Only with `joinPages`, or for transcribed folders. */
  readonly joined?: readonly {
    readonly path: string;
    readonly images: number;
    /** Numbers that the names of its images skip, such as `3` and `7-9`. */
    readonly gaps: readonly string[];
    /** PDFs beside the images. Each is a document of its own. */
    readonly pdfs: number;
  }[];
  /** The paths of folders whose images became separate documents after all. */
  readonly notJoined?: readonly string[];
  /** Files that had been removed. Each is withheld from the public until you undo its `correction`. */
  readonly returned?: readonly { readonly name: string; readonly id: string; readonly correction: number }[];
  /** The files for which an earlier, stricter answer holds. */
  readonly stillNeedApproval?: readonly StricterFile[];
  /** New documents that replace earlier ones, which stay in the archive until they are removed. */
  readonly replacements?: readonly {
    readonly name: string;
    readonly id: string;
    readonly replaces: readonly string[];
    readonly earlierNames?: readonly string[] | undefined;
    /** The corrections of the earlier documents that the new one lacks. */
    readonly notCarried?:
      | readonly {
          readonly document: string;
          readonly correction: number;
          readonly subject: string;
          readonly quote: string;
          readonly values: readonly string[];
        }[]
      | undefined;
    /** The numbers of items, if the new document has lost at least half. */
    readonly lostItems?: { readonly before: number; readonly now: number } | undefined;
    /** Text that was hidden is not found in the new document, so a person must check it. */
    readonly isWithheld?: true | undefined;
  }[];
  /** The pages and documents that could not be downloaded. They are not counted in `failed`. */
  readonly failedDownloads?: readonly FailedDownload[];
  /** Earlier versions that are back in the place of the last one, which still counts unless its publisher has put it back. */
  readonly restored?: readonly { readonly id: string; readonly path: string; readonly counts?: true }[];
  /** Versions that came together, of which nothing tells the last. None is public until you choose one. */
  readonly unordered?: readonly {
    readonly id: string;
    readonly path: string;
    readonly others: readonly { readonly id: string; readonly path: string }[];
  }[];
  /** Files that have a new name or folder. */
  readonly renamed?: readonly { readonly id: string; readonly from: string; readonly to: string }[];
  /** Files that are no longer in the imported folders. They stay in the archive. */
  readonly gone?: readonly { readonly id: string; readonly path: string }[];
  /** Only with `metadata` or `pathPattern`. */
  readonly metadata?: {
    /** Files that got at least one value. */
    readonly matched: number;
    readonly restricted: number;
    readonly freeColumns: readonly string[];
    /** Unmatched rows, ambiguous dates and conflicts. */
    readonly warnings: readonly string[];
  };
}

export type SqlValue = string | number | null;

export interface QueryOptions extends Abortable {
  /** Values for the `?` placeholders. */
  readonly parameters?: readonly SqlValue[];
  readonly timeoutSeconds?: number;
  /** Query only the public view. */
  readonly public?: boolean;
}

export interface ChangesOptions {
  /** The cursor of an earlier page. Default: the start of the feed. */
  readonly since?: string | null | undefined;
  readonly limit?: number;
}

export interface ChangePage<Shown = Change> {
  readonly changes: readonly Shown[];
  readonly cursor: string;
  /** True if another page is available now. */
  readonly more: boolean;
}

export interface PublishOptions extends SiteOptions, Abortable, Pick<ImportOptions, 'remember'> {}

type ReadingOptions = Pick<
  ImportOptions,
  'ocr' | 'ocrLanguages' | 'ocrEngine' | 'limits' | 'split' | 'jobs' | 'signal'
>;

export interface Archive extends ArchiveEditing {
  /** Imports files, folders, web addresses and bytes. A document that fails is reported and does not stop the others. */
  import(inputs: ImportInput | readonly ImportInput[], options?: ImportOptions): Promise<ImportReport>;
  /** What an import of a web address would take, by body and year. It downloads no document. */
  list(
    address: string | URL,
    options?: Pick<ImportOptions, keyof SourceFilters | 'depth' | 'maxDocuments' | 'allowPrivateAddresses' | 'signal'>,
  ): Promise<FoundDocuments>;
  /** Lets a language model read the documents that are already in the archive. `askAgain` replaces the answers of earlier versions. */
  assist(
    options: ModelOptions & Pick<ImportOptions, 'jobs' | 'signal'> & { readonly askAgain?: boolean },
  ): Promise<ModelReport>;
  /** Lets a language model answer a question from the minutes. Every statement has a checked citation. */
  ask(question: string, options: AskOptions & Abortable): Promise<CitedAnswer>;
  /** The current record for an id or a unique id prefix; null if there is none. */
  get(id: string): Promise<MinutesRecord | null>;
  /** Full-text search over items, best first. An empty query lists the items that the options select, newest first. */
  search(query: string, options?: SearchOptions): Promise<SearchResult>;
  /** The hits of a search by organization, each with the period that it covers. */
  compare(query: string, options?: CompareOptions): Promise<Comparison & Pick<SearchResult, 'warning'>>;
  /** One page of the decisions that pass all the given filters, with their counts. */
  decisions(options?: DecisionOptions): Promise<DecisionPage & Pick<SearchResult, 'warning'>>;
  /** The adopted expenditure of each body and year, and of each payee. */
  spending(options?: SpendingOptions): Promise<SpendingYears & Pick<SearchResult, 'warning'>>;
  /** Runs one read-only SQL statement on the catalogue. */
  query(sql: string, options?: QueryOptions): Promise<Record<string, SqlValue>[] & Pick<SearchResult, 'warning'>>;
  /** One page of the change feed, oldest first. */
  /** With `failures`, it also lists the files whose reading has failed, or no longer fails. */
  changes(options: ChangesOptions & { readonly failures: boolean }): Promise<ChangePage<Change | FailureChange>>;
  changes(options?: ChangesOptions): Promise<ChangePage>;
  /** Says whether the public may see stored files, or undoes that answer. */
  answerPublication(request: AnswerRequest & { readonly author?: string }): Promise<AnswerReport>;
  /** Writes or updates a public website in a folder, or at `s3://bucket/prefix`. */
  publish(out: string | URL, options?: PublishOptions): Promise<PublishReport>;
  /** Writes the records into a folder or `s3://bucket/prefix`, or for a workbook into a file named `.xlsx`. */
  export(out: string | URL, options: Store.ExportOptions & Abortable): Promise<Store.ExportReport>;
  /** Brings an OpenSearch or Meilisearch index up to date. */
  push(options: Store.PushOptions & Abortable): Promise<Store.PushReport>;
  /** Erases documents for good, by id or by at least six digits of it. */
  remove(ids: string | readonly string[], options?: Store.RemoveOptions): Promise<Store.RemovalReport>;
  /** Processes failed, unfinished and outdated documents again, or only those that failed with `code`. */
  retry(
    options?: ReadingOptions & Pick<ImportOptions, 'onProgress'> & { readonly code?: ErrorCode },
  ): Promise<Store.RetryReport<ImportedDocument>>;
  /** Reports how the facts of outdated records would change. `apply` stores the new records. */
  reextract(options?: ReadingOptions & Store.ReextractOptions): Promise<Store.ReextractReport>;
  /** Checks the store for damage. `repair` also quarantines what is damaged. */
  verify(options?: { readonly repair?: boolean }): Promise<Store.VerifyReport>;
  /** Waits for running calls and frees the archive's resources. An open archive does not keep the program alive. */
  close(): Promise<void>;
}
