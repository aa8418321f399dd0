// `minutebook retry`: processes failed, unfinished and outdated documents again.

import { type Command, InvalidArgumentError, Option } from 'commander';
import { watchApprovals } from '../../../../operations/approvals.ts';
import { optionsWithPaddle } from '../../../../pipeline/config/build.ts';
import { buildWith } from '../../../../pipeline/config/current-build.ts';
import { eachStored } from '../../../../pipeline/intake/local/entries.ts';
import { openStore } from '../../../../pipeline/store/objects/address.ts';
import { selectForRetry } from '../../../../pipeline/store/records/retry-selection.ts';
import { type ErrorCode, errorCode } from '../../../../schemas/failure.ts';
import { addExamples } from '../../examples.ts';
import { addReadingOptions, configurationOf, type OcrOptions } from '../../ocr-options.ts';
import { noSplitOption, storeOption, strictOption } from '../../options.ts';
import { upgradeProfiles } from '../../profile-upgrade.ts';
import { runAndReport } from '../../reported-run.ts';
import { settingsOf } from '../../settings.ts';
import { counted, notice } from '../../terminal.ts';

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
      'Processes the failed and unfinished documents in a store again, from the stored PDFs and with the options given ' +
        'here. It also updates records that an older version made with the same options, and those that lack ' +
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
  const configuration = configurationOf(options);
  const store = await openStore(options.store, { create: false });
  await upgradeProfiles(store, true, settings);
  const { code, limit } = options;
  // Most limits cost a document some of its pages instead of failing it.
  const partlyRead = code === undefined ? limit !== undefined : code === 'partial';
  const { documents, otherOptions } = await selectForRetry(store, buildWith(configuration).version, {
    code,
    partlyRead,
    alike: optionsWithPaddle(configuration),
  });
  if (otherOptions > 0 && !settings.quiet)
    notice(
      `Skipping ${counted(otherOptions, 'outdated or pending document')} imported with other options. ` +
        'Run retry with those options, or `minutebook reextract --apply` to use the defaults.',
    );
  if (documents.length === 0 && !settings.json) {
    if (!settings.quiet) notice('There is nothing to try again.');
    return;
  }
  process.exitCode = await runAndReport({
    command: 'retry',
    store: options.store,
    configuration,
    settings,
    total: documents.length,
    entries: (intake) => eachStored(documents, intake),
    skipped: [],
    lostApprovals: await watchApprovals(store, documents),
    strict: options.strict ?? false,
    besideResults: false,
  });
}
