// `minutebook retry`: processes failed, unfinished and outdated documents again.

import { type Command, InvalidArgumentError, Option } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { addReadingOptions, type OcrOptions, withoutDefaults } from '#apps/cli/ocr-options.ts';
import { noSplitOption, storeOption, strictOption } from '#apps/cli/options.ts';
import { displayRun } from '#apps/cli/reported-run.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { notice } from '#apps/cli/terminal.ts';
import { showTaskWarnings } from '#apps/cli/warnings.ts';
import { type ErrorCode, errorCode } from '#schemas/failure.ts';

interface RetryOptions extends OcrOptions {
  readonly store: string;
  readonly code?: ErrorCode;
  readonly strict?: true;
}

export function addRetry(program: Command): void {
  const command = program
    .command('retry')
    .summary('process failed, unfinished and outdated documents again')
    .description(
      'Processes the failed and unfinished documents in a store again, from the stored PDFs. Each keeps the options of ' +
        'its import, except those given here. It also updates records that an older version made, and those that lack ' +
        'pages because of a time limit or a crash. With --limit or --code partial, it processes all partly read documents again. ' +
        'It names each document that loses its approval for publication.',
    )
    .addOption(storeOption())
    .addOption(new Option('--code <code>', 'only documents that failed with this code').argParser(codeFrom))
    .addOption(noSplitOption());
  addReadingOptions(command).addOption(strictOption()).action(retry);
  addExamples(command, [
    ['retry', 'retries the documents in ./minutes-store'],
    ['retry --code reader_timeout --jobs 1', 'retries the documents that timed out, one at a time'],
  ]);
}

function codeFrom(text: string): ErrorCode {
  const code = errorCode.safeParse(text);
  if (code.success) return code.data;
  throw new InvalidArgumentError(`It must be one of ${errorCode.options.join(', ')}.`);
}

async function retry(options: RetryOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const { store, strict, limit: limits, ...input } = options;
  const { hooks, report } = displayRun({ settings, options });
  const retried = await runTask(command, 'retry', { ...input, ...withoutDefaults(command), limits }, hooks);
  if (retried.outcomes.length + retried.report.left > 0 || settings.json) process.exitCode = report(retried);
  else {
    showTaskWarnings(retried.warnings, settings);
    if (!settings.quiet) notice('There is nothing to try again.');
  }
}
