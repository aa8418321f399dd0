// `minutebook failures`: the documents of a store that failed, and why.

import type { Command } from 'commander';
import pc from 'picocolors';
import { errorTable } from '../../../pipeline/errors.ts';
import { type CurrentFailure, currentFailures } from '../../../pipeline/records/status.ts';
import { openStore } from '../../../pipeline/store/address.ts';
import { addExamples } from '../examples.ts';
import { storeOption } from '../options.ts';
import { settingsOf } from '../settings.ts';
import { counted, oneLine, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';

export function addFailures(program: Command): void {
  const command = program
    .command('failures')
    .summary('list failed documents')
    .description(
      'Lists the documents in a store whose last attempt failed, grouped by error code, with the cause and advice.',
    )
    .addOption(storeOption())
    .action(async (options: { store: string }, self: Command) => {
      const store = await openStore(options.store, { create: false });
      const failures = await Array.fromAsync(currentFailures(store));
      if (settingsOf(self).json) printJson(failures.map(({ failure }) => failure));
      else print(failuresByCode(failures));
    });
  addExamples(command, [
    ['failures', 'lists the failures in ./minutes-store'],
    [
      'failures --json | jq -r ".[] | select(.code == \\"encrypted\\") | .file.name"',
      'lists the password-protected files',
    ],
  ]);
}

function failuresByCode(failures: readonly CurrentFailure[]): string {
  if (failures.length === 0) return 'No failures.';
  return [...Map.groupBy(failures, ({ failure }) => failure.code)]
    .map(([code, group]) => {
      const lines = group.map(
        ({ failure: { id, file, message, attempts }, hasRecord }) =>
          `  ${pc.cyan(id.slice(0, shownDigits))}  ${oneLine(file.name, 50)}: ${oneLine(message)} ${pc.dim(`(${counted(attempts, 'attempt')}${hasRecord ? '; an earlier record is still served' : ''})`)}`,
      );
      return [
        `${pc.red(code)} · ${counted(group.length, 'document')}. ${pc.dim(errorTable[code].advice)}`,
        ...lines,
      ].join('\n');
    })
    .join('\n\n');
}
