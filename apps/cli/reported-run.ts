// Shows a run over many documents: its progress, its report and its exit code.

import type { Archive } from '#operations/archive/archive.ts';
import type { ModelHooks } from '#operations/runs/model.ts';
import type { RunHooks } from '#operations/runs/run.ts';
import type { Call } from '#operations/tasks/task.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import type { ModelChoice } from '#schemas/assist/model-choice.ts';
import { modelProgress } from './assist/progress.ts';
import { exitCodeOfAssist } from './assist/report.ts';
import { commandText } from './check-up/view.ts';
import type { Delivery } from './delivery.ts';
import { exitCodeOf, exitCodeOfSkipped, faultText } from './exit.ts';
import { announceFolders } from './intake/join-pages.ts';
import { exitCodeOfDownloads } from './intake/web.ts';
import { laterInterruption } from './interruption.ts';
import { canAsk, offerModels } from './ocr-models.ts';
import { engineTip, type OcrOptions } from './ocr-options.ts';
import { startProgress } from './progress.ts';
import type { Settings } from './settings.ts';
import { fitted, type Part, showParts } from './summary/parts.ts';
import { type Ended, failuresPart, modelParts, nextParts, resultParts, warningParts } from './summary/run-parts.ts';
import { printable } from './terminal.ts';
import { lookFirstText, skippedText, unmatchedNotice } from './views/report-view.ts';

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
  /** The same in at most 15 lines. The store keeps the whole of a longer report. */
  summarise(end: Ended, archive: Archive): Promise<number>;
}

export function displayRun(run: ReportedRun): RunDisplay {
  const { settings } = run;
  const interruption = laterInterruption();
  const { signal } = interruption;
  let progress: ReturnType<typeof startProgress> | undefined;
  let ocrPages = 0;
  const offer = (): Promise<void> => offerModels(settings, signal);
  const finish = (end: Ended, parts: readonly Part[]): number => {
    showParts(parts);
    const exitCode = exitCodeOfRun(end, run);
    return interruption.exitCode() ?? exitCode;
  };
  return {
    interruption,
    hooks: {
      signal,
      model: modelProgress(settings, signal, run.options),
      onListed: (sources) => announceFolders(sources, settings),
      onStart(total) {
        interruption.listen();
        // A store lists its failures.
        progress = startProgress(total, settings, signal, run.options.store === undefined);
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
    report: (end) => finish(end, partsOf(end, run, ocrPages)),
    async summarise(end, archive) {
      const parts = partsOf(end, run, ocrPages);
      return finish(end, settings.json ? parts : await shortened(parts, archive, run.options.store));
    },
  };
}

function exitCodeOfRun({ stop, report, outcomes, reportError }: Ended, { options }: ReportedRun): number {
  if (reportError) throw reportError;
  if (stop) return errorTable[stop.code].exitCode;
  const modelCode = report.assist ? exitCodeOfAssist(report.assist) : 0;
  return Math.max(
    modelCode,
    exitCodeOfDownloads(report.failedDownloads),
    report.unordered || report.gone?.some(({ isNew }) => isNew) ? errorTable.partial.exitCode : 0,
    exitCodeOfSkipped(report.skipped),
    report.replacements?.some(({ lostItems }) => lostItems) ? errorTable.partial.exitCode : 0,
    exitCodeOf(outcomes, options.strict ?? false),
  );
}

function partsOf(end: Ended, run: ReportedRun, ocrPages: number): Part[] {
  const { settings, options, besideResults = false } = run;
  const isText = !settings.quiet && !settings.json;
  const tip = isText && engineTip(ocrPages, options.ocrEngine === 'auto' ? undefined : options.ocrEngine);
  return [
    ...foundParts(end, run),
    ...modelParts(end.report, settings, options, !besideResults),
    ...warningParts({ ...end, notices: [...(end.notices ?? []), ...(tip ? [tip] : [])] }, settings),
    { text: end.stop === null ? '' : faultText(end.stop, settings.json) },
    ...(isText && options.store !== undefined ? nextParts(end, options.store) : []),
  ].filter(({ text }) => text !== '');
}

/** If the record of a single document goes to standard output, only its problems are reported. */
function foundParts(end: Ended, { settings, options, besideResults }: ReportedRun): Part[] {
  const { outcomes, report, checkUp } = end;
  const [only] = outcomes;
  if (besideResults && outcomes.length === 1 && only) {
    const unmatched = report.profiles?.unmatched && !settings.quiet ? unmatchedNotice(1) : '';
    return [
      { text: settings.quiet || settings.json ? '' : skippedText(report.skipped) },
      { text: only.status === 'failed' && only.fault ? faultText(only.fault, settings.json) : unmatched },
    ];
  }
  if (settings.json && !besideResults)
    return [{ text: JSON.stringify({ ...report, checkUp }, null, 2), isResult: true }];
  if (settings.quiet) return [failuresPart(report, options.store)];
  const toReview = { text: options.store === undefined ? lookFirstText(report.lookFirst) : '' };
  return [...resultParts(end, options.store), toReview].map((part) => ({ ...part, isResult: !besideResults }));
}

/** If the whole text cannot be kept, it is shown. */
async function shortened(parts: readonly Part[], archive: Archive, store = ''): Promise<readonly Part[]> {
  const textOf = (some: readonly Part[]): string => printable(some.map(({ text }) => text).join('\n'));
  const short = fitted(parts);
  if (textOf(short) === textOf(parts)) return parts;
  const text = `The whole report: ${commandText(['--report'], { store }, 'status')}`;
  return archive.run('saveReport', { text: textOf(parts) }).then(
    () => [...short, { text }],
    () => parts,
  );
}
