// The methods that the library's host process offers to the client in the caller's process.

import type { Change, FailureChange } from '#exports/changes/entry.ts';
import type { ChangePage } from '#exports/changes/feed.ts';
import type { PublishReport } from '#exports/site/options.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import type { AnswerReport } from '#schemas/edits/publication-answer.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { FoundDocuments } from '#schemas/web.ts';
import type { DecisionPage, SpendingYears } from './decision-types.ts';
import type { ArchiveEditing } from './edit-types.ts';
import type { AnswerProgress, CitedAnswer, ModelReport } from './model-types.ts';
import type { Comparison, SearchResult } from './search-types.ts';
import type {
  ExportReport,
  PushReport,
  ReextractReport,
  RemovalReport,
  RetryReport,
  VerifyReport,
} from './store-types.ts';
import type { ImportedDocument, ImportProgress, ImportReport, SqlValue } from './types.ts';

type EditingResults = {
  [Method in keyof ArchiveEditing]: Awaited<ReturnType<ArchiveEditing[Method]>> extends infer Result
    ? [Result] extends [object]
      ? Result
      : unknown
    : never;
};

/** The result of each method. */
export interface Results extends EditingResults {
  extract: { record: MinutesRecord; report?: ModelReport };
  assist: ModelReport;
  ask: CitedAnswer;
  open: null;
  import: ImportReport;
  list: FoundDocuments;
  get: MinutesRecord | null;
  search: SearchResult;
  compare: Comparison;
  decisions: DecisionPage;
  spending: SpendingYears;
  query: { rows: Record<string, SqlValue>[] } & Pick<SearchResult, 'warning'>;
  changes: ChangePage<Change | FailureChange>;
  answerPublication: AnswerReport;
  publish: PublishReport;
  export: ExportReport;
  push: PushReport;
  remove: RemovalReport;
  retry: RetryReport<ImportedDocument>;
  reextract: ReextractReport;
  verify: VerifyReport;
}

export type Progress = ImportProgress | AnswerProgress;

export type HostMethods = {
  [Method in keyof Results]: (input: unknown, context: CallContext<Progress>) => Promise<Results[Method]>;
};

/** Milliseconds for a graceful shutdown of the host. */
export const gracePeriod = 10_000;
