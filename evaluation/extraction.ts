// The PDFs beside gold records to their records, made on the spot by the pipeline.

import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { eachFile } from '#pipeline/jobs/intake/local/entries.ts';
import { type RunOptions, runDocuments } from '#pipeline/jobs/intake/local/run.ts';
import { extractPages, extractPagesWithoutTagger } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import type { Result } from '#pipeline/jobs/workers/result.ts';
import type { ProfileOffer } from '#pipeline/stages/profiles/offer.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type MinutesRecord, minutesRecord } from '#schemas/record.ts';
import type { GoldDocument, RecordFinder } from './gold-set.ts';
import { openPageReader } from './read-pages.ts';

export interface Extraction {
  readonly configuration: Configuration;
  readonly offer?: ProfileOffer | undefined;
  readonly prepared?: RunOptions['prepared'];
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** Called once for each document, as soon as it is done. */
  onOutcome(outcome: Outcome, result: Result | null): void;
}

/**
 * Extracts all documents and keeps nothing on disk. A document that failed has no record.
 * Throws `bad_args` when a PDF is missing, and what stopped the run when the world gave way.
 */
export async function extractGold(golds: readonly GoldDocument[], extraction: Extraction): Promise<RecordFinder> {
  const parts = await extractParts(
    golds.filter(({ gold }) => gold.range),
    extraction,
  );
  const files = golds.filter(({ gold }) => !gold.range);
  const find = files.length > 0 ? await extractFiles(files, extraction) : null;
  return async (document) => parts.get(document) ?? find?.(document) ?? null;
}

/** A meeting of a volume is extracted within its labelled boundaries. */
async function extractParts(
  golds: readonly GoldDocument[],
  { configuration, jobs, signal, offer }: Extraction,
): Promise<Map<GoldDocument, MinutesRecord>> {
  const records = new Map<GoldDocument, MinutesRecord>();
  if (golds.length === 0) return records;
  const reader = await openPageReader(configuration, jobs, signal);
  try {
    for (const document of golds) {
      const pages = await reader.read(document.pdf, document.gold.range);
      const { record } = await (configuration.tagger === false
        ? extractPagesWithoutTagger(pages, offer)
        : extractPages(pages, undefined, undefined, offer));
      records.set(document, record);
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    await reader.close();
  }
  return records;
}

async function extractFiles(golds: readonly GoldDocument[], extraction: Extraction): Promise<RecordFinder> {
  const records = new Map<string, MinutesRecord>();
  const { sources } = await listSources(
    golds.map(({ pdf }) => pdf),
    null,
  );
  const { stop } = await runDocuments({
    ...extraction,
    command: 'evaluate',
    store: null,
    total: sources.length,
    entries: (intake) => eachFile(sources, intake),
    onOutcome(outcome, result) {
      if (result?.delivered) records.set(outcome.source.path, minutesRecord.parse(JSON.parse(result.delivered.json)));
      extraction.onOutcome(outcome, result);
    },
  });
  if (stop !== null) throw new MinutebookError(stop.code, stop.message);
  return async ({ pdf }) => records.get(pdf) ?? null;
}
