// The report of an `assist` run: its counts, its text and its exit code.

import { errorTable } from '../../../pipeline/errors.ts';
import type { Assisted } from '../../../pipeline/model/assist.ts';
import type { Usage } from '../../../pipeline/model/budget.ts';
import type { AssistStop } from '../../../pipeline/model/run.ts';
import { assistStatus } from '../../../schemas/model.ts';
import type { Taught } from '../../../teaching/store/from-model.ts';
import type { Settings } from '../settings.ts';
import { counted, notice, oneLine, print } from '../terminal.ts';

export type Mode = 'endpoint' | 'dry-run' | 'requests' | 'responses' | 'revert';

export interface AssistReport {
  readonly mode: Mode;
  readonly selected: number;
  readonly documents: Partial<Record<Assisted['status'], number>>;
  readonly usage: Usage;
  droppedPointers: number;
  /** Of response files. */
  skippedLines: number;
  /** The first few. Each record has its own issue. */
  readonly problems: Assisted[];
  readonly stop: AssistStop;
  readonly requestFiles?: readonly string[];
  readonly taught?: Pick<Taught, 'profiles'> & { readonly rebuilt: number };
}

export const maxListed = 20;

const statusLabels: Record<Assisted['status'], string> = {
  applied: "updated with the model's answer",
  unchanged: 'already done',
  rejected: 'kept, as the answer was worse',
  failed: 'kept, as there was no usable answer',
  withheld: 'not sent: closed, restricted or without text',
  waiting: 'waiting for answers',
  reverted: 'reverted',
};

const stopMessages: Record<NonNullable<AssistStop>, string> = {
  budget: 'Stopped at the token budget. Run the command again to continue, or raise --max-tokens.',
  endpoint: 'Stopped because the endpoint keeps failing. Run the command again to continue.',
  interrupted: 'Interrupted. Run the command again to continue.',
};

export function emptyReport(mode: Mode, usage: Usage): AssistReport {
  return { mode, selected: 0, documents: {}, usage, droppedPointers: 0, skippedLines: 0, problems: [], stop: null };
}

export function addResult(report: AssistReport, result: Assisted): void {
  report.documents[result.status] = (report.documents[result.status] ?? 0) + 1;
  report.droppedPointers += result.dropped ?? 0;
  if (result.message && report.problems.length < maxListed) report.problems.push(result);
}

export function showAssistReport(report: AssistReport, { quiet }: Settings): void {
  if (!quiet) print(summaryText(report));
  for (const line of problemLines(report)) notice(line);
}

function problemLines({ problems, stop }: AssistReport): string[] {
  const lines = problems.map(({ id, name = '', message }) =>
    oneLine(`${id.slice(0, 12)} ${name}: ${message}`, Infinity),
  );
  return stop ? [...lines, stopMessages[stop]] : lines;
}

function summaryText(report: AssistReport): string {
  const { selected, documents, droppedPointers, skippedLines, taught, requestFiles = [] } = report;
  return [
    `Model assistance: ${counted(selected, 'document')}`,
    ...assistStatus.options.map(
      (status) => documents[status] && `${String(documents[status]).padStart(6)} ${statusLabels[status]}`,
    ),
    usageText(report),
    requestFiles.length > 1 && `Submit each file as its own batch: ${oneLine(requestFiles.join(', '), Infinity)}.`,
    droppedPointers && `Dropped ${counted(droppedPointers, 'pointer')} that did not match the text.`,
    skippedLines && `Skipped ${counted(skippedLines, 'line')}.`,
    ...(taught?.profiles ?? []).map(
      ({ name, examples }) => `Learned the profile "${oneLine(name)}" from ${counted(examples, 'example')}.`,
    ),
    taught?.profiles.length === 0 &&
      'No new profile: a template needs three documents, two usable answers and no profile yet.',
    taught?.rebuilt && `Updated ${counted(taught.rebuilt, 'record')} with profiles.`,
  ]
    .filter(Boolean)
    .join('\n');
}

function usageText({ mode, usage: { requests, inputTokens, outputTokens } }: AssistReport): string {
  const tokens = `${inputTokens.toLocaleString('en')} input and ${outputTokens.toLocaleString('en')} output tokens`;
  return {
    endpoint: `Sent ${counted(requests, 'request')}: ${tokens}.`,
    'dry-run': `Would send ${counted(requests, 'request')}: about ${tokens}.`,
    requests: `Wrote ${counted(requests, 'request')}: about ${tokens}. Pass the results to --responses.`,
    responses: `Read ${counted(requests, 'result')}${inputTokens > 0 ? `: ${tokens}` : ''}.`,
    revert: '',
  }[mode];
}

export function exitCodeOfAssist({ documents, skippedLines }: AssistReport): number {
  if (documents.failed) return errorTable.model_failed.exitCode;
  return skippedLines > 0 ? errorTable.bad_args.exitCode : 0;
}
