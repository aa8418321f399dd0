// The messages between the library's client, in the caller's process, and its host process.
import type { PublishReport } from '../../exports/site/options.ts';
import type { CorrectionState, MaskSuggestion } from '../../schemas/correction.ts';
import type { ErrorCode } from '../../schemas/failure.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import type { ChangePage, ImportProgress, ImportReport, SearchResult, SqlValue } from './types.ts';

/** The result of each method. */
export interface Results {
  extract: MinutesRecord;
  open: null;
  import: ImportReport;
  get: MinutesRecord | null;
  corrections: CorrectionState;
  maskSuggestions: MaskSuggestion[];
  correct: CorrectionState;
  search: SearchResult;
  query: Record<string, SqlValue>[];
  changes: ChangePage;
  publish: PublishReport;
}

export type Request =
  | { readonly kind: 'call'; readonly id: number; readonly method: keyof Results; readonly input: object }
  | { readonly kind: 'abort'; readonly id: number };

export type Response =
  | { readonly kind: 'progress'; readonly id: number; readonly progress: ImportProgress }
  | { readonly kind: 'result'; readonly id: number; readonly value: Results[keyof Results] }
  | { readonly kind: 'error'; readonly id: number; readonly code: ErrorCode; readonly message: string };

export interface CallContext {
  readonly signal: AbortSignal;
  onProgress(progress: ImportProgress): void;
}
