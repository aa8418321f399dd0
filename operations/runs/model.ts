// Lets a language model read the documents of a store, or files that have none.
import type { ModelPlan } from '#assist/endpoint/settings.ts';
import type { LocalRun } from '#assist/runs/local.ts';
import type { AssistReport } from '#assist/runs/report.ts';
import type { Scope } from '#assist/runs/selection.ts';
import type { TemporaryImport, TemporaryStore } from '#assist/runs/temporary-store.ts';
import type { RunOptions } from '#pipeline/jobs/intake/local/run.ts';
import type { Progress } from '../tasks/progress.ts';

export interface ModelHooks extends Pick<LocalRun, 'onActivity' | 'onQuota' | 'onSilence' | 'onStep'> {
  /** With a price, it is given the estimate before anything is sent. */
  readonly onEstimate?: ((estimate: AssistReport, choice: ModelPlan['choice']) => void) | undefined;
}

export async function runModel(
  scope: Scope,
  plan: ModelPlan,
  run: Omit<LocalRun, keyof ModelHooks>,
  { onEstimate, ...hooks }: ModelHooks = {},
): Promise<AssistReport> {
  // It loads the extractors, which an import otherwise leaves to its workers.
  const { readLocally } = await import('#assist/runs/local.ts');
  if (plan.endpoint && plan.choice.price && onEstimate) {
    const choice = { ...plan.choice, maxCost: undefined, maxTokens: undefined };
    const estimate = await readLocally(scope, { ...plan, choice, endpoint: null }, { ...run, ...hooks });
    if (estimate.stop === null) onEstimate(estimate, choice);
  }
  return readLocally(scope, plan, { ...run, ...hooks });
}

export interface ModelReading extends AsyncDisposable {
  readonly report: AssistReport;
  readonly results: Pick<RunOptions, 'prepared' | 'offer'>;
  readonly answered: TemporaryStore['answered'];
}

/** The files are imported into a temporary store first, which `progress` counts. */
export async function readFiles(
  files: Omit<TemporaryImport, 'onOutcome'>,
  plan: ModelPlan,
  hooks?: ModelHooks,
  progress?: Progress,
): Promise<ModelReading> {
  const { signal, jobs } = files;
  const { importTemporarily } = await import('#assist/runs/temporary-store.ts');
  const temporary = await importTemporarily({ ...files, onOutcome: () => progress?.add() }).finally(progress?.end);
  try {
    const report = await runModel(null, plan, { ...temporary, jobs, signal, triesAll: true }, hooks);
    return { ...temporary, report, results: await temporary.results() };
  } catch (error) {
    await temporary[Symbol.asyncDispose]();
    throw error;
  }
}
