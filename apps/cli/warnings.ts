// Prints the warnings of a task on standard error.
import type { Warning } from '#operations/tasks/warning.ts';
import type { Settings } from './settings.ts';
import { notices, printable } from './terminal.ts';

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

/** The lines of those that have not been shown yet. They then count as shown. */
export const unseenWarnings = (warnings: readonly Warning[], settings: Settings): string[] =>
  warnings.flatMap((warning) => {
    const isHidden = shown.has(warning) || hiddenBy[warning.code]?.some((option) => settings[option]);
    shown.add(warning);
    return isHidden ? [] : printable(warning.message);
  });

export const showTaskWarnings = (warnings: readonly Warning[], settings: Settings): void =>
  notices(unseenWarnings(warnings, settings));
