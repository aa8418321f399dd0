// Runs the language model for library calls.
import os from 'node:os';
import { type ModelOptions, type ModelPlan, planOf } from '../../../assist/endpoint/settings.ts';
import type { LocalRun } from '../../../assist/runs/local.ts';
import type { AssistReport } from '../../../assist/runs/report.ts';
import type { Scope } from '../../../assist/runs/selection.ts';
import type { CallContext } from '../../../pipeline/processes/protocol.ts';
import { openStore } from '../../../pipeline/store/objects/address.ts';
import type { ModelReport } from '../model-types.ts';
import { inputs, parseInput } from './inputs.ts';

export function modelPlan(options: ModelOptions): ModelPlan {
  return planOf({ ...options, modelUrl: options.modelUrl ?? process.env.MINUTEBOOK_MODEL_URL });
}

type Run = Omit<LocalRun, 'store' | 'jobs'> & { readonly jobs?: number | undefined };

export async function runModel(scope: Scope, plan: ModelPlan, run: Run): Promise<AssistReport> {
  // It loads the extractors, which other calls leave to their workers.
  const { readLocally } = await import('../../../assist/runs/local.ts');
  const store = await openStore(run.address, { create: false });
  return readLocally(scope, plan, { ...run, store, jobs: run.jobs ?? os.availableParallelism() });
}

export async function assist(input: unknown, { signal }: CallContext): Promise<ModelReport> {
  const { archive, options } = parseInput(inputs.assist, input);
  return runModel(null, modelPlan(options), {
    address: archive.store,
    catalogue: archive.catalogue,
    jobs: options.jobs,
    signal,
  });
}
