// What `--model` adds to the commands `extract` and `evaluate`, which have no store.
import type { ModelPlan } from '../../../assist/endpoint/settings.ts';
import type { AssistReport } from '../../../assist/runs/report.ts';
import { importTemporarily, type TemporaryImport } from '../../../assist/runs/temporary-store.ts';
import type { RunOptions } from '../../../pipeline/intake/local/run.ts';
import { startCounting } from '../progress/counting.ts';
import type { Settings } from '../settings.ts';
import { runModel } from './run.ts';

export interface ModelReading extends AsyncDisposable {
  readonly report: AssistReport;
  readonly results: Pick<RunOptions, 'prepared' | 'offer'>;
}

export async function readFiles(
  files: Omit<TemporaryImport, 'jobs' | 'onOutcome'>,
  plan: ModelPlan,
  settings: Settings,
): Promise<ModelReading> {
  const { signal } = files;
  const { add, end } = startCounting(files.total, settings, signal);
  const temporary = await importTemporarily({ ...files, jobs: settings.jobs, onOutcome: add }).finally(end);
  try {
    const report = await runModel(null, plan, { ...temporary, settings, signal, byDefault: 'all', triesAll: true });
    return { ...temporary, report, results: await temporary.results() };
  } catch (error) {
    await temporary[Symbol.asyncDispose]();
    throw error;
  }
}
