// `minutebook download-ocr-models`: fetches the models of the paddle OCR engine.
import { Presets, SingleBar } from 'cli-progress';
import type { Command } from 'commander';
import { downloadBytes, downloadModels } from '../../../pipeline/config/ocr-models/download.ts';
import { hasPaddleModels, modelsFolder } from '../../../pipeline/config/ocr-models/installed.ts';
import { addExamples } from '../examples.ts';
import { listenForInterruption } from '../interruption.ts';
import { type Settings, settingsOf } from '../settings.ts';
import { print, printable, printJson } from '../terminal.ts';

const megabytes = (bytes: number): number => Math.round(bytes / 1e6);

export function addDownloadOcrModels(program: Command): void {
  const command = program
    .command('download-ocr-models')
    .summary('download the models for --ocr-engine paddle')
    .description(
      `Downloads PP-OCRv6 small (${megabytes(downloadBytes)} MB, Apache 2.0 licence) from Hugging Face, and checks each file against its SHA-256. ` +
        'The models go to the folder in MINUTEBOOK_OCR_MODELS, or to .cache/minutebook/ocr-models in your home folder. ' +
        'Files that are already there are kept. Exits with 10 if the download fails.',
    )
    .action(async (_: unknown, self: Command) => {
      const [settings, folder, downloaded] = [settingsOf(self), modelsFolder(), !hasPaddleModels()];
      const { signal, exitCode } = listenForInterruption('Stopping. Finished files are kept.');
      try {
        if (downloaded) await downloadWithProgress(folder, settings, signal);
      } catch (error) {
        if (!signal.aborted) throw error;
        process.exitCode = exitCode() ?? undefined;
        return;
      }
      if (settings.json) printJson({ folder, downloaded });
      else
        print(
          `The models are ${downloaded ? 'now' : 'already'} in ${printable(folder)}. Use them with --ocr-engine paddle.`,
        );
    });
  addExamples(command, [['download-ocr-models', 'downloads the models, unless they are there']]);
}

/** The progress is a bar on a terminal, and a line every few seconds elsewhere. */
async function downloadWithProgress(folder: string, { quiet }: Settings, signal: AbortSignal): Promise<void> {
  const options = { format: ' {bar} {value} of {total} MB', stream: process.stderr, barsize: 24, noTTYOutput: true };
  const bar = quiet ? null : new SingleBar(options, Presets.shades_classic);
  bar?.start(megabytes(downloadBytes), 0);
  try {
    await downloadModels({ folder, signal, onProgress: (bytes) => bar?.update(megabytes(bytes)) });
  } finally {
    bar?.stop();
  }
}
