// Tells whether a source has gone without a meeting for much longer than it usually does.
import type { Place } from '#schemas/updates.ts';

const day = 86_400_000;
const year = 366 * day;
/** A summer break, and the wait for the minutes after it. */
const shortest = 90 * day;

/** `days` are those of its meetings, the earliest first. */
export function isSilent(
  { kind, added }: Pick<Place, 'kind' | 'added'>,
  days: readonly string[],
  now: number,
): boolean {
  const times = days.map(Date.parse);
  const latest = times.at(-1);
  // A folder of historical minutes was never expected to grow.
  if (latest === undefined || (kind !== 'address' && latest < Date.parse(added) - year)) return false;
  const pauses = times.flatMap((time, at) => (at > 0 && time > latest - year ? time - (times[at - 1] ?? time) : []));
  // Minutes often appear only after the next meeting.
  return now - latest > Math.max(shortest, 2 * Math.min(year, pauses.length > 0 ? Math.max(...pauses) : year));
}
