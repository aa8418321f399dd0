// Stores files of this machine or of a bucket, and queues them as one batch for the workers.

import * as z from 'zod';
import { choiceOf, wantsModel, withReads } from '#assist/endpoint/settings.ts';
import { type JobGroup, jobsForIntake, newGroup } from '#assist/runs/jobs.ts';
import { outdatedOffer, outdatedProfiles } from '#operations/earlier/profiles.ts';
import { checkReportFile, type FileRow, writeReport } from '#operations/runs/file-report.ts';
import { deliveryOptions, resolveOffer } from '#operations/runs/options.ts';
import { sourceChanges } from '#operations/runs/successors.ts';
import { openAnswers } from '#operations/updates/answers/delivery.ts';
import { profilesOfBatch } from '#pipeline/jobs/intake/batch-status.ts';
import { type EnqueueResult, enqueue as enqueueFiles } from '#pipeline/jobs/intake/enqueue.ts';
import type { Skipped, Source } from '#pipeline/jobs/intake/files/listing.ts';
import { openIntake } from '#pipeline/jobs/intake/intake.ts';
import { answerIn } from '#pipeline/jobs/intake/publication-answer.ts';
import { keptOptions } from '#pipeline/stages/edits/kept-options.ts';
import type { MetadataReport } from '#pipeline/stages/edits/metadata/finding-aid.ts';
import { openFindingAid } from '#pipeline/stages/edits/metadata/open.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { demandRedis } from '#pipeline/system/config/services.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { PublicationAnswer, StricterFile } from '#schemas/edits/publication-answer.ts';
import type { Replacement } from '#schemas/replacement.ts';
import type { ReturnedFile } from '#schemas/returned-file.ts';
import { type Call, defineTask } from '../task.ts';
import { awaitBatch, type BatchHooks } from './await-batch.ts';
import { type GroupStatus, groupStatus } from './model-jobs.ts';

const input = deliveryOptions.extend({
  priority: z.enum(['interactive', 'bulk']).default('bulk'),
  /** Waits for all results. */
  wait: z.boolean().default(false),
});

export interface Tally {
  queued: number;
  known: number;
  failed: number;
  refused: number;
  readonly skipped: Skipped[];
  returned?: ReturnedFile[];
  stillNeedApproval?: StricterFile[];
  replacements?: Replacement[];
  metadata?: MetadataReport | undefined;
  modelJobs?: GroupStatus;
}

interface Hooks extends BatchHooks {
  /** Asks whether the files are already public, if the options do not say. */
  readonly askPublication?: () => Promise<PublicationAnswer | undefined>;
  /** Called when the options have been checked and the queue is open. */
  readonly onStart?: () => void;
  readonly onListed?: (sources: readonly Source[]) => Promise<unknown>;
  readonly onResult?: (result: EnqueueResult) => void;
  /** Called when the last file is queued, before any waiting. */
  readonly onQueued?: (tally: Tally) => void;
  readonly onModelWaiting?: (status: GroupStatus) => void;
}

export const enqueue = defineTask({
  input,
  async run(context, options, call: Call<Hooks>) {
    const { store } = context;
    const { signal } = call;
    const offer = await resolveOffer(options);
    const aid = await openFindingAid(options);
    const given = answerIn(options);
    const group = modelJobsOf(options);
    const configuration = resolveConfiguration(options);
    await checkReportFile(options.report);
    const redis = await demandRedis();
    await context.createStore?.();
    const tally: Tally = { queued: 0, known: 0, failed: 0, refused: 0, skipped: [] };
    const collecting = collectors(tally);
    const { answerOf, ...answers } = await openAnswers(store, {
      ...collecting,
      options,
      given,
      ask: () => call.askPublication?.(),
    });
    const warnings = context.warn([...outdatedOffer(offer), ...(await outdatedProfiles(store))]);
    const kept = { optionsOf: keptOptions(store, options), rebuilder: context.rebuilder };
    const intake = await openIntake({ store, queue: redis, configuration, kept, offer, answerOf, command: 'enqueue' });
    intake.modelJobs = group && jobsForIntake(store, group);
    call.onStart?.();
    try {
      const batch = await intake.openBatch();
      const rows: FileRow[] = [];
      const onResult = (result: EnqueueResult): void => {
        tally['receipt' in result ? result.receipt.status : 'refused'] += 1;
        rows.push(rowOf(result));
        call.onResult?.(result);
      };
      const onListed = async (sources: readonly Source[]): Promise<unknown> => call.onListed?.(sources);
      const place = store.place;
      await enqueueFiles({
        ...options,
        ...collecting,
        intake,
        batch,
        place,
        signal,
        aid,
        onResult,
        onListed,
      });
      tally.metadata = aid?.report();
      call.onQueued?.(tally);
      await intake.closeBatch(batch);
      const waited = options.wait ? await awaitBatch(store, batch, call) : null;
      const listed = [...rows, ...tally.skipped].map(({ path }) => path);
      const files = rows.flatMap(({ id, status }) => (waited && id && status === 'queued' ? id : []));
      const delivery = { runId: batch, paths: options.paths, listed, files };
      const { moved: _, ...changes } = signal.aborted ? { moved: [] } : await sourceChanges(context, delivery);
      if (group) tally.modelJobs = await groupStatus(store, group, waited ? signal : undefined, call.onModelWaiting);
      const profiles = waited && (await profilesOfBatch(store, batch));
      const reportError =
        options.report === undefined ? undefined : await writeReport(options.report, rows, tally.skipped, store);
      const lacksWorkers = !waited && tally.queued > 0 && (await intake.queue.workers().catch(() => null)) === 0;
      const status = waited && { ...waited, ...(profiles && { profiles }) };
      return {
        batch,
        tally,
        changes,
        status,
        lacksWorkers,
        warnings: [...warnings, ...answers.warnings()],
        reportError,
      };
    } finally {
      await intake.close();
    }
  },
});

function modelJobsOf(options: z.output<typeof input>): JobGroup | undefined {
  if (options.sendConfidential)
    throw new MinutebookError(
      'bad_args',
      'The workers decide what is withheld. Give --send-confidential to `minutebook work`.',
    );
  return wantsModel(options) ? newGroup('batch', withReads(choiceOf(options))) : undefined;
}

function collectors(tally: Tally) {
  return {
    onSkipped: (skipped: Skipped): void => void tally.skipped.push(skipped),
    onReturn(file: ReturnedFile): void {
      tally.returned ??= [];
      tally.returned.push(file);
    },
    onStricterAnswer(file: StricterFile): void {
      tally.stillNeedApproval ??= [];
      if (!tally.stillNeedApproval.some(({ id }) => id === file.id)) tally.stillNeedApproval.push(file);
    },
    onReplacement(replacement: Replacement): void {
      tally.replacements ??= [];
      tally.replacements.push(replacement);
    },
  };
}

function rowOf(outcome: EnqueueResult): FileRow {
  const result = 'receipt' in outcome ? outcome.receipt : { status: 'failed', fault: outcome.fault };
  return { ...result, path: outcome.file.path, pages: outcome.file.pages };
}
