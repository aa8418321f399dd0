// Shows a run over many documents: its progress, its report and its exit code.

import pc from 'picocolors';
import type { CheckUp } from '../../catalogue/check-up/schema.ts';
import { type CompletedRun, completeRun, type RunPlan } from '../../operations/run.ts';
import { errorTable } from '../../pipeline/errors.ts';
import { openStore } from '../../pipeline/store/objects/address.ts';
import type { ModelChoice } from '../../schemas/assist/model-choice.ts';
import { exitCodeOfAssist, showAssistReport } from './assist/report.ts';
import { checkUpAfterImport, withSettledKinds } from './check-up/after-import.ts';
import { checkUpText, commandText } from './check-up/view.ts';
import type { Delivery } from './delivery.ts';
import { exitCodeOf, tell } from './exit.ts';
import { checkReportFile, rowsOfRun, writeReport } from './intake/file-report.ts';
import { warnNotJoined } from './intake/join-pages.ts';
import { metadataText, showWarnings } from './intake/metadata-options.ts';
import { showReplacements, showReturned } from './intake/replacements.ts';
import { type Interruption, listenForInterruption } from './interruption.ts';
import { showLostApprovals } from './lost-approvals.ts';
import { canAsk, offerModels } from './ocr-models.ts';
import { engineTip } from './ocr-options.ts';
import { warnOfIgnoredWeights } from './profile-upgrade.ts';
import { startProgress } from './progress.ts';
import type { Settings } from './settings.ts';
import { notice, oneLine, print, printJson } from './terminal.ts';
import { failuresText, reportText, skippedText, skipWarnings, unmatchedNotice } from './views/report-view.ts';

export interface ReportedRun extends RunPlan {
  readonly settings: Settings;
  /** For `--report`. */
  readonly reportFile?: string | undefined;
  readonly strict: boolean;
  /** Adds the check-up of the store to the report, unless the run is quiet or was stopped. */
  readonly checkUp?: boolean;
  readonly choice?: ModelChoice | undefined;
  /** Given if the command already listens for Ctrl+C. */
  readonly interruption?: Interruption | undefined;
  /** Writes the result of each document to standard output or a file, before the document counts as done. */
  readonly deliver?: Delivery;
  /** Standard output carries the records, so the report goes to standard error as text. */
  readonly besideResults: boolean;
}

/** Gives the exit code: that of the signal, of what stopped the run, or of the worst document. */
export async function runAndReport(run: ReportedRun): Promise<number> {
  const { settings, total, strict } = run;
  await checkReportFile(run.reportFile);
  const interruption = run.interruption ?? listenForInterruption();
  const progress = startProgress(total, settings, interruption.signal);
  let ocrPages = 0;
  const offer = (): Promise<void> => offerModels(settings, interruption.signal);
  const end = await completeRun(run, {
    jobs: settings.jobs,
    signal: interruption.signal,
    async onOutcome(outcome, result) {
      await run.deliver?.(outcome, result);
      progress.add(outcome);
      ocrPages += result?.ocrPageCount ?? 0;
    },
    async onLeftOut(source) {
      await run.deliver?.({ source }, null);
      progress.add(null);
    },
    offerModels: canAsk(settings) ? () => progress.pause?.(offer) ?? offer() : undefined,
    onProcessed: progress.end,
  });
  const { assist, notJoined = [], metadata, replacements } = end.report;
  const isFinished = end.stop === null && !interruption.signal.aborted;
  const checked = run.checkUp && isFinished && !settings.quiet ? run.store : null;
  const checkUp =
    checked === null ? null : await checkUpAfterImport(checked, end.outcomes, settings, interruption.signal);
  const report = checked !== null && checkUp !== null ? await withSettledKinds(end, checked) : end.report;
  show({ ...end, report: { ...report, ...(checked !== null && settings.json && { checkUp }) } }, run);
  for (const line of skipWarnings(end.report.skipped)) notice(line);
  const tip = !settings.quiet && !settings.json && engineTip(ocrPages, run.configuration.ocrEngine);
  if (tip) notice(tip);
  for (const path of notJoined) warnNotJoined(path);
  if (assist && run.besideResults)
    showAssistReport(assist, { ...settings, quiet: settings.quiet || settings.json }, run.choice, notice);
  else if (assist && !settings.json) showAssistReport(assist, settings, run.choice);
  const modelCode = assist ? exitCodeOfAssist(assist) : 0;
  showWarnings(metadata);
  for (const { source, summary } of end.outcomes)
    for (const message of summary?.ignoredTranscriptions ?? [])
      notice(`${pc.yellow('warning')} ${oneLine(source.path, 300)}: ${oneLine(message, 400)}`);
  if (run.reportFile !== undefined) {
    const store = run.store === null || end.stop !== null ? null : await openStore(run.store, { create: false });
    await writeReport(run.reportFile, rowsOfRun(end.sources, end.outcomes), end.report.skipped, store);
  }
  if (checked !== null && !settings.json) showCheckUp(checked, checkUp);
  if (checked !== null) await warnOfIgnoredWeights(checked, settings);
  if (end.stop !== null) tell(end.stop, settings.json);
  showReplacements(replacements);
  showReturned(end.report.returned);
  showLostApprovals(end.report.lostApprovals);
  const stopCode = end.stop && errorTable[end.stop.code].exitCode;
  return interruption.exitCode() ?? stopCode ?? Math.max(modelCode, exitCodeOf(end.outcomes, strict));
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
