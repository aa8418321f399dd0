// Extracts the files of gold records without a store, so that their records can be scored.
import * as z from 'zod';
import { planOf, wantsModel } from '#assist/endpoint/settings.ts';
import type { AssistReport } from '#assist/runs/report.ts';
import { extractGold as extractLabelled } from '#evaluation/extraction.ts';
import type { GoldDocument } from '#evaluation/gold-set.ts';
import { outdatedOffer } from '#operations/earlier/profiles.ts';
import { type ModelHooks, type ModelReading, readFiles } from '#operations/runs/model.ts';
import { modelOptions, profileOptions, readingOptions, resolveOffer } from '#operations/runs/options.ts';
import type { RunHooks } from '#operations/runs/run.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { eachNewContent } from '#pipeline/jobs/intake/local/entries.ts';
import { profileOfOutcome } from '#pipeline/jobs/intake/local/report.ts';
import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';

/** `startProgress` counts the first pass, which a language model needs. */
interface Hooks extends Pick<RunHooks, 'onStart' | 'onOutcome' | 'onProcessed'>, ProgressHooks {
  readonly model?: ModelHooks;
  readonly onModelReport?: (report: AssistReport) => void;
}

export const extractGold = defineTask({
  input: readingOptions.extend({
    ...modelOptions.shape,
    ...profileOptions.shape,
    golds: z.array(z.custom<GoldDocument>()).readonly(),
    tagger: z.boolean().optional(),
  }),
  async run({ jobs, warn }, { golds, ...options }, call: Call<Hooks>) {
    const offer = await resolveOffer(options);
    const warnings = warn(outdatedOffer(offer));
    const run = { configuration: resolveConfiguration(options), offer, jobs, signal: call.signal };
    const askModel = async (): Promise<ModelReading> => {
      const pdfs = golds.filter(({ gold }) => !gold.range).map(({ pdf }) => pdf);
      const sources = pdfs.length > 0 ? (await listSources(pdfs, null)).sources : [];
      const [plan, total] = [planOf(options, 'all'), sources.length];
      const progress = call.startProgress?.(total);
      return readFiles(
        { ...run, total, entries: (intake) => eachNewContent(sources, intake) },
        plan,
        call.model,
        progress,
      );
    };
    await using reading = wantsModel(options) ? await askModel() : null;
    if (reading) call.onModelReport?.(reading.report);
    call.onStart?.(golds.length);
    let unmatched = 0;
    const onOutcome = (outcome: Outcome): void => {
      if (offer && profileOfOutcome(outcome) === null) unmatched += 1;
      void call.onOutcome?.(outcome, null);
    };
    const find = await extractLabelled(golds, { ...run, ...reading?.results, onOutcome }).finally(call.onProcessed);
    return { find, unmatched, warnings };
  },
});
