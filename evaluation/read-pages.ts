// Reads PDFs to their pages, OCR included, so that learning and calibration can extract them many times.
import path from 'node:path';
import { sliceDocument } from '#extractors/meetings/slice.ts';
import { pageReading } from '#pipeline/pipeline.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import { openNullStore } from '#pipeline/store/objects/null.ts';
import { identify } from '#pipeline/store/originals/original.ts';
import { describeBuild } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { stageLabels } from '#pipeline/system/config/stage-versions.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import type { ReadDocument } from '#schemas/pages.ts';

export interface PageReader {
  /** Parses the file in the sandbox. Rejects with a MinutebookError or the abort reason. */
  read(pdf: string, range?: MeetingRange): Promise<ReadDocument>;
  close(): Promise<void>;
}

export async function openPageReader(
  configuration: Configuration,
  jobs: number,
  signal: AbortSignal = new AbortController().signal,
): Promise<PageReader> {
  const ocr = await openOcrPool({ size: jobs, engine: configuration.ocrEngine, limits: configuration.ocrLimits ?? {} });
  const readers = await openReaderPool({ size: 1, limits: configuration.limits });
  const context: Context = {
    store: openNullStore(),
    build: describeBuild(stageLabels, configuration),
    configuration,
    signal,
    read: readers.read,
    recognise: ocr.recognise,
    note: () => undefined,
  };
  // The meetings of a volume share one reading.
  const volumes = new Map<string, ReadDocument>();
  return {
    async read(pdf, range) {
      const original = await identify(pdf, path.basename(pdf), configuration.limits.fileBytes ?? readLimits.fileBytes);
      const pages = volumes.get(pdf) ?? (await pageReading.run(original, context, () => undefined)).content;
      if (range) volumes.set(pdf, pages);
      return range ? sliceDocument(pages, range) : pages;
    },
    async close() {
      await Promise.all([readers.close(), ocr.close()]);
    },
  };
}
