// Runs `assist` on selected documents with progress: against an endpoint, through batch files or as a dry run.
import { availableParallelism } from 'node:os';
import { openRebuilder } from '../../../pipeline/inputs/rebuild.ts';
import { type Assisted, assistDocument, revertDocument } from '../../../pipeline/model/assist.ts';
import { openRequestFile, readResponses } from '../../../pipeline/model/batch-files.ts';
import { noUsage, withinBudget } from '../../../pipeline/model/budget.ts';
import { openClient } from '../../../pipeline/model/client.ts';
import { assistEach } from '../../../pipeline/model/run.ts';
import type { Store } from '../../../pipeline/store/store.ts';
import { startCounting } from '../counting.ts';
import type { Settings } from '../settings.ts';
import { notice, printable } from '../terminal.ts';
import { type ModelOptions, requestSettingsOf, requireModel } from './options.ts';
import { type AssistReport, addResult, emptyReport, type Mode, maxListed } from './report.ts';

export interface RunOptions extends ModelOptions {
  readonly store: string;
  readonly maxTokens?: number;
  readonly dryRun?: true;
  readonly requests?: string;
  readonly responses?: readonly string[];
  readonly revert?: true;
}

export interface RunContext {
  readonly store: Store;
  readonly settings: Settings;
  readonly signal: AbortSignal;
}

export function modeOf({ dryRun, requests, responses, revert }: RunOptions): Mode {
  if (dryRun) return 'dry-run';
  if (requests !== undefined) return 'requests';
  if (responses) return 'responses';
  return revert ? 'revert' : 'endpoint';
}

/** With `--responses`, the files decide the documents. */
export async function runAssist(
  selected: readonly string[],
  options: RunOptions,
  context: RunContext,
): Promise<AssistReport> {
  const { store, settings, signal } = context;
  const [mode, usage] = [modeOf(options), noUsage()];
  const report = emptyReport(mode, usage);
  const isLive = mode === 'endpoint';
  // One at a time keeps the lines of a request file, and what a budget admits, in the same order on every run.
  const jobs = mode === 'requests' || mode === 'dry-run' ? 1 : settings.jobs;
  const rebuilder = openRebuilder({ store, address: options.store, jobs: Math.min(jobs, availableParallelism()) });
  const each = async (ids: readonly string[], assist: (id: string) => Promise<Assisted>): Promise<AssistReport> => {
    const counting = startCounting(ids.length, settings, signal);
    const onDocument = (result: Assisted): void => {
      counting.add();
      addResult(report, result);
    };
    const stop = await assistEach(ids, { jobs, signal, usage, isLive, assist, onDocument })
      .finally(counting.end)
      .finally(rebuilder.close);
    return { ...report, selected: ids.length, stop };
  };

  if (options.revert) return each(selected, (id) => revertDocument(id, store, rebuilder));
  if (options.responses) {
    const responses = await readResponses(options.responses, store, usage, (message) => {
      if (report.skippedLines++ < maxListed) notice(printable(message));
    });
    return each(responses.documents, (id) => responses.assist(id, rebuilder));
  }
  const request = requestSettingsOf(options);
  const client = isLive ? await openClient(requireModel(options).endpoint) : null;
  const file = options.requests === undefined ? null : await openRequestFile(options.requests, store, request);
  const send = withinBudget(file?.send ?? (async (next) => client?.(next, signal) ?? null), usage, options.maxTokens);
  const assistance = { store, rebuilder: options.dryRun ? null : rebuilder, settings: request, send };
  const result = await each(selected, (id) => assistDocument(id, assistance)).finally(file?.close);
  return file ? { ...result, requestFiles: file.paths } : result;
}
