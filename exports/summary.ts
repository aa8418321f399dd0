// The content of `export.json`.

import type { Filter } from '#catalogue/filter.ts';
import type { LackingDocument, LeftOutCounts } from '#pipeline/public/missing.ts';

/** What an output lacks or risks, whether or not that has changed since its last run. */
export interface EntriesSummary extends LeftOutCounts {
  readonly onlyCleared?: boolean;
  /** Documents of a public output that are not cleared for publication. With `onlyCleared` they are left out. */
  readonly uncleared?: number;
  /** The ids of its documents with words that may be a masked name. Like `lacking`, it is in no file, and omitted if empty. */
  readonly undecided?: readonly string[] | undefined;
  readonly lacking?: readonly LackingDocument[] | undefined;
}

/** What an export holds; it stands in its `export.json`. */
export interface ExportSummary extends EntriesSummary {
  readonly format: string;
  readonly public: boolean;
  readonly filter: Filter;
  /** Cursor since which changes were asked for, null for a whole export. */
  readonly since: string | null;
  /** Hand it to the next export as `--since`. Of a dataset: the number of its last change. */
  readonly cursor: string;
  readonly documents: number;
  readonly items: number;
  /** Only for a dataset. The last three count its files. */
  readonly dataset?: Readonly<Record<'meetings' | 'papers' | 'written' | 'unchanged' | 'deleted', number>>;
  /** Only in an export of passages. */
  readonly passages?: number;
  /** Documents of which something was taken out of the feed. */
  readonly removed: number;
  /** Documents that the filter left out. */
  readonly passed: number;
  /** Versions that tables and NDJSON leave out, because another version of their meeting counts. Omitted if there are none. */
  readonly superseded?: number;
  /** Number of entries in `withheld.ndjson`, for a public export. */
  readonly withheld?: number;
  /** PDFs that were copied as they are, or not written. `problems.ndjson` gives the reasons. */
  readonly unchanged?: number;
  readonly skipped?: number;
  /** Original files in a bag. */
  readonly files?: number;
  /** Files that failed or are not processed yet. A bag includes them unless it has a filter. */
  readonly filesWithoutRecord?: { readonly included: number; readonly omitted: number };
  /** Files that were rejected at import and never stored, which a bag therefore lacks. */
  readonly rejectedFiles?: number;
}
