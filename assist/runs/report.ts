// The report of a run of the language model.

import type { Taught } from '#learning/store/from-model.ts';
import type { Usage } from '../endpoint/budget.ts';
import type { Assisted } from '../reading/assist.ts';
import type { AssistStop } from './documents.ts';

export type Mode = 'endpoint' | 'dry-run' | 'requests' | 'responses' | 'revert';
type PageCounts = Record<'transcribed' | 'refused' | 'withheld' | 'waiting', number>;
/** With `pages`, it is the result of transcribing a file. */
export type StepResult = Assisted & { readonly pages?: PageCounts };

export interface AssistReport {
  readonly mode: Mode;
  selected: number;
  /** Documents without an answer or a review that the choice leaves to the tagger. */
  notSent: number;
  readonly documents: Partial<Record<Assisted['status'], number>>;
  /** Undecided, in all documents of the run's scope. */
  disputes: number;
  /** The documents in that scope whose answer is to an earlier prompt, and an estimate for asking again. */
  earlierAnswers?: { readonly documents: number } & Pick<Usage, 'inputTokens' | 'outputTokens'>;
  pages?: PageCounts;
  readonly usage: Usage;
  /** Only with a price. */
  cost?: number | undefined;
  droppedPointers: number;
  /** Of response files. */
  skippedLines: number;
  /** The first few. Each record has its own issue. */
  readonly problems: Assisted[];
  stop: AssistStop;
  requestFiles?: readonly string[];
  taught?: Omit<Taught, 'outdated'> & { readonly rebuilt: number };
}

export const maxListed = 20;

export function emptyReport(mode: Mode, usage: Usage): AssistReport {
  const counts = { selected: 0, notSent: 0, disputes: 0, droppedPointers: 0, skippedLines: 0 };
  return { mode, ...counts, documents: {}, usage, problems: [], stop: null };
}

export function addResult(report: AssistReport, { pages, ...result }: StepResult): void {
  if (pages) {
    report.pages ??= { transcribed: 0, refused: 0, withheld: 0, waiting: 0 };
    for (const name of Object.keys(report.pages) as (keyof PageCounts)[]) report.pages[name] += pages[name];
  }
  if (!pages || result.status === 'failed')
    report.documents[result.status] = (report.documents[result.status] ?? 0) + 1;
  report.droppedPointers += result.dropped ?? 0;
  if (result.message && report.problems.length < maxListed) report.problems.push(result);
}
