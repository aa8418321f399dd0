// Processes one document and turns every outcome, including errors, into a result.

import type { Emitted } from '#pipeline/stages/emit.ts';
import { openFetching } from '#pipeline/stages/fetched-original.ts';
import type { Context, Pipeline } from '#pipeline/stages/stage.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { updateCurrentKeys } from '#pipeline/store/records/current-keys.ts';
import { clearFailure, recordFailure } from '#pipeline/store/records/failures.ts';
import { readHistory } from '#pipeline/store/records/history.ts';
import { summariseFile } from '#pipeline/store/records/summary.ts';
import { EngineNeeded } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Fault, faultOf, isTransient } from '#pipeline/system/faults.ts';
import { blankResult, type Passage, type Result, type Task } from './result.ts';

/** Processes one document. Never rejects: whatever happens is in the result. */
export function processDocument(
  task: Task,
  pipeline: Pipeline<Original, Emitted>,
  context: Omit<Context, 'note'>,
): Promise<Result> {
  return runTask(task, context, async (original, stageContext, enter) => {
    const explain = task.explain ? (await import('#extractors/explain/explain.ts')).explainMeeting : undefined;
    for (;;) {
      const explanations: string[] = [];
      const onAnnotated: Context['onAnnotated'] =
        explain &&
        ((found, annotated) => explanations.push(explain(found, annotated, original.relative ?? original.name)));
      const emitted = await pipeline.run(original, { ...stageContext, onAnnotated }, enter);
      if (!(await hasNewInputs(task, emitted, stageContext)))
        return delivered(task, emitted, stageContext, explanations);
    }
  });
}

/** A queue drops the request for an input that arrives during a job, as a duplicate of that job. */
export async function hasNewInputs(task: Task, { manifest }: Emitted, { store }: Context): Promise<boolean> {
  return !task.inputs && (await readHistory(store, task.original.sha256)).revision > manifest.revision;
}

/** The result for a document whose records are stored. */
export async function delivered(
  task: Task,
  emitted: Emitted,
  { store, build }: Context,
  explanations: readonly string[] = [],
): Promise<Success> {
  if (task.attemptsBefore > 0) await clearFailure(store, build, task);
  const summary = summariseFile(
    emitted.meetings.map(({ record }) => record),
    emitted.stored,
  );
  const meetings = task.deliver ? emitted.meetings : [];
  const [first, ...later] = meetings.map(({ json, text }, i) => ({
    json,
    text,
    ...(task.explain && { explanation: explanations[i] }),
  }));
  const digest = emitted.manifest.meetings[0]?.digest;
  return {
    status: summary.status,
    summary,
    delivered: first ? { ...first, ...(later.length > 0 && { later }) } : null,
    ...(digest && { digest }),
  };
}

export type Success = Partial<Result> & Pick<Result, 'status'>;

/** Runs some or all stages for a task. Never rejects: errors are in the result. */
export async function runTask(
  task: Task,
  context: Omit<Context, 'note'>,
  run: (original: Original, context: Context, enter: (stage: string) => void) => Promise<Success>,
): Promise<Result> {
  const notes: string[] = [];
  const timer = startTimer();
  const passed = (rest: Success): Result => ({ ...blankResult, ...rest, passages: timer.end(), notes });
  const note = (sentence: string): void => void notes.push(sentence);
  try {
    const fetching = task.original.stored === true ? await openFetching(task.original, context) : null;
    const original = fetching?.original ?? task.original;
    const { inputs, split = context.split, changedOnly, only, ocrEngine } = task;
    const emitEarly = !task.deliver && !task.warmUp;
    const stageContext = {
      ...(fetching?.context ?? context),
      note,
      inputs,
      split,
      changedOnly,
      only,
      emitEarly,
      ocrEngine,
    };
    return passed(await run(original, stageContext, timer.enter).finally(() => fetching?.release()));
  } catch (error) {
    if (context.signal.aborted) return passed({ status: 'stopped' });
    if (error instanceof EngineNeeded) return passed({ status: 'stopped', needsEngine: true });
    // The stack of a bug goes to the run log, not into the failure.
    if (!(error instanceof MinutebookError)) notes.push(error instanceof Error ? `${error.stack}` : String(error));
    return passed(await settleFault(task, faultOf(error, timer.stage()), context));
  }
}

/** Stores a document's failure. A transient error never becomes one. */
export async function settleFault(
  task: Task,
  fault: Fault,
  { store, build }: Pick<Context, 'store' | 'build'>,
): Promise<Pick<Result, 'status' | 'fault' | 'failure'>> {
  if (isTransient(fault.code)) return { status: 'stopped', fault, failure: null };
  try {
    const failure = await recordFailure(store, build, task, fault);
    await updateCurrentKeys(store, task.original.sha256);
    return { status: 'failed', fault, failure };
  } catch (error) {
    return { status: 'stopped', fault: faultOf(error, 'emit'), failure: null };
  }
}

interface StageTimer {
  enter(stage: string): void;
  stage(): string;
  end(): Passage[];
}

/** Times the stages as they are entered. Those that run once per meeting are added up. */
function startTimer(): StageTimer {
  const entered: { stage: string; at: number }[] = [];
  return {
    enter: (stage) => void entered.push({ stage, at: performance.now() }),
    stage: () => entered.at(-1)?.stage ?? 'intake',
    end() {
      const ends = [...entered.slice(1).map((next) => next.at), performance.now()];
      const totals = new Map<string, number>();
      for (const [index, { stage, at }] of entered.entries())
        totals.set(stage, (totals.get(stage) ?? 0) + (ends[index] ?? at) - at);
      return [...totals].map(([stage, total]) => ({ stage, milliseconds: Math.round(total) }));
    },
  };
}
