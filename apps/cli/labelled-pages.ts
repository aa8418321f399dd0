// Reads the PDFs of gold records for `learn` and `evaluate --learn`. A bad file is reported and the others go on.

import { openPageReader } from '#evaluation/read-pages.ts';
import type { PagesOf } from '#learning/series.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { errorTable, MinutebookError } from '#pipeline/system/errors.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import { tell } from './exit.ts';
import { listenForInterruption } from './interruption.ts';
import type { Settings } from './settings.ts';
import { notice, oneLine } from './terminal.ts';

/** Resolves to null, with the exit code set, if the user interrupts. */
export async function withLabelledPages<Result>(
  configuration: Configuration,
  settings: Settings,
  use: (pagesOf: PagesOf) => Promise<Result>,
): Promise<Result | null> {
  const { signal, exitCode } = listenForInterruption();
  const reader = await openPageReader(configuration, settings.jobs, signal);
  try {
    return await use(({ pdf, gold }) => {
      if (!settings.quiet && !settings.json) notice(`Reading ${oneLine(pdf)}`);
      return reader.read(pdf, gold.range).catch((error: unknown) => {
        if (signal.aborted || !(error instanceof MinutebookError)) throw error;
        reportSkipped(pdf, error, settings);
        return null;
      });
    });
  } catch (error) {
    if (!signal.aborted) throw error;
    process.exitCode = exitCode();
    return null;
  } finally {
    await reader.close();
  }
}

export function reportSkipped(pdf: string, error: MinutebookError, { json }: Settings): void {
  tell({ ...faultOf(error, 'read'), message: `${pdf}: ${error.message}` }, json);
  process.exitCode = Math.max(Number(process.exitCode ?? 0), errorTable[error.code].exitCode);
}
