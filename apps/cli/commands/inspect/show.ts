// `minutebook show`: one document as readable text.

import { open, readFile } from 'node:fs/promises';
import type { Command } from 'commander';
import { archiveOf, archiveWithoutStore, runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { exitCodeOf } from '#apps/cli/exit.ts';
import { listenForInterruption } from '#apps/cli/interruption.ts';
import { addReadingOptions, type OcrOptions } from '#apps/cli/ocr-options.ts';
import { storeOption } from '#apps/cli/options.ts';
import { forceProfileOption, type ProfileOptions, profileOption } from '#apps/cli/profile-options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { notice, print, printJson } from '#apps/cli/terminal.ts';
import { unmatchedNotice } from '#apps/cli/views/report-view.ts';
import { showTaskWarnings } from '#apps/cli/warnings.ts';
import type { ResultOf } from '#operations/tasks/registry.ts';
import { parseResult } from '#pipeline/store/earlier/migrations.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf, isCorruption } from '#pipeline/system/system-errors.ts';

type ShowOptions = OcrOptions & ProfileOptions & { readonly store: string };

/** Fewer digits of an id would rarely tell two documents apart. */
const idPrefix = /^[0-9a-f]{4,64}$/;

export function addShow(program: Command): void {
  const command = program
    .command('show')
    .summary('show one document as text')
    .description(
      'Shows a document as text. Give a PDF, a JSON file with a record or failure, or the id or file name of a stored document. ' +
        'The OCR options and --limit apply only to a PDF.',
    )
    .argument(
      '<id|file>',
      'the first digits of an id, a file that search names, a PDF, or a JSON file written by extract',
    )
    .addOption(storeOption());
  addReadingOptions(command)
    .addOption(profileOption())
    .addOption(forceProfileOption())
    .action(async (subject: string, options: ShowOptions, self: Command) => {
      const shown = await find(subject, options, self);
      const { found } = shown;
      if (options.profile && found.type === 'minutes' && !found.extraction.profile && !settingsOf(self).quiet)
        notice(unmatchedNotice(1));
      if (settingsOf(self).json) printJson(found);
      else print(await textOf(shown));
    });
  addExamples(command, [
    ['show minutes.pdf', 'extracts a PDF and shows the record'],
    ['show 1f2e3d4c', 'shows a document in ./minutes-store'],
    ['show records/2024/june.json', 'shows what extract wrote'],
  ]);
}

type Shown = ResultOf<'documentResult'>;
type Found = Shown['found'];

/** Its modules load the word lists of all languages, which `--json` does not need. */
async function textOf({ found, hold, publication }: Shown): Promise<string> {
  const { failureText, recordText } = await import('#apps/cli/views/record-view.ts');
  return found.type === 'minutes' ? recordText(found, hold, publication) : failureText(found);
}

async function find(subject: string, options: ShowOptions, command: Command): Promise<Shown> {
  const content = await beginningOf(subject);
  if (content !== null && !content.trimStart().startsWith('{'))
    return { found: await fromPdf(subject, options, command) };
  if (options.profile || options.forceProfile)
    throw new MinutebookError(
      'bad_args',
      `--profile needs a PDF file, and ${subject} is not one. For stored documents, use \`profiles add\` and \`reextract\`.`,
    );
  return content === null ? fromStore(subject, command) : { found: await fromJson(subject) };
}

async function beginningOf(file: string): Promise<string | null> {
  try {
    const handle = await open(file);
    const { buffer, bytesRead } = await handle.read({ buffer: Buffer.alloc(64) }).finally(() => handle.close());
    return buffer.toString('latin1', 0, bytesRead);
  } catch (error) {
    if (errnoOf(error) === 'ENOENT') return null;
    if (errnoOf(error) === null) throw error;
    throw new MinutebookError('bad_args', `${file} cannot be read (${errnoOf(error)}).`, { cause: error });
  }
}

async function fromJson(file: string): Promise<Found> {
  try {
    return parseResult(await readFile(file), file).result;
  } catch (error) {
    if (!isCorruption(error)) throw error;
    throw new MinutebookError('bad_args', `${file} is not a minutebook record or failure.`, { cause: error });
  }
}

async function fromPdf(file: string, options: ShowOptions, command: Command): Promise<Found> {
  const { store, limit: limits, profile: profiles, ...input } = options;
  const { signal, exitCode } = listenForInterruption();
  await using archive = await archiveWithoutStore(command);
  const { found, outcomes, warnings } = await archive.run(
    'resultOfFile',
    { ...input, file, limits, profiles },
    { signal },
  );
  showTaskWarnings(warnings, settingsOf(command));
  process.exitCode = exitCode() ?? exitCodeOf(outcomes, false);
  return found;
}

async function fromStore(subject: string, command: Command): Promise<Shown> {
  const id = idPrefix.test(subject) ? subject : await storedAs(subject, command);
  return runTask(command, 'documentResult', { id, hold: !settingsOf(command).json });
}

async function storedAs(name: string, command: Command): Promise<string> {
  const missing = `There is no file ${name}, and it is not the start of a document id.`;
  await using archive = await archiveOf(command).catch((error: unknown) =>
    Promise.reject(Object(error).code === 'bad_args' ? new MinutebookError('bad_args', missing) : error),
  );
  return await archive.run('documentNamed', { name });
}
