// Shows a run over many documents: its progress, its report and its exit code.

import pc from 'picocolors';
import type { CheckUp } from '../../catalogue/check-up/schema.ts';
import type { ModelHooks } from '../../operations/runs/model.ts';
import type { CompletedRun, RunHooks } from '../../operations/runs/run.ts';
import type { Call } from '../../operations/tasks/task.ts';
import { errorTable } from '../../pipeline/errors.ts';
import type { ModelChoice } from '../../schemas/assist/model-choice.ts';
import { modelProgress } from './assist/progress.ts';
import { exitCodeOfAssist, showAssistReport } from './assist/report.ts';
import { checkUpText, commandText } from './check-up/view.ts';
import type { Delivery } from './delivery.ts';
import { exitCodeOf, exitCodeOfSkipped, tell } from './exit.ts';
import { announceFolders, warnNotJoined } from './intake/join-pages.ts';
import { metadataText, showWarnings } from './intake/metadata-options.ts';
import { warnOfStricterAnswers } from './intake/publication-answer.ts';
import { showReturned, showSourceChanges } from './intake/replacements.ts';
import { laterInterruption } from './interruption.ts';
import { showLostApprovals } from './lost-approvals.ts';
import { canAsk, offerModels } from './ocr-models.ts';
import { engineTip, type OcrOptions } from './ocr-options.ts';
import { startProgress } from './progress.ts';
import type { Settings } from './settings.ts';
import { notice, oneLine, print, printJson } from './terminal.ts';
import { failuresText, reportText, skippedText, skipWarnings, unmatchedNotice } from './views/report-view.ts';
import { showTaskWarnings } from './warnings.ts';

export interface ReportedRun {
  readonly settings: Settings;
  readonly options: Pick<OcrOptions, 'ocrEngine'> & ModelChoice & { readonly store?: string; readonly strict?: true };
  /** Writes the result of each document to standard output or a file, before the document counts as done. */
  readonly deliver?: Delivery;
  /** Standard output carries the records, so the report goes to standard error as text. */
  readonly besideResults?: boolean;
}

export interface RunDisplay {
  /** For the task. */
  readonly hooks: Call<RunHooks> & { readonly model: ModelHooks };
  readonly interruption: ReturnType<typeof laterInterruption>;
  /** Prints the report, and gives the exit code: that of the signal, of what stopped the run, or of the worst document. */
  report(end: Ended): number;
}

type Ended = CompletedRun & { readonly checkUp?: CheckUp | null };

export function displayRun(run: ReportedRun): RunDisplay {
  const { settings } = run;
  const interruption = laterInterruption();
  const { signal } = interruption;
  let progress: ReturnType<typeof startProgress> | undefined;
  let ocrPages = 0;
  const offer = (): Promise<void> => offerModels(settings, signal);
  return {
    interruption,
    hooks: {
      signal,
      model: modelProgress(settings, signal, run.options),
      onListed: (sources) => announceFolders(sources, settings),
      onStart(total) {
        interruption.listen();
        progress = startProgress(total, settings, signal);
      },
      async onOutcome(outcome, result) {
        await run.deliver?.(outcome, result);
        progress?.add(outcome);
        ocrPages += result?.ocrPageCount ?? 0;
      },
      async onLeftOut(source) {
        await run.deliver?.({ source }, null);
        progress?.add(null);
      },
      offerModels: canAsk(settings) ? () => progress?.pause?.(offer) ?? offer() : undefined,
      onProcessed: () => progress?.end(),
    },
    report(end) {
      const exitCode = showEnd(end, run, ocrPages);
      return interruption.exitCode() ?? exitCode;
    },
  };
}

function showEnd(end: Ended, run: ReportedRun, ocrPages: number): number {
  const { settings, options } = run;
  const { checkUp } = end;
  const { assist, notJoined = [], metadata } = end.report;
  show({ ...end, report: { ...end.report, ...(checkUp !== undefined && settings.json && { checkUp }) } }, run);
  for (const line of skipWarnings(end.report.skipped)) notice(line);
  const tip =
    !settings.quiet &&
    !settings.json &&
    engineTip(ocrPages, options.ocrEngine === 'auto' ? undefined : options.ocrEngine);
  if (tip) notice(tip);
  for (const path of notJoined) warnNotJoined(path);
  if (assist && run.besideResults)
    showAssistReport(assist, { ...settings, quiet: settings.quiet || settings.json }, options, notice);
  else if (assist && !settings.json) showAssistReport(assist, settings, options);
  const modelCode = assist ? exitCodeOfAssist(assist) : 0;
  showWarnings(metadata);
  for (const { source, summary } of end.outcomes)
    for (const message of summary?.ignoredTranscriptions ?? [])
      notice(`${pc.yellow('warning')} ${oneLine(source.path, 300)}: ${oneLine(message, 400)}`);
  if (checkUp !== undefined && !settings.json) showCheckUp(options.store ?? '', checkUp);
  showTaskWarnings(end.warnings, settings);
  if (end.stop !== null) tell(end.stop, settings.json);
  showSourceChanges(end.report);
  showReturned(end.report.returned);
  warnOfStricterAnswers(end.report.stillNeedApproval);
  showLostApprovals(end.report.lostApprovals);
  if (end.reportError) throw end.reportError;
  const stopCode = end.stop && errorTable[end.stop.code].exitCode;
  return (
    stopCode ??
    Math.max(modelCode, exitCodeOfSkipped(end.report.skipped), exitCodeOf(end.outcomes, options.strict ?? false))
  );
}

function showCheckUp(store: string, checkUp: CheckUp | null): void {
  if (checkUp === null) print(`\nTo check the whole archive: ${commandText([], { store })}`);
  else if (checkUp.meetings + checkUp.kindDoubts.length > 0) print(`\n${checkUpText(checkUp, { store })}`);
}

/** If the record of a single document goes to standard output, only its problems are reported. */
function show({ outcomes, seconds, report }: CompletedRun, { settings, besideResults }: ReportedRun): void {
  const [only] = outcomes;
  const { skipped, metadata } = report;
  const say = besideResults ? notice : print;
  if (besideResults && outcomes.length === 1 && only) {
    if (skipped.length > 0 && !settings.quiet && !settings.json) notice(skippedText(skipped));
    if (only.status === 'failed' && only.fault) tell(only.fault, settings.json);
    else if (report.profiles?.unmatched && !settings.quiet) notice(unmatchedNotice(1));
  } else if (settings.json && !besideResults) printJson(report);
  else if (!settings.quiet) say(reportText(report, skipped, seconds, metadata && metadataText(metadata)));
  else if (report.failed > 0) notice(failuresText(report.failures));
}
