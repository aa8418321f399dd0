// Prints the warnings of a task on standard error.
import type { Warning } from '../../operations/tasks/warning.ts';
import type { Settings } from './settings.ts';
import { notice, printable } from './terminal.ts';

/** The options that hide a warning, by its code. Others are always shown. */
const hiddenBy: Readonly<Record<string, readonly ('quiet' | 'json')[]>> = {
  advice: ['quiet', 'json'],
  problem: ['json'],
  profile_upgraded: ['quiet'],
  kept_options: ['quiet', 'json'],
  overlapping_profile: ['quiet'],
};

/** A task passes some warnings on early, and also returns them. */
const shown = new WeakSet<Warning>();

export function showTaskWarnings(warnings: readonly Warning[], settings: Settings): void {
  for (const warning of warnings) {
    const isHidden = shown.has(warning) || hiddenBy[warning.code]?.some((option) => settings[option]);
    if (!isHidden) notice(printable(warning.message));
    shown.add(warning);
  }
}
