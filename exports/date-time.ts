// Turns the local dates and clock times of minutes into date-times: RFC 3339 if their time zone is known, else ISO 8601 local time.
import type { Meeting } from '#schemas/record.ts';
import { isDay } from './akoma-ntoso/moments.ts';

const dayMilliseconds = 86_400_000;
const clockTime = /^(?:[01]\d|2[0-3]):[0-5]\d$/;
const formats = new Map<string, Intl.DateTimeFormat>();

/** Throws a RangeError unless it is an IANA time zone. */
export function offsetFormat(timeZone: string): Intl.DateTimeFormat {
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
  formats.set(timeZone, format);
  return format;
}

/** Midnight if no time is printed. */
export function meetingStart({ date, startTime }: Meeting, timeZone?: string): string | null {
  if (date === null || !isDay(date)) return null;
  return withOffset(Date.parse(`${date}T${clockTime.test(startTime ?? '') ? startTime : '00:00'}Z`), timeZone);
}

/** An end before the start is on the next day. */
export function meetingEnd({ date, startTime, endTime }: Meeting, timeZone?: string): string | null {
  if (date === null || !isDay(date) || endTime === null || !clockTime.test(endTime)) return null;
  return withOffset(Date.parse(`${date}T${endTime}Z`) + (endTime < (startTime ?? '') ? dayMilliseconds : 0), timeZone);
}

/** `clock` is the local time read as UTC. The second lookup matters on the days when the offset changes. */
function withOffset(clock: number, timeZone: string | undefined): string {
  const local = new Date(clock).toISOString().slice(0, 19);
  if (timeZone === undefined) return local;
  return local + offsetAt(Date.parse(local + offsetAt(clock, timeZone)), timeZone);
}

/** Local mean time has seconds, which RFC 3339 cannot express. */
function offsetAt(instant: number, timeZone: string): string {
  return /GMT([+-]\d\d:\d\d)/.exec(offsetFormat(timeZone).format(instant))?.[1] ?? '+00:00';
}
