import type { Command } from 'commander';
import { checkPaddleModels } from '#pipeline/jobs/workers/self-test.ts';
import { hasPaddleModels, modelsFolder } from '#pipeline/system/config/ocr-models/installed.ts';
import { downloadBytes } from '#sources/ocr-models.ts';
import { addExamples } from '../examples.ts';
import { listenForInterruption } from '../interruption.ts';
import { downloadWithProgress, megabytes } from '../ocr-models.ts';
import { settingsOf } from '../settings.ts';
import { print, printable, printJson } from '../terminal.ts';

export function addDownloadOcrModels(program: Command): void {
  const command = program
    .command('download-ocr-models')
    .summary('download the models that read scans better')
    .description(
      `Downloads PP-OCRv6 small (${megabytes(downloadBytes)} MB, Apache 2.0 licence) from Hugging Face, checks each file against its SHA-256, and has the models read a test page. ` +
        'The models go to the folder in MINUTEBOOK_OCR_MODELS, or to .cache/minutebook/ocr-models in your home folder. ' +
        'Files that are already there are kept. Exits with 10 if the download or the test fails.',
    )
    .action(async (_: unknown, self: Command) => {
      const [settings, folder, downloaded] = [settingsOf(self), modelsFolder(), !hasPaddleModels()];
      const { signal, exitCode } = listenForInterruption('Stopping. Finished files are kept.');
      try {
        if (downloaded) await downloadWithProgress(folder, settings, signal);
        await checkPaddleModels();
        signal.throwIfAborted();
      } catch (error) {
        if (!signal.aborted) throw error;
        process.exitCode = exitCode() ?? undefined;
        return;
      }
      if (settings.json) printJson({ folder, downloaded });
      else
        print(
          `The models are ${downloaded ? 'now' : 'already'} in ${printable(folder)}, and have read a test page. Scans that you import from now on are read with them.`,
        );
    });
  addExamples(command, [['download-ocr-models', 'downloads the models, unless they are there']]);
}
