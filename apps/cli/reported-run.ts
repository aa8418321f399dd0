// A run over many documents, as the commands show it: progress while it goes on, a report at its end, an exit code.

import pc from 'picocolors';
import { errorTable } from '../../pipeline/errors.ts';
import type { FindingAid } from '../../pipeline/metadata/finding-aid.ts';
import { currentOutcomes } from '../../pipeline/run/current-outcomes.ts';
import { profileOfOutcome, profileUsage, type Report, reportOn } from '../../pipeline/run/report.ts';
import { type RunOptions, type RunResult, runDocuments } from '../../pipeline/run/run.ts';
import type { Skipped, Source } from '../../pipeline/run/sources.ts';
import type { JoinedFolder } from '../../pipeline/sources/page-folders.ts';
import { openStore } from '../../pipeline/store/address.ts';
import type { ModelChoice } from '../../schemas/model-choice.ts';
import type { AssistReport } from '../../teaching/reading/report.ts';
import { exitCodeOfAssist, showAssistReport } from './assist/report.ts';
import { checkUpAfterImport } from './check-up/after-import.ts';
import { checkUpText, commandText } from './check-up/view.ts';
import { exitCodeOf, tell } from './exit.ts';
import { checkReportFile, rowsOfRun, writeReport } from './intake/file-report.ts';
import { warnNotJoined } from './intake/join-pages.ts';
import { metadataText, showWarnings } from './intake/metadata-options.ts';
import { type Interruption, listenForInterruption } from './interruption.ts';
import { engineTip } from './ocr-options.ts';
import { startProgress } from './progress.ts';
import type { Settings } from './settings.ts';
import { notice, oneLine, print, printJson } from './terminal.ts';
import { failuresText, reportText, skippedText, skipWarnings, unmatchedNotice } from './views/report-view.ts';

export interface ReportedRun
  extends Pick<
    RunOptions,
    'command' | 'store' | 'configuration' | 'offer' | 'split' | 'prepared' | 'explain' | 'total' | 'entries'
  > {
  readonly settings: Settings;
  readonly skipped: readonly Skipped[];
  readonly joined?: readonly JoinedFolder[];
  readonly aid?: FindingAid | undefined;
  /** For `--report`. */
  readonly report?: { readonly file: string; readonly sources: readonly Source[] } | undefined;
  readonly strict: boolean;
  /** Adds the check-up of the store to the report, unless the run is quiet or was stopped. */
  readonly checkUp?: boolean;
  /** For `--model`. Runs after the last document. */
  readonly assist?: ((outcomes: RunResult['outcomes'], signal: AbortSignal) => Promise<AssistReport>) | undefined;
  readonly choice?: ModelChoice | undefined;
  /** If the command listens already. */
  readonly interruption?: Interruption | undefined;
  /** Takes each outcome before it counts as done; then the results themselves are on standard output or in files. */
  readonly deliver?: RunOptions['onOutcome'];
  /** Standard output carries the results themselves: the report goes to standard error, in words. */
  readonly besideResults: boolean;
}

/** Gives the exit code: that of the signal, of what stopped the run, or of the worst document. */
export async function runAndReport(run: ReportedRun): Promise<number> {
  const { settings, total, strict } = run;
  await checkReportFile(run.report?.file);
  const interruption = run.interruption ?? listenForInterruption();
  const progress = startProgress(total, settings, interruption.signal);
  let ocrPages = 0;
  let end = await runDocuments({
    ...run,
    jobs: settings.jobs,
    signal: interruption.signal,
    async onOutcome(outcome, result) {
      await run.deliver?.(outcome, result);
      progress.add(outcome);
      ocrPages += result?.ocrPageCount ?? 0;
    },
  }).finally(progress.end);
  const assist = end.stop === null ? await run.assist?.(end.outcomes, interruption.signal) : undefined;
  if (assist && run.store !== null)
    end = { ...end, outcomes: await currentOutcomes(await openStore(run.store, { create: false }), end.outcomes) };
  const profiles = end.hadProfiles && { profiles: profileUsage(end.outcomes.map(profileOfOutcome)) };
  const folders = new Set(end.outcomes.flatMap(({ source }) => source.folder?.path ?? []));
  const { apart = [], joined = [] } = Object.groupBy(run.joined ?? [], ({ path }) =>
    folders.has(path) ? 'apart' : 'joined',
  );
  const files = apart.reduce((sum, { images }) => sum + images - 1, total);
  const isFinished = end.stop === null && !interruption.signal.aborted;
  const checked = run.checkUp && isFinished && !settings.quiet ? run.store : null;
  const checkUp = checked !== null &&
    settings.json && { checkUp: await checkUpAfterImport(checked, end.outcomes, interruption.signal) };
  show(
    end,
    { ...reportOn(end.outcomes, files), ...profiles, ...(assist && { assist }), ...checkUp },
    { ...run, joined },
  );
  for (const line of skipWarnings(run.skipped)) notice(line);
  const tip = !settings.quiet && !settings.json && engineTip(ocrPages, run.configuration.ocrEngine);
  if (tip) notice(tip);
  for (const { path } of apart) warnNotJoined(path);
  if (assist && run.besideResults)
    showAssistReport(assist, { ...settings, quiet: settings.quiet || settings.json }, run.choice, notice);
  else if (assist && !settings.json) showAssistReport(assist, settings, run.choice);
  const modelCode = assist ? exitCodeOfAssist(assist) : 0;
  showWarnings(run.aid?.report());
  for (const { source, summary } of end.outcomes)
    for (const message of summary?.ignoredTranscriptions ?? [])
      notice(`${pc.yellow('warning')} ${oneLine(source.path, 300)}: ${oneLine(message, 400)}`);
  if (run.report) {
    const store = run.store === null || end.stop !== null ? null : await openStore(run.store, { create: false });
    await writeReport(run.report.file, rowsOfRun(run.report.sources, end.outcomes), run.skipped, store);
  }
  if (checked !== null && !settings.json) await showCheckUp(checked, end, interruption.signal);
  if (end.stop !== null) tell(end.stop, settings.json);
  const stopCode = end.stop && errorTable[end.stop.code].exitCode;
  return interruption.exitCode() ?? stopCode ?? Math.max(modelCode, exitCodeOf(end.outcomes, strict));
}

async function showCheckUp(store: string, { outcomes }: RunResult, signal: AbortSignal): Promise<void> {
  const checkUp = await checkUpAfterImport(store, outcomes, signal);
  if (checkUp === null) print(`\nTo check the whole archive: ${commandText([], { store })}`);
  else if (checkUp.meetings > 0) print(`\n${checkUpText(checkUp, { store })}`);
}

/** A single document beside its result has no report: the result, or what was wrong, says all. */
function show(
  { outcomes, seconds }: RunResult,
  report: Report,
  { settings, skipped, besideResults, aid, joined = [] }: ReportedRun,
): void {
  const [only] = outcomes;
  const metadata = aid?.report();
  const say = besideResults ? notice : print;
  if (besideResults && outcomes.length === 1 && only) {
    if (skipped.length > 0 && !settings.quiet && !settings.json) notice(skippedText(skipped));
    if (only.status === 'failed' && only.fault) tell(only.fault, settings.json);
    else if (report.profiles?.unmatched && !settings.quiet) notice(unmatchedNotice(1));
  } else if (settings.json && !besideResults)
    printJson({ ...report, skipped, metadata, ...(joined.length > 0 && { joined }) });
  else if (!settings.quiet) say(reportText(report, skipped, seconds, metadata && metadataText(metadata)));
  else if (report.failed > 0) notice(failuresText(report.failures));
}
