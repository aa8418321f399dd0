// Runs the model with progress on the terminal: against an endpoint, through batch files or as a dry run.

import { availableParallelism } from 'node:os';
import { costOf, noUsage } from '../../../assist/endpoint/budget.ts';
import type { ModelPlan } from '../../../assist/endpoint/settings.ts';
import { revertDocument } from '../../../assist/reading/assist.ts';
import { readResponses } from '../../../assist/reading/batch-files.ts';
import { type LocalRun, readLocally } from '../../../assist/runs/local.ts';
import { type AssistReport, emptyReport, maxListed } from '../../../assist/runs/report.ts';
import { learn, learnsProfiles, runStep, type Steps } from '../../../assist/runs/run.ts';
import { openWork, type Scope, selectDocuments } from '../../../assist/runs/selection.ts';
import { openModelTeaching } from '../../../learning/store/from-model.ts';
import { openRebuilder } from '../../../pipeline/workers/rebuild.ts';
import type { ModelChoice } from '../../../schemas/assist/model-choice.ts';
import { startCounting } from '../progress/counting.ts';
import type { Settings } from '../settings.ts';
import { notice, printable } from '../terminal.ts';
import { costText, estimateText } from './report.ts';

export interface RunContext extends Pick<LocalRun, 'store' | 'address' | 'signal' | 'byDefault' | 'triesAll'> {
  readonly settings: Settings;
}

/** A shorter wait for a rate limit is not worth a line. */
const minNotedWait = 5_000;

function withProgress({ settings, ...context }: RunContext, { price }: ModelChoice = {}): LocalRun {
  const say = settings.quiet || settings.json ? undefined : notice;
  return {
    ...context,
    jobs: settings.jobs,
    onActivity(activity) {
      // On a terminal, the progress bar stands still meanwhile.
      if (activity === 'learn' && process.stderr.isTTY) say?.('Learning from the answers, on this machine…');
    },
    onQuota(wait, { diagnosis }) {
      const reason = diagnosis === 'overloaded' ? 'The provider is overloaded' : "The provider's rate limit is reached";
      if (wait >= minNotedWait) say?.(`${reason}. Waiting ${Math.round(wait / 1000)} seconds.`);
    },
    onStep: (total, { usage }) => startCounting(total, settings, context.signal, () => costText(costOf(usage, price))),
  };
}

/** With a price, the estimate is shown before anything is sent. */
export async function runModel(scope: Scope, plan: ModelPlan, context: RunContext): Promise<AssistReport> {
  const { quiet, json } = context.settings;
  if (plan.endpoint && plan.choice.price && !quiet && !json) {
    const choice = { ...plan.choice, maxCost: undefined, maxTokens: undefined };
    const estimate = await readLocally(scope, { ...plan, choice, endpoint: null }, withProgress(context));
    if (estimate.stop === null) notice(estimateText(estimate, choice));
  }
  return readLocally(scope, plan, withProgress(context, plan.choice));
}

/** The files decide the documents. */
export async function applyResponses(
  paths: readonly string[],
  choice: ModelChoice,
  context: RunContext,
): Promise<AssistReport> {
  const { store, signal } = context;
  const report = emptyReport('responses', noUsage());
  const { documents, assist } = await readResponses(paths, store, report.usage, (message) => {
    if (report.skippedLines++ < maxListed) notice(printable(message));
  });
  await using steps = openSteps(context);
  await runStep(documents, steps, report, (id) => assist(id, steps.rebuilder));
  if (learnsProfiles(choice)) await learn(openModelTeaching(store, null, signal), steps, report);
  const ids = new Set(documents);
  const cost = costOf(report.usage, choice.price);
  return { ...report, ...(await openWork(store, ids, ids)), selected: ids.size, cost };
}

export async function revert(ids: ReadonlySet<string> | null, context: RunContext): Promise<AssistReport> {
  const selected = await selectDocuments(context.store, { ids, filter: 'assisted' });
  const report = emptyReport('revert', noUsage());
  await using steps = openSteps(context);
  await runStep(selected, steps, report, (id) => revertDocument(id, context.store, steps.rebuilder));
  return { ...report, selected: selected.length };
}

function openSteps(context: RunContext): Steps & AsyncDisposable {
  const rebuilder = openRebuilder({ ...context, jobs: Math.min(context.settings.jobs, availableParallelism()) });
  return { ...withProgress(context), rebuilder, [Symbol.asyncDispose]: rebuilder.close };
}
