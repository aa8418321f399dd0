// `assist --teach`: the model reads a few minutes per template, and the profiles learned from them read the others.

import { openRebuilder } from '../../../pipeline/inputs/rebuild.ts';
import { openModelTeaching } from '../../../teaching/store/from-model.ts';
import { rebuildAll } from '../../../teaching/store/rebuild.ts';
import { startCounting } from '../counting.ts';
import { type AssistReport, addResult } from './report.ts';
import { type RunContext, type RunOptions, runAssist } from './run.ts';

/** Rejects when the signal aborts. */
export async function runTeaching(
  ids: ReadonlySet<string> | null,
  options: RunOptions,
  context: RunContext,
): Promise<AssistReport> {
  const { store, settings, signal } = context;
  const teaching = openModelTeaching(store, ids, signal);
  const report = await runAssist(options.responses ? [] : await teaching.examplesToRead(), options, context);
  if (report.mode === 'dry-run' || (report.mode === 'requests' && report.usage.requests > 0)) return report;

  const { profiles, outdated } = await teaching.learn();
  const { jobs } = settings;
  const rebuilder = openRebuilder({ store, address: options.store, jobs });
  const counting = startCounting(outdated.length, settings, signal);
  const failures = await rebuildAll(rebuilder, outdated, { jobs, signal, onProgress: counting.add })
    .finally(counting.end)
    .finally(rebuilder.close);
  for (const failure of failures) addResult(report, { ...failure, status: 'failed' });
  return { ...report, taught: { profiles, rebuilt: outdated.length - failures.length } };
}
