// Downloads the OCR models in a terminal, and offers that when an import meets its first scan.
import { Presets, SingleBar } from 'cli-progress';
import { modelsFolder } from '#pipeline/system/config/ocr-models/installed.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { downloadBytes, downloadModels } from '#sources/ocr-models.ts';
import { agrees } from './intake/question.ts';
import type { Settings } from './settings.ts';
import { notice, printable } from './terminal.ts';

export const megabytes = (bytes: number): number => Math.round(bytes / 1e6);

/** Scripts are never asked. */
export function canAsk({ quiet, json }: Settings): boolean {
  return (
    !quiet && !json && !process.env.CI && [process.stdin, process.stdout, process.stderr].every(({ isTTY }) => isTTY)
  );
}

/** If the download or its test fails, the import goes on without the models. */
export async function offerModels(settings: Settings, signal: AbortSignal): Promise<void> {
  notice('These minutes include scans. minutebook reads scans much better with its OCR models.');
  notice('They are downloaded once from Hugging Face. Your documents are not sent anywhere.');
  try {
    if (await agrees(`Download them now (${megabytes(downloadBytes)} MB)?`, signal)) {
      await downloadWithProgress(modelsFolder(), settings, signal);
      const { checkPaddleModels } = await import('#pipeline/jobs/workers/self-test.ts');
      await checkPaddleModels();
      return;
    }
  } catch (error) {
    if (error instanceof MinutebookError) notice(printable(`${error.message} ${error.advice}`));
    else if (!signal.aborted) throw error;
  }
  if (!signal.aborted) notice('Reading without the models. `minutebook download-ocr-models` gets them later.');
}

/** The progress is a bar on a terminal, and a line every few seconds elsewhere. */
export async function downloadWithProgress(folder: string, { quiet }: Settings, signal: AbortSignal): Promise<void> {
  const options = { format: ' {bar} {value} of {total} MB', stream: process.stderr, barsize: 24, noTTYOutput: true };
  const bar = quiet ? null : new SingleBar(options, Presets.shades_classic);
  bar?.start(megabytes(downloadBytes), 0);
  try {
    await downloadModels({ folder, signal, onProgress: (bytes) => bar?.update(megabytes(bytes)) });
  } finally {
    bar?.stop();
  }
}
