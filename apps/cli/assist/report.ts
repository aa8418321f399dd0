// The text and the exit code of a run of the language model.

import { costOf, type Usage } from '#assist/endpoint/budget.ts';
import type { Assisted } from '#assist/reading/assist.ts';
import type { AssistStop } from '#assist/runs/documents.ts';
import type { AssistReport } from '#assist/runs/report.ts';
import type { Taught } from '#learning/store/from-model.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import { assistStatus } from '#schemas/assist/model.ts';
import type { ModelChoice } from '#schemas/assist/model-choice.ts';
import type { Settings } from '../settings.ts';
import { counted, notice, oneLine, print } from '../terminal.ts';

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
  budget: 'Stopped at the budget. Run the command again to continue, or raise --max-cost or --max-tokens.',
  endpoint:
    'Stopped because the endpoint keeps failing, or its answers cannot be used. Fix the cause, and run the command again to continue.',
  interrupted: 'Interrupted. Run the command again to continue.',
};

type ShownChoice = ModelChoice & { readonly askAgain?: boolean | undefined };

export function showAssistReport(
  report: AssistReport,
  { quiet }: Settings,
  choice: ShownChoice = {},
  say: (text: string) => void = print,
): void {
  if (!quiet) say(summaryText(report, choice));
  for (const line of problemLines(report)) notice(line);
}

export function problemLines({ problems, stop }: AssistReport): string[] {
  const lines = problems.map(({ id, name = '', message }) =>
    oneLine(`${id.slice(0, 12)} ${name}: ${message}`, Infinity),
  );
  return stop ? [...lines, stopMessages[stop]] : lines;
}

export function summaryText(report: AssistReport, { askAgain: asksAgain, ...choice }: ShownChoice): string {
  const { mode, selected, notSent, disputes, documents, pages, droppedPointers, skippedLines, taught } = report;
  const { requestFiles = [] } = report;
  const row = (count: number | undefined, label: string): string =>
    count ? `${String(count).padStart(6)} ${label}` : '';
  const labels = { ...statusLabels, ...(mode === 'dry-run' && { waiting: 'to send' }) };
  return [
    pages && `Transcription: ${counted(pages.transcribed + pages.refused + pages.withheld + pages.waiting, 'page')}`,
    row(pages?.transcribed, 'transcribed'),
    row(pages?.refused, 'without a usable answer'),
    row(pages?.withheld, 'not sent: closed, restricted or masked; --send-confidential sends them'),
    row(pages?.waiting, labels.waiting),
    (!pages || Object.keys(documents).length > 0) && `Model assistance: ${counted(selected, 'document')}`,
    ...assistStatus.options.map((status) => row(documents[status], labels[status])),
    notSent &&
      `${counted(notSent, 'other document')} not sent. --model-reads all sends every one${
        choice.modelReads === 'sample' ? '' : ', and --model-reads sample a few of each template'
      }.`,
    mode === 'dry-run' || mode === 'requests' ? estimateText(report, choice) : usageText(report),
    requestFiles.length > 1 && `Submit each file as its own batch: ${oneLine(requestFiles.join(', '), Infinity)}.`,
    !asksAgain && earlierText(report, choice),
    droppedPointers && `Dropped ${counted(droppedPointers, 'pointer')} that did not match the text.`,
    skippedLines && `Skipped ${counted(skippedLines, 'line')}.`,
    (choice.learnProfiles || choice.modelReads === 'sample') &&
      documents.failed &&
      !taught &&
      'Nothing was learned, because requests failed.',
    ...(taught?.templates ?? []).map(templateText),
    taught?.rebuilt && `Updated ${counted(taught.rebuilt, 'record')} with profiles.`,
    disputes &&
      `The model and the offline reader differ on ${counted(disputes, 'fact')}. \`minutebook review\` shows both readings, and \`minutebook corrections disputes\` those that recur.`,
  ]
    .filter(Boolean)
    .join('\n');
}

function earlierText({ earlierAnswers }: AssistReport, { price }: ModelChoice): string {
  if (!earlierAnswers) return '';
  const cost = tokensText(earlierAnswers, costOf(earlierAnswers, price));
  return (
    `The answers for ${counted(earlierAnswers.documents, 'document')} are from an earlier version, and give no topics. ` +
    `\`minutebook assist --ask-again\` sends them again, for about ${cost}.`
  );
}

function templateText(template: Taught['templates'][number]): string {
  const { name, documents, read, agreementBefore, agreement, applied, reason } = template;
  const percent = (share: number | null): string => (share === null ? '?' : `${Math.round(share * 100)}%`);
  const measured = agreement === null ? '' : `, held-out agreement ${percent(agreementBefore)} → ${percent(agreement)}`;
  const result = applied ? 'profile applied' : `no new profile${reason ? ` (${reason})` : ''}`;
  return `Template "${oneLine(name)}": ${read} of ${documents} read${measured}; ${result}`;
}

export function estimateText(report: AssistReport, { modelReads, price }: ModelChoice): string {
  const { mode, usage, pages } = report;
  const isEstimate = mode === 'dry-run' && usage.requests > 0;
  return [
    usageText(report),
    isEstimate && modelReads === 'sample' && 'A sample stops sooner where the offline reader no longer improves.',
    isEstimate && !price && 'Add --price IN,OUT for the cost.',
    pages?.waiting &&
      `${counted(pages.waiting, 'page')} will leave this machine as images, which cannot be filtered for closed business. ` +
        'Reading the facts of those files is not included, because their text is not known yet.',
  ]
    .filter(Boolean)
    .join('\n');
}

/** A small cost keeps two significant digits. */
export function costText(cost: number | undefined): string {
  const digits =
    cost && cost < 0.1 ? { maximumSignificantDigits: 2 } : { minimumFractionDigits: 2, maximumFractionDigits: 2 };
  return cost === undefined ? '' : `, cost ${cost.toLocaleString('en', digits)}`;
}

function tokensText(
  { inputTokens, outputTokens }: Pick<Usage, 'inputTokens' | 'outputTokens'>,
  cost: number | undefined,
): string {
  return `${inputTokens.toLocaleString('en')} input and ${outputTokens.toLocaleString('en')} output tokens${costText(cost)}`;
}

export function usageText({ mode, usage, cost }: Pick<AssistReport, 'mode' | 'usage' | 'cost'>): string {
  const { requests, inputTokens } = usage;
  const tokens = tokensText(usage, cost);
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
