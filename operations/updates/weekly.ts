// Decides how much an update asks of an agenda system: everything once a week, and otherwise what may have changed.
import type { Place } from '#schemas/updates.ts';
import type { WebOptions } from '#sources/delivery.ts';
import { digestOf } from './places.ts';

const dayMilliseconds = 24 * 3_600_000;
/** Most minutes are published within so many days of their meeting. */
const recentDays = 180;
const weekDays = 7;

const daysAgo = (days: number): string => new Date(Date.now() - days * dayMilliseconds).toISOString().slice(0, 10);

/** A source has this stamp once an import or an update of this week has gone through its whole list. */
export const weekStamp = (): string => digestOf('week', Math.floor(Date.now() / (weekDays * dayMilliseconds)));

export function economyOf(source: Place | undefined): Pick<WebOptions, 'quick' | 'trustsStamps' | 'unseen'> {
  const unseen = Object.keys(source?.unseen ?? {});
  if (!source?.stamps.includes(weekStamp())) return { unseen };
  // What could not be listed or downloaded may be of any age.
  const isWhole = source.last?.problems.every(({ document, stamp }) => document ?? stamp);
  const quick = { meetingsFrom: daysAgo(recentDays), changedFrom: daysAgo(weekDays + 1) };
  return { unseen, trustsStamps: true, quick: isWhole ? quick : undefined };
}
