// Extracts the records of files and folders without a store. The caller takes each result from `onOutcome`.
import { existsSync } from 'node:fs';
import * as z from 'zod';
import { planOf, wantsModel } from '#assist/endpoint/settings.ts';
import type { AssistReport } from '#assist/runs/report.ts';
import { outdatedOffer } from '#operations/earlier/profiles.ts';
import { checkReportFile, rowsOfRun, writeReport } from '#operations/runs/file-report.ts';
import { type ModelHooks, readFiles } from '#operations/runs/model.ts';
import { fileOptions, resolveOffer } from '#operations/runs/options.ts';
import { type CompletedRun, completeRun, type RunHooks, type RunPlan } from '#operations/runs/run.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { eachFile, eachNewContent } from '#pipeline/jobs/intake/local/entries.ts';
import { openFindingAid } from '#pipeline/stages/edits/metadata/open.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';

/** `startProgress` counts the first pass, which a language model needs. */
interface Hooks extends RunHooks, ProgressHooks {
  readonly model?: ModelHooks;
  /** Called after the model is interrupted, with the files that still get their records. */
  readonly onRelisted?: RunHooks['onListed'];
}

export const extract = defineTask({
  input: fileOptions.extend({
    explain: z.boolean().optional(),
    tagger: z.boolean().optional(),
    /** A folder that keeps the model's answers, so that another run does not pay for them again. */
    answers: z.string().optional(),
  }),
  /** A dry run gives only the estimate. */
  async run(context, options, call: Call<Hooks>): Promise<CompletedRun | { readonly estimate: AssistReport }> {
    const { jobs = context.jobs, split, explain, report } = options;
    const configuration = resolveConfiguration(options);
    const aid = await openFindingAid(options);
    const { sources, skipped } = await listSources(options.paths, null, options);
    const offer = await resolveOffer(options);
    const warnings = context.warn(outdatedOffer(offer));
    const model = wantsModel(options) ? planOf(options, 'all') : undefined;
    await checkReportFile(report);
    const files = { configuration, offer, split, explain, total: sources.length };
    const entries: RunPlan['entries'] = (intake) => eachFile(sources, intake, aid);
    const finish = async (prepared: Partial<RunPlan>, hooks: Call<RunHooks>): Promise<CompletedRun> => {
      const plan = { command: 'extract', store: null, ...files, entries, sources, skipped, aid, ...prepared };
      const run = await completeRun(plan, jobs, hooks);
      const reportError =
        report === undefined
          ? undefined
          : await writeReport(report, rowsOfRun(run.sources, run.outcomes), run.report.skipped, null);
      return { ...run, warnings, reportError };
    };
    if (!model) return finish({}, call);

    const { onListed, ...later } = call;
    await onListed?.(sources);
    const newContent: RunPlan['entries'] = async function* (intake) {
      // A finding aid counts its matches, so each pass has its own.
      yield* eachNewContent(sources, intake, { aid: await openFindingAid(options) });
    };
    const answers = options.answers && (model.endpoint || existsSync(options.answers)) ? options.answers : undefined;
    const firstPass = { ...files, entries: newContent, answers, jobs, signal: call.signal };
    await using reading = await readFiles(firstPass, model, call.model, call.startProgress?.(sources.length));
    if (!model.endpoint) return { estimate: reading.report };
    const prepared = { ...reading.results, assist: async () => reading.report };
    if (!call.signal.aborted) return await finish(prepared, later);
    // The answers are paid for, and their store is temporary, so their records are made despite the interruption.
    const answered = await reading.answered();
    const paid = sources.flatMap((source) => [source, ...(source.singles ?? [])]).filter((one) => answered.has(one));
    return await finish(
      { ...prepared, sources: paid, entries: (intake) => eachFile(paid, intake, aid) },
      { ...later, onListed: call.onRelisted ?? (() => undefined), signal: new AbortController().signal },
    );
  },
});
