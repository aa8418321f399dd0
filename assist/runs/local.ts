// Runs the language model from a command or a library call, with workers and a connection of its own.
import { availableParallelism } from 'node:os';
import { localBoundary } from '#catalogue/protection/local.ts';
import { openRebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import { openClient } from '../endpoint/client.ts';
import type { ModelPlan } from '../endpoint/settings.ts';
import { openRequestFile } from '../reading/batch-files.ts';
import type { AssistReport } from './report.ts';
import { type Reading, readWithModel } from './run.ts';
import type { Scope } from './selection.ts';

export type LocalRun = Pick<
  Reading,
  'store' | 'jobs' | 'signal' | 'onActivity' | 'onStep' | 'onQuota' | 'onSilence' | 'askAgain' | 'triesAll'
> & {
  readonly address: string;
  readonly catalogue?: string | undefined;
};

export async function readLocally(scope: Scope, plan: ModelPlan, run: LocalRun): Promise<AssistReport> {
  const { request: settings, endpoint, choice, requestFile } = plan;
  const client = endpoint ? await openClient(endpoint) : undefined;
  const file = requestFile === undefined ? null : await openRequestFile(requestFile, run.store, settings);
  const rebuilder = openRebuilder({ ...run, jobs: Math.min(run.jobs, availableParallelism()) });
  const protect = localBoundary(run.store, run);
  const report = await readWithModel(scope, { ...run, protect, rebuilder, settings, choice, client, write: file?.send })
    .finally(rebuilder.close)
    .finally(file?.close);
  return file ? { ...report, requestFiles: file.paths } : report;
}
