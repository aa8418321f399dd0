// One run of the language model over stored documents: transcribe, read, learn. Every entry point goes through it.

import { type ModelTeaching, openModelTeaching } from '#learning/store/from-model.ts';
import { rebuildAll } from '#learning/store/rebuild.ts';
import type { Rebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { ModelChoice } from '#schemas/assist/model-choice.ts';
import { undecidedDisputes } from '#schemas/dispute.ts';
import { Budget, costOf } from '../endpoint/budget.ts';
import { openSender, type Route } from '../endpoint/sender.ts';
import { type Assistance, type Assisted, assistDocument, currentRecord, type Send } from '../reading/assist.ts';
import { openTranscriber } from '../transcription/transcribe.ts';
import { assistEach } from './documents.ts';
import { type AssistReport, addResult, emptyReport, type StepResult } from './report.ts';
import { documentsIn, openWork, type Scope, selectDocuments } from './selection.ts';
import { UselessAnswers } from './useless-answers.ts';

/** `learn` has no progress of its own. It is followed by `update`, which applies the profiles. */
export type Activity = 'transcribe' | 'read' | 'learn' | 'update';

export interface Steps {
  readonly store: Store;
  readonly rebuilder: Omit<Rebuilder, 'close'>;
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** Goes on when the endpoint keeps failing, so that every record says so. */
  readonly triesAll?: boolean;
  readonly useless?: UselessAnswers | undefined;
  /** Called before the steps of each activity. A sample alternates between reading and learning. */
  onActivity?(activity: Activity): void;
  /** Called as each step starts. The report fills as the run goes on. */
  onStep?(total: number, report: AssistReport): { add(result?: StepResult): void; end?(): void };
}

export interface Reading extends Steps, Omit<Route, 'budget'>, Pick<Assistance, 'beforeChange'> {
  readonly choice: ModelChoice;
  /** Also sends the documents whose answer is to an earlier prompt. Unless all are read, it sends only those. */
  readonly askAgain?: boolean | undefined;
  /** One that is shared with other runs. Default: that of the choice. */
  readonly budget?: Budget | undefined;
  /** Replaces the scope with one document. With `pages`, only those are transcribed, and no text is sent. */
  readonly only?: { readonly id: string; readonly pages?: readonly number[] | undefined } | undefined;
  /** For servers and workers, which learn in another process. */
  openTeaching?(ids: ReadonlySet<string>, signal: AbortSignal): ModelTeaching;
  /** Lets the caller skip a document, or join a request that is under way. */
  guard?(id: string, assist: () => Promise<Assisted>): Promise<Assisted>;
}

type Run = Reading & { readonly send: Send };

/** Repeating a run resumes it. An interruption is reported as its `stop`; a failure of the store rejects. */
export async function readWithModel(scope: Scope, given: Reading): Promise<AssistReport> {
  const {
    store,
    settings,
    choice,
    signal,
    client,
    budget = new Budget(choice),
    useless = new UselessAnswers(),
  } = given;
  const report = emptyReport(client ? 'endpoint' : given.write ? 'requests' : 'dry-run', budget.usage);
  // A mask that is added meanwhile ends the run, instead of failing each document.
  const blocked = new AbortController();
  const run = {
    ...given,
    useless,
    // One at a time keeps the lines of a request file, and what a budget admits, in the same order on every run.
    jobs: client ? given.jobs : 1,
    signal: AbortSignal.any([signal, blocked.signal]),
    send: openSender({ ...given, budget, useless, onBlocked: (error) => blocked.abort(error) }),
  };
  const checked = settings.sendConfidential ? null : (await given.protect(null)).checked;
  try {
    if (given.only) await readOne(given.only, run, report);
    else {
      const ids = await transcribe(scope, run, report, (id) => checked?.[id]?.hold !== 'superseded');
      const selected = await read(ids, run, report);
      Object.assign(report, await openWork(store, ids, selected));
    }
  } catch (error) {
    if (!signal.aborted) throw error;
    report.stop = 'interrupted';
  }
  blocked.signal.throwIfAborted();
  return { ...report, cost: costOf(report.usage, choice.price) };
}

/** Lists no other document, so it is quick in a large store. */
async function readOne({ id, pages }: NonNullable<Reading['only']>, run: Run, report: AssistReport): Promise<void> {
  const { store, guard = (_id, assist) => assist() } = run;
  const assistance = { ...run, rebuilder: report.mode === 'dry-run' ? null : run.rebuilder };
  run.onActivity?.(pages ? 'transcribe' : 'read');
  if (pages) {
    const transcriber = openTranscriber({ ...assistance, pages: 'all', meetings: new Set([id]), numbers: pages });
    return runStep([id], run, report, transcriber.transcribe).finally(transcriber.close);
  }
  await runStep([id], run, report, () => guard(id, () => assistDocument(id, assistance)));
  report.disputes = undecidedDisputes(await currentRecord(store, id)).length;
}

/** Returns the documents that can be read. A transcription may divide its file into other meetings. */
async function transcribe(
  scope: Scope,
  run: Run,
  report: AssistReport,
  isWanted: (id: string) => boolean,
): Promise<Set<string>> {
  const { store, choice } = run;
  const before = new Map([...(await documentsIn(store, scope))].filter(([id]) => isWanted(id)));
  if (!choice.transcribe) return new Set(before.keys());
  const rebuilder = report.mode === 'dry-run' ? null : run.rebuilder;
  const transcriber = openTranscriber({
    ...run,
    rebuilder,
    pages: choice.transcribe,
    meetings: new Set(before.keys()),
  });
  run.onActivity?.('transcribe');
  const known = await documentsIn(store, null);
  const [changed, unfinished] = [new Set<string>(), new Set<string>()];
  await runStep([...new Set(before.values())], { ...run, jobs: 1 }, report, async (fileId) => {
    const result = await transcriber.transcribe(fileId);
    if (result.pages.transcribed > 0) changed.add(fileId);
    // An answer about the present text would be paid for again once the other pages are transcribed.
    if (result.pages.waiting > 0) unfinished.add(fileId);
    return result;
  }).finally(() => transcriber.close());
  const after = await documentsIn(store, { ids: new Set(before.keys()), files: changed });
  return new Set(
    [...after]
      .filter(([id, fileId]) => (before.has(id) || !known.has(id)) && !unfinished.has(fileId))
      .map(([id]) => id),
  );
}

/** Returns the documents that it selected. */
async function read(ids: ReadonlySet<string>, run: Run, report: AssistReport): Promise<Set<string>> {
  const { store, choice, signal, guard = (_id, assist) => assist() } = run;
  const { mode } = report;
  // A stored job, or a server with only --transcribe, names nothing.
  const reads = choice.modelReads ?? 'doubtful';
  const teaching = run.openTeaching?.(ids, signal) ?? openModelTeaching(store, ids, signal);
  const assistance = { ...run, rebuilder: mode === 'dry-run' ? null : run.rebuilder };
  const selected = new Set<string>();
  const ask = async (wanted: readonly string[]): Promise<boolean> => {
    const next = wanted.filter((id) => !selected.has(id));
    for (const id of next) selected.add(id);
    report.selected = selected.size;
    run.onActivity?.('read');
    await runStep(next, run, report, (id) => guard(id, () => assistDocument(id, assistance)));
    return next.length > 0 && report.stop === null;
  };
  if (reads === 'all') await ask(await selectDocuments(store, { ids, filter: 'unreviewed' }));
  else if (run.askAgain) await ask(await selectDocuments(store, { ids, filter: 'earlier' }));
  else if (reads === 'doubtful') await ask(await selectDocuments(store, { ids, filter: reads }));
  else if (mode !== 'endpoint') await ask(await teaching.plannedExamples());
  else while (await ask(await teaching.examplesToRead())) run.onActivity?.('learn');
  const hasAnswers = mode === 'endpoint' || (mode === 'requests' && report.usage.requests === 0);
  if (learnsProfiles(choice) && hasAnswers && !signal.aborted) await learn(teaching, run, report);
  return selected;
}

export const learnsProfiles = ({ modelReads, learnProfiles }: ModelChoice): boolean =>
  learnProfiles === true || modelReads === 'sample';

/** Does nothing once the run has stopped. */
export async function runStep(
  ids: readonly string[],
  { jobs, signal, onStep, triesAll, useless }: Steps,
  report: AssistReport,
  assist: (id: string) => Promise<StepResult>,
): Promise<void> {
  if (report.stop !== null) return;
  const progress = onStep?.(ids.length, report);
  const onDocument = (result: StepResult): void => {
    if (result.status === 'failed' && signal.aborted) return;
    addResult(report, result);
    progress?.add(result);
  };
  const [usage, isLive] = [report.usage, report.mode === 'endpoint' && !triesAll];
  report.stop = await assistEach(ids, { jobs, signal, usage, useless, isLive, assist, onDocument }).finally(
    progress?.end,
  );
}

/** Learns profiles from the stored answers, and applies them, unless a request failed. Rejects when the signal aborts. */
export async function learn(teaching: ModelTeaching, steps: Steps, report: AssistReport): Promise<void> {
  if (report.documents.failed || report.stop === 'endpoint') return;
  steps.onActivity?.('learn');
  const { outdated, ...taught } = await teaching.learn();
  steps.onActivity?.('update');
  report.taught = { ...taught, rebuilt: await updateRecords(outdated, steps, report) };
}

/** Rebuilds the documents, and returns how many succeeded. The report gets the others. */
export async function updateRecords(ids: readonly string[], steps: Steps, report: AssistReport): Promise<number> {
  const progress = steps.onStep?.(ids.length, report);
  const options = { ...steps, onProgress: () => progress?.add() };
  const failures = await rebuildAll(steps.rebuilder, ids, options).finally(progress?.end);
  for (const failure of failures) addResult(report, { ...failure, status: 'failed' });
  return ids.length - failures.length;
}
