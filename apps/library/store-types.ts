// The library's public types for the tasks on a whole store. Their options are those of the commands of the same names.

import type { PublishReport } from '#exports/site/options.ts';
import type { ExportSummary } from '#exports/summary.ts';
import type { LeftOutCounts } from '#pipeline/public/missing.ts';
import type { ErrorCode } from '#schemas/failure.ts';

/** Something to know about a call that has succeeded. */
export interface Warning {
  readonly code: string;
  readonly message: string;
}

export interface ExportOptions {
  /** A format of `minutebook export`, such as `json` for the dataset, `csv`, `xlsx`, `parquet` or `oparl`. */
  readonly to: string;
  readonly body?: string;
  readonly organization?: string;
  /** `2024`, `2024-01` or `2024-01-31`; both ends are inclusive. */
  readonly from?: string;
  readonly until?: string;
  readonly language?: string;
  /** The cursor of an earlier export. */
  readonly since?: string;
  readonly passages?: boolean;
  /** Also superseded drafts and copies, in tables and NDJSON. */
  readonly allVersions?: boolean;
  readonly locale?: 'en' | 'da';
  readonly baseUrl?: string;
  /** The address of the website, for the links of a search feed. */
  readonly siteUrl?: string;
  /** False if that website has no PDFs. */
  readonly sitePdf?: boolean;
  readonly timeZone?: string;
  /** Each as `Label=value`. */
  readonly bagInfo?: readonly string[];
  /** Only the public part of each record. It is the default. */
  readonly public?: boolean;
  /** Like `public`, and only documents that are approved for publication. */
  readonly cleared?: boolean;
  /** Also closed business and unmasked text. */
  readonly all?: boolean;
  /** Default true: `minutebook update` repeats a dataset or a public export. */
  readonly remember?: boolean;
}

export interface ExportReport extends ExportSummary, Pick<PublishReport, 'unordered'> {
  readonly warnings: readonly Warning[];
}

/** Credentials come from the same environment variables as for `minutebook push`. */
export interface PushOptions {
  readonly to: 'opensearch' | 'meilisearch';
  readonly url: string;
  /** Default true: `minutebook update` repeats it. */
  readonly remember?: boolean;
  readonly index?: string;
  /** The address of the website. Each hit then links to its item and page. */
  readonly siteUrl?: string;
  /** False if that website has no PDFs. */
  readonly sitePdf?: boolean;
  readonly passages?: boolean;
  /** Only documents that are approved for publication. */
  readonly cleared?: boolean;
  /** Also closed business and unmasked text. */
  readonly all?: boolean;
  /** Deletes the index first. */
  readonly reset?: boolean;
}

export interface PushReport
  extends LeftOutCounts,
    Pick<PublishReport, 'lacking' | 'rejected' | 'unfinishedImports' | 'unordered'> {
  readonly index: string;
  readonly public: boolean;
  /** Documents that an index of items lacks, because they have none. `passages` covers them. */
  readonly withoutItems?: number;
  /** The ids of the documents in the index with words that may be a masked name. See `maskDoubts`. */
  readonly undecided?: readonly string[] | undefined;
  /** Those that were new, changed or removed, or that an edit has reached. */
  readonly documents: number;
  /** Items, or passages. */
  readonly upserted: number;
  readonly deleted: number;
  /** Documents that are not approved for publication. `cleared` leaves them out. */
  readonly uncleared: number;
  readonly cursor: string;
}

export interface RemoveOptions {
  readonly dryRun?: boolean;
  /** Confirms that all meetings in the same file are removed. */
  readonly wholeFile?: boolean;
  /** Keeps the profiles that were learned from the documents. */
  readonly keepProfiles?: boolean;
  /** Keeps their drafts and the files that they replaced, so that one of those counts again. */
  readonly keepVersions?: boolean;
}

export interface RemovalReport {
  readonly dryRun: boolean;
  readonly files: readonly {
    /** Its SHA-256. */
    readonly file: string;
    readonly name: string | null;
    readonly documents: readonly string[];
    readonly objects: number;
    readonly bytes: number;
    readonly profiles: readonly { readonly name: string; readonly hash: string }[];
  }[];
  readonly alreadyRemoved: readonly string[];
  /** Other versions of the same meetings, which stay. */
  readonly otherVersions: readonly { readonly id: string; readonly path: string }[];
  /** Copies of the catalogue in the store, which may keep the text. Delete them. */
  readonly catalogueCopies: readonly string[];
}

/** A meeting that was approved for publication before the call, and has to be approved again. */
export interface LostApproval {
  readonly id: string;
  readonly name: string;
  readonly pages: readonly number[];
}

export interface RetryReport<Document> {
  readonly read: number;
  readonly partlyRead: number;
  readonly failed: number;
  readonly documents: readonly Document[];
  readonly lostApprovals: readonly LostApproval[];
  readonly warnings: readonly Warning[];
}

export interface ReextractOptions {
  /** An SQL condition, such as `grade = 'poor'`. */
  readonly where?: string;
  readonly apply?: boolean;
}

export interface ReextractReport {
  readonly applied: boolean;
  readonly upToDate: number;
  /** Those that were extracted again. */
  readonly documents: number;
  readonly unchanged: number;
  readonly failed: number;
  /** By kind of fact. */
  readonly changes: Readonly<Record<string, Readonly<Record<'added' | 'removed' | 'altered', number>>>>;
  readonly results: readonly {
    readonly id: string;
    readonly name: string;
    readonly status: string;
    readonly fault: { readonly code: ErrorCode; readonly message: string } | null;
    /** As in `minutebook reextract --json`. */
    readonly differences: readonly { readonly kind: string; readonly change: 'added' | 'removed' | 'altered' }[] | null;
  }[];
  readonly lostApprovals: readonly LostApproval[];
  readonly warnings: readonly Warning[];
}

export interface VerifyReport {
  /** The number of stored objects. */
  readonly checked: number;
  readonly faults: readonly { readonly key: string; readonly fault: string | null; readonly advice?: string }[];
  /** The keys of older records without a checksum. */
  readonly unverified: readonly string[];
  /** The number of documents without a key in `current/`, if there are any. `repair` writes them. */
  readonly missingKeys?: number;
}
