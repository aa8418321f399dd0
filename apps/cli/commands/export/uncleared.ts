// Says what `export`, `push` and `publish` left out, and what they did with documents that nobody has cleared.

import pc from 'picocolors';
import { counted, notice } from '#apps/cli/terminal.ts';
import type { LeftOutCounts } from '#pipeline/public/missing.ts';

/** Empty if there were none. */
export function unclearedText({ uncleared, onlyCleared }: { uncleared?: number; onlyCleared?: boolean }): string {
  if (!uncleared) return '';
  const documents = `${counted(uncleared, 'document')} that nobody has cleared for publication`;
  return onlyCleared
    ? `Left out ${documents}.`
    : `This includes ${documents}. Add --cleared to leave such documents out.`;
}

export function warnOfUndecided(
  { undecided }: { readonly undecided?: readonly string[] | undefined },
  output: 'dataset' | 'export' | 'index',
  command: string,
): void {
  if (undecided)
    notice(
      `${pc.yellow('warning')} The ${output} has ${counted(undecided.length, 'document')} with words that may be a masked name. Decide them with \`minutebook masks doubts\`, and ${command} again.`,
    );
}

/** Empty if nothing was left out. */
export function leftOutText({ leftOutItems, awaitingApproval, hiddenNames }: LeftOutCounts): string {
  return [
    leftOutItems && `Left out ${counted(leftOutItems, 'item')} in all.`,
    awaitingApproval && `Waiting for approval: ${counted(awaitingApproval, 'document')}.`,
    hiddenNames &&
      `Hid the file name or links of ${counted(hiddenNames, 'document')}, which may give a masked word away.`,
  ]
    .filter(Boolean)
    .join(' ');
}
