// Checks the date that a person has typed for a meeting.
import { MinutebookError } from '#pipeline/system/errors.ts';

/** Throws `bad_args` for a mistyped year, such as 2204 or 0024. An agenda may be for next year. */
export function checkYear(date: unknown): void {
  const year = Number.parseInt(String(date), 10);
  if (year < 1000 || year > new Date().getFullYear() + 1)
    throw new MinutebookError('bad_args', `A meeting cannot have been held in the year ${year}. Check the date.`);
}
