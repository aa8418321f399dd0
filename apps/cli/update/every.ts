// The option that says how often an update is repeated.
import { InvalidArgumentError, Option } from 'commander';

const units: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** The longest that a timer can wait is 24 days. */
const maxDays = 21;

/** In milliseconds, and 0 for `never`. */
function intervalFrom(text: string): number {
  if (text === 'never') return 0;
  const [, number, unit = ''] = /^(\d{1,6}(?:\.\d{1,3})?) ?(s|m|min|h|d)$/i.exec(text.trim()) ?? [];
  const interval = Number(number) * (units[unit.charAt(0).toLowerCase()] ?? 0);
  if (interval >= 1000 && interval <= maxDays * 86_400_000) return interval;
  throw new InvalidArgumentError(`It must be a time such as 30m, 6h or 1d, from a second to ${maxDays} days.`);
}

export const everyOption = (): Option =>
  new Option('--every <time>', 'keep running, and repeat after this time, such as 30m, 6h or 1d').argParser(
    intervalFrom,
  );

export const updateEveryOption = (): Option =>
  new Option('--update-every <time>', 'time between updates of the sources and outputs, such as 30m, or never')
    .argParser(intervalFrom)
    .default(intervalFrom('6h'), '6h');
