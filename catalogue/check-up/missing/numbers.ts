// Finds the meetings that a body's own numbering shows to be missing.
//
//   1, 2, 3, 6, 7 → 4, 5        8/2023, 9/2023, 2/2024, 3/2024 → 1/2024

import { rules } from '#catalogue/links/rules.ts';
import { daysBetween } from '#extractors/text/dates.ts';

export interface Numbered {
  readonly date: string;
  readonly number: string | null;
}

export interface NumberGap<Meeting> {
  readonly from: Meeting;
  readonly to: Meeting;
  /** Written like that of the meeting after the gap. */
  readonly numbers: readonly string[];
}

/** A number with the text around its running part. */
interface Count {
  readonly value: number;
  readonly digits: number;
  readonly before: string;
  readonly after: string;
}

/** A longer gap is more often a misread number, or a new way of counting. */
const maxMissing = 60;

/** The running part is the last that is not the meeting's year. */
function countOf(meeting: Numbered | undefined): Count | null {
  const { number = null, date = '' } = meeting ?? {};
  const parts = [...(number ?? '').matchAll(/\d+/gu)];
  const isYear = ([digits]: RegExpExecArray): boolean =>
    digits.length === 4 ? Math.abs(Number(digits) - Number(date.slice(0, 4))) <= 10 : digits === date.slice(2, 4);
  const part = parts.findLast((each) => !isYear(each)) ?? parts.find(([digits]) => digits.length < 4);
  if (number === null || part === undefined) return null;
  const { 0: digits, index } = part;
  const [before, after] = [number.slice(0, index), number.slice(index + digits.length)];
  return { value: Number(digits), digits: digits.startsWith('0') ? digits.length : 1, before, after };
}

/** By how much the number rises from one meeting to the next. Null unless both have one. */
export function stepBetween(from: Numbered | undefined, to: Numbered | undefined): number | null {
  const [one, other] = [countOf(from), countOf(to)];
  return one && other && other.value - one.value;
}

/** True if most of a body's meetings, which are in order, have the next number. Otherwise it shares them with others. */
export function countsItself(meetings: readonly Numbered[]): boolean {
  const steps = meetings.flatMap((to, at) => stepBetween(meetings[at - 1], to) ?? []);
  return steps.filter((step) => step === 1).length >= Math.max(2, steps.length / 2);
}

/** Takes the meetings of one body in order. A meeting without a number may be any of those around it. */
export function numberGaps<Meeting extends Numbered>(meetings: readonly Meeting[]): NumberGap<Meeting>[] {
  if (!countsItself(meetings)) return [];
  return meetings.flatMap((to, at) => {
    const [from, [earlier, last, next, later]] = [
      meetings[at - 1],
      [-2, -1, 0, 1].map((by) => countOf(meetings[at + by])),
    ];
    if (!(from && last && next)) return [];
    const isNewYear = meetings[at - 2]?.date.slice(0, 4) !== from.date.slice(0, 4) && last.value === 1;
    const restarts = next.value < last.value;
    // The neighbours show a misread number, as in 1, 2, 9, 4 and in 2, 3, 1, 5.
    const isMisread = restarts
      ? later?.value !== next.value + 1 || !earlier || earlier.value < next.value || earlier.value >= last.value
      : [isNewYear ? null : earlier, later].some(
          (near) => near && near.value >= last.value && near.value <= next.value,
        );
    const first = restarts ? 1 : last.value + 1;
    const length = next.value - first;
    const hasTime = daysBetween(from.date, to.date) >= length * rules.shortestInterval;
    if (isMisread || length < 1 || length > maxMissing || !hasTime) return [];
    const write = (value: number): string => next.before + String(value).padStart(next.digits, '0') + next.after;
    return { from, to, numbers: Array.from({ length }, (_, index) => write(first + index)) };
  });
}
