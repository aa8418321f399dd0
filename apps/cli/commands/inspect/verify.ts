// `minutebook verify`: checks a store for damage.

import type { Command } from 'commander';
import pc from 'picocolors';
import { runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { storeOption } from '#apps/cli/options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, print, printable, printJson } from '#apps/cli/terminal.ts';
import type { Checked } from '#pipeline/store/records/verification.ts';
import { errorTable } from '#pipeline/system/errors.ts';

export function addVerify(program: Command): void {
  const command = program
    .command('verify')
    .summary('check a store for damage')
    .description(
      'Hashes every original, and checks every record against its checksum, its schema and its canonical text. ' +
        'Finds missing corrections, and the conflict copies and placeholders of sync programs. ' +
        'Exits with 10 if anything is damaged, and says how to repair it.',
    )
    .addOption(storeOption())
    .option(
      '--repair',
      'take in both sides of sync conflicts, and move damaged objects to quarantine/ so that retry or import can recreate them',
    )
    .action(async (options: { store: string; repair?: true }, self: Command) => {
      const verified = await runTask(self, 'verify', { repair: options.repair });
      const { checked, faults, unverified, missingKeys = 0 } = verified;
      if (settingsOf(self).json) printJson(verified);
      else print(text(checked, faults, unverified.length, missingKeys));
      if (faults.length > 0) process.exitCode = errorTable.store_corrupt.exitCode;
    });
  addExamples(command, [
    ['verify --store /srv/minutes', 'checks a store after a move or a restore'],
    ['verify --repair', 'quarantines damaged records; retry then extracts them again'],
  ]);
}

function text(checked: number, faults: readonly Checked[], unverified: number, missingKeys: number): string {
  const lines = faults.map(
    ({ key, fault, advice }) => `${pc.red('fault')} ${printable(key)}: ${fault}\n  ${pc.dim(advice)}`,
  );
  const total = faults.length === 0 ? pc.green('no damage found') : pc.red(counted(faults.length, 'fault'));
  lines.push(`${counted(checked, 'object')} checked: ${total}`);
  if (unverified > 0)
    lines.push(
      pc.yellow(
        `${counted(unverified, 'older record')} without a checksum: only the schema and the text could be checked.`,
      ),
    );
  if (missingKeys > 0)
    lines.push(
      pc.yellow(
        `${counted(missingKeys, 'document')} without a key in current/. \`minutebook verify --repair\` adds them.`,
      ),
    );
  return lines.join('\n');
}
