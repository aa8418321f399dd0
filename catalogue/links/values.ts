// Narrows SQLite values to column types.
import type { SQLOutputValue } from 'node:sqlite';

/** The text of a column that may be null. */
export function textOrNull(value: SQLOutputValue | undefined): string | null {
  return typeof value === 'string' ? value : null;
}

/** The number of a column that may be null. */
export function numberOrNull(value: SQLOutputValue | undefined): number | null {
  return typeof value === 'number' ? value : null;
}

const millisecondsPerDay = 86_400_000;

/** Days since 1970 of a date column; null without a date. */
export function dayOrNull(value: SQLOutputValue | undefined): number | null {
  const time = Date.parse(textOrNull(value) ?? '');
  return Number.isNaN(time) ? null : time / millisecondsPerDay;
}
