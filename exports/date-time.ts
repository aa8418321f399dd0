// Turns the local dates and clock times of minutes into date-times: RFC 3339 if their time zone is known, else ISO 8601 local time.
import type { Meeting } from '#schemas/record.ts';
import { isDay } from './akoma-ntoso/moments.ts';

const clockTime = /^(?:[01]\d|2[0-3]):[0-5]\d$/;

/** Throws a RangeError unless it is an IANA time zone. */
export const canonicalTimeZone = (timeZone: string): string =>
  new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone;

/** Midnight if no time is printed. */
export function meetingStart({ date, startTime }: Meeting, timeZone?: string): string | null {
  if (date === null || !isDay(date)) return null;
  const time = clockTime.test(startTime ?? '') ? startTime : '00:00';
  return withOffset(Temporal.PlainDateTime.from(`${date}T${time}`), timeZone);
}

/** An end before the start is on the next day. */
export function meetingEnd({ date, startTime, endTime }: Meeting, timeZone?: string): string | null {
  if (date === null || !isDay(date) || endTime === null || !clockTime.test(endTime)) return null;
  const days = endTime < (startTime ?? '') ? 1 : 0;
  return withOffset(Temporal.PlainDateTime.from(`${date}T${endTime}`).add({ days }), timeZone);
}

/** Local mean time has seconds, which RFC 3339 cannot express. */
const withOffset = (clock: Temporal.PlainDateTime, timeZone: string | undefined): string =>
  `${clock}${timeZone === undefined ? '' : clock.toZonedDateTime(timeZone).offset.slice(0, 6)}`;
