// `minutebook failures`: the documents of a store that failed, and why.

import type { Command } from 'commander';
import pc from 'picocolors';
import { runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { storeOption } from '#apps/cli/options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { ownAdviceText, shownDigits } from '#apps/cli/views/report-view.ts';
import type { RejectedFile } from '#pipeline/jobs/intake/files/rejected.ts';
import { sharedAdvice } from '#pipeline/store/records/quality.ts';
import type { CurrentFailure } from '#pipeline/store/records/status.ts';

export function addFailures(program: Command): void {
  const command = program
    .command('failures')
    .summary('list failed documents')
    .description(
      'Lists the documents in a store whose last attempt failed, grouped by error code, with the cause and advice. ' +
        'Then lists the files that were rejected before they became documents, such as damaged ZIP files.',
    )
    .addOption(storeOption())
    .option('--rejected', 'list only the rejected files; without this option, --json leaves them out')
    .action(async (options: { store: string; rejected?: true }, self: Command) => {
      const { failures, rejected } = await runTask(self, 'failures', { onlyRejected: options.rejected });
      if (settingsOf(self).json) printJson(options.rejected ? rejected : failures.map(({ failure }) => failure));
      else print([failuresByCode(failures), rejectedText(rejected)].filter(Boolean).join('\n\n') || 'No failures.');
    });
  addExamples(command, [
    ['failures', 'lists the failures in ./minutes-store'],
    [
      'failures --json | jq -r ".[] | select(.code == \\"encrypted\\") | .file.name"',
      'lists the password-protected files',
    ],
  ]);
}

function rejectedText(files: readonly RejectedFile[]): string {
  if (files.length === 0) return '';
  const lines = files.map(({ path, message }) => `  ${oneLine(path, 300)}: ${oneLine(message, 300)}`);
  return [
    `${pc.red('rejected')} · ${counted(files.length, 'file')}. ${pc.dim('Fix them and import them again.')}`,
    ...lines,
  ].join('\n');
}

function failuresByCode(failures: readonly CurrentFailure[]): string {
  return [...Map.groupBy(failures, ({ failure }) => failure.code)]
    .map(([code, group]) => {
      const shared = sharedAdvice(
        code,
        group.map(({ failure }) => failure),
      );
      const lines = group.map(
        ({ failure: { id, message, advice, attempts }, path, hasRecord }) =>
          `  ${pc.cyan(id.slice(0, shownDigits))}  ${oneLine(path, 300)}: ${oneLine(message, 300)}${ownAdviceText({ message, advice }, shared)} ${pc.dim(`(${counted(attempts, 'attempt')}${hasRecord ? '; an earlier record is still served' : ''})`)}`,
      );
      return [`${pc.red(code)} · ${counted(group.length, 'document')}. ${pc.dim(oneLine(shared, 300))}`, ...lines].join(
        '\n',
      );
    })
    .join('\n\n');
}
