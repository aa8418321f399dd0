// Processes documents on this machine, lets a language model read them if asked, and gathers the facts about the run.

import type { AssistReport } from '#assist/runs/report.ts';
import { currentOutcomes } from '#pipeline/jobs/intake/local/current-outcomes.ts';
import { profileOfOutcome, type Report, reportOn } from '#pipeline/jobs/intake/local/report.ts';
import { type RunOptions, type RunResult, runDocuments } from '#pipeline/jobs/intake/local/run.ts';
import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import { type JoinedFolder, joinedFolders } from '#pipeline/readers/formats/page-folders.ts';
import type { Skipped, Source } from '#pipeline/readers/formats/source.ts';
import type { FindingAid, MetadataReport } from '#pipeline/stages/edits/metadata/finding-aid.ts';
import { currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import { profileUsage } from '#pipeline/stages/profiles/usage.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { MinutebookError } from '#pipeline/system/errors.ts';
import type { StricterFile } from '#schemas/edits/publication-answer.ts';
import type { Replacement, SourceChanges } from '#schemas/replacement.ts';
import type { ReturnedFile } from '#schemas/returned-file.ts';
import type { FailedDownload } from '#schemas/web.ts';
import type { Call } from '../tasks/task.ts';
import type { Warning } from '../tasks/warning.ts';
import type { LostApproval } from './approvals.ts';

export interface RunHooks extends Partial<Pick<RunOptions, 'onOutcome' | 'onLeftOut' | 'offerModels'>> {
  /** Called with the input files, before any is read. */
  readonly onListed?: (sources: readonly Source[]) => unknown;
  readonly onStart?: (total: number) => void;
  /** Called when no more outcomes will come, before the language model starts. */
  readonly onProcessed?: () => void;
}

export interface RunPlan extends Omit<RunOptions, keyof RunHooks | 'jobs' | 'signal'> {
  /** The input files. A run over stored documents has none. */
  readonly sources?: readonly Source[];
  readonly skipped: readonly Skipped[];
  readonly aid?: FindingAid | undefined;
  /** Filled by `entries` while the run goes on. */
  readonly replacements?: readonly Replacement[];
  readonly returned?: readonly ReturnedFile[];
  readonly stillNeedApproval?: readonly StricterFile[];
  /** Lists the meetings that were approved for publication before the run, and no longer are. */
  readonly lostApprovals?: (hasStopped: boolean) => Promise<LostApproval[]>;
  /** Runs the language model after the last document. */
  readonly assist?: ((outcomes: readonly Outcome[], signal: AbortSignal) => Promise<AssistReport>) | undefined;
  /** Saves whose minutes these are. An interrupted run does so when it is repeated. */
  readonly saveDefaults?: ((outcomes: readonly Outcome[]) => Promise<void>) | undefined;
}

export interface RunReport extends Report, SourceChanges {
  readonly assist?: AssistReport;
  readonly skipped: readonly Skipped[];
  readonly metadata?: MetadataReport;
  /** The folders that became one document each. */
  readonly joined?: readonly JoinedFolder[];
  /** The folders whose images became separate documents after all. */
  readonly notJoined?: readonly string[];
  readonly returned?: readonly ReturnedFile[];
  readonly failedDownloads?: readonly FailedDownload[];
  readonly stillNeedApproval?: readonly StricterFile[];
  readonly lostApprovals?: readonly LostApproval[];
}

export interface CompletedRun extends RunResult {
  readonly report: RunReport;
  /** Those of the plan, without the ones that were skipped during the run. */
  readonly sources: readonly Source[];
  readonly warnings: readonly Warning[];
  /** Why the CSV report could not be written. */
  readonly reportError?: MinutebookError | undefined;
}

export async function emptyRun(store: Store): Promise<CompletedRun> {
  const hadProfiles = (await currentProfiles(store)).profiles.length > 0;
  const report = { ...reportOn([], 0), ...(hadProfiles && { profiles: profileUsage([]) }), skipped: [] };
  return { outcomes: [], stop: null, hadProfiles, seconds: 0, sources: [], report, warnings: [] };
}

export async function completeRun(plan: RunPlan, jobs: number, controls: Call<RunHooks>): Promise<CompletedRun> {
  const { signal, offerModels, onOutcome = () => undefined } = controls;
  const leftOut = new Map<Source, Skipped>();
  const onLeftOut: RunHooks['onLeftOut'] = (source, file) => {
    leftOut.set(source, file);
    return controls.onLeftOut?.(source, file);
  };
  if (plan.sources) await controls.onListed?.(plan.sources);
  controls.onStart?.(plan.total);
  const session = { ...plan, jobs, signal, offerModels, onOutcome, onLeftOut };
  const result = await runDocuments(session).finally(controls.onProcessed);
  if (result.stop === null && !controls.signal.aborted) await plan.saveDefaults?.(result.outcomes);
  const assist = result.stop === null ? await plan.assist?.(result.outcomes, controls.signal) : undefined;
  const outcomes =
    assist && plan.store !== null
      ? await currentOutcomes(await openStore(plan.store, { create: false }), result.outcomes)
      : result.outcomes;
  const { aid, replacements = [], returned = [], stillNeedApproval = [] } = plan;
  const sources = (plan.sources ?? []).filter((source) => !leftOut.has(source));
  const skipped = [...plan.skipped, ...leftOut.values()];
  const lostApprovals = (await plan.lostApprovals?.(result.stop !== null)) ?? [];
  const separated = new Set(outcomes.flatMap(({ source }) => source.folder?.path ?? []));
  const { joined, notJoined } = Object.groupBy(joinedFolders(sources), ({ path }) =>
    separated.has(path) ? 'notJoined' : 'joined',
  );
  const total = (notJoined ?? []).reduce((sum, { images }) => sum + images - 1, plan.total - leftOut.size);
  const report = {
    ...reportOn(outcomes, total),
    ...(result.hadProfiles && { profiles: profileUsage(outcomes.map(profileOfOutcome)) }),
    ...(assist && { assist }),
    skipped,
    ...(aid && { metadata: aid.report() }),
    ...(joined && { joined }),
    ...(notJoined && { notJoined: notJoined.map(({ path }) => path) }),
    ...(replacements.length > 0 && { replacements }),
    ...(returned.length > 0 && { returned }),
    ...(stillNeedApproval.length > 0 && { stillNeedApproval }),
    ...(lostApprovals.length > 0 && { lostApprovals }),
  };
  return { ...result, outcomes, sources, report, warnings: [] };
}
