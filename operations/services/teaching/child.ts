// Entry point of the learner process.

import { type ModelTeaching, openModelTeaching } from '#learning/store/from-model.ts';
import { type LearningRequest, openLearner } from '#learning/store/learner.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { serve } from '#pipeline/system/processes/child.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import type { Progress } from '#schemas/learning/teaching.ts';

const store = await openStore(process.argv[2] ?? '', { create: false });
const learner = openLearner(store);

interface ModelRun {
  readonly run: string;
  readonly ids: readonly string[];
}
let latest: { readonly run: string; readonly teaching: ModelTeaching } | undefined;

function teachingOf({ run, ids }: ModelRun): ModelTeaching {
  if (latest?.run !== run)
    latest = { run, teaching: openModelTeaching(store, new Set(ids), new AbortController().signal) };
  return latest.teaching;
}

const methods = {
  queue: (limit: number, { emit }: CallContext<Progress>) => learner.queue(limit, emit),
  propose: (request: LearningRequest, { emit }: CallContext<Progress>) => learner.propose(request, emit),
  affected: (name: string) => learner.affected(name),
  examplesToRead: (run: ModelRun) => teachingOf(run).examplesToRead(),
  plannedExamples: (run: ModelRun) => teachingOf(run).plannedExamples(),
  learnFromModel: (run: ModelRun) => teachingOf(run).learn(),
  forget: (run: ModelRun & { readonly revision: number }) => teachingOf(run).forget(run.revision),
};
export type LearnerMethods = typeof methods;

serve(methods);
