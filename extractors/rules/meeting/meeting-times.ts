// Labels, title lines and sentences → when the meeting began and when it was closed.
//
//   The meeting was called to order at 7:03 p.m.   ← wins over the announced time
//   Tid: 16:15 - 17:10                             ← both
//   Mødet hævet kl. 19.53                          ← the last such sentence is the end

import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { HeadLabel } from '#extractors/languages/word-lists/meeting-words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { HeadZone } from '#extractors/parse/meeting/head-zone.ts';
import { headDatesIn } from '#extractors/parse/meeting/printed-dates.ts';
import { meetingThresholds as t } from '#extractors/parse/meeting/thresholds.ts';
import type { CitedTime, ClockTime } from '#extractors/parse/meeting/times.ts';
import { clockTimesIn, inOneHalfOfDay } from '#extractors/parse/meeting/times.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { findPhrases, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { parseTime } from '#extractors/text/times.ts';
import { type Claim, type ClaimedValue, together } from './claims.ts';
import type { HeadField } from './head-fields.ts';
import type { Passage } from './passages.ts';

export interface MeetingTimes {
  readonly start: ClaimedValue<string> | null;
  readonly end: ClaimedValue<string> | null;
}

/** Finds the meeting's own times; times of items, breaks and closed sessions are left alone. */
export function meetingTimesOf(
  segmented: Segmented,
  zone: HeadZone,
  fields: readonly HeadField[],
  passages: readonly Passage[],
): MeetingTimes {
  const announced = [...fieldTimes(segmented, fields), ...titleTimes(segmented, zone)];
  const opened = openings(segmented, passages);
  const start = strongest([...opened, ...announced.filter((claim) => claim.rule !== 'time-end')]);
  const end = lastEnd(
    closings(segmented, passages),
    announced.filter((claim) => claim.rule === 'time-end'),
  );
  if (!end || end.value === start?.value) return { start, end: null };
  if (!start) return { start, end };
  const cited = ({ value, claims }: ClaimedValue<string>): CitedTime => ({ value, spans: claims[0]?.spans ?? [] });
  const settled = inOneHalfOfDay(segmented, cited(start), cited(end));
  const withTime = (verdict: ClaimedValue<string>, time: CitedTime): ClaimedValue<string> => ({
    ...verdict,
    value: time.value,
    claims: verdict.claims.slice(0, 1).map((claim) => ({ ...claim, ...time })),
  });
  return { start: withTime(start, settled.start), end: withTime(end, settled.end) };
}

/** `Ende: 19:25 Uhr` above, `schließt die öffentliche Sitzung um 18:55 Uhr` below: the part closed first was not the end. */
function lastEnd(closed: readonly Claim<string>[], labelled: readonly Claim<string>[]): ClaimedValue<string> | null {
  const later = labelled.filter(
    ({ value, strength }) => strength >= t.strength.label && closed.every((claim) => claim.value < value),
  );
  return strongest(later.length > 0 ? later : [...closed, ...labelled]);
}

/** The strongest place decides; others that agree make it surer. */
function strongest(claims: readonly Claim<string>[]): ClaimedValue<string> | null {
  const [first] = claims.toSorted((a, b) => b.strength - a.strength);
  if (!first) return null;
  const agreeing = claims.filter((claim) => claim.value === first.value);
  return {
    value: first.value,
    confidence: together(agreeing.map((claim) => claim.strength)),
    claims: [first, ...agreeing.filter((claim) => claim !== first)],
  };
}

const timeLabels: ReadonlySet<HeadLabel> = new Set(['start', 'end', 'time', 'date', 'time-and-place']);

/** `Tid: 19`: nothing but an hour behind a label. */
function bareHour({ folded }: Segmented, value: Span): ClockTime | undefined {
  const text = folded.slice(value.start, value.end);
  const hour = /^\d{1,2}$/u.test(text) ? parseTime(text) : null;
  return hour === null ? undefined : { span: value, value: hour };
}

function fieldTimes(segmented: Segmented, fields: readonly HeadField[]): Claim<string>[] {
  return fields.flatMap(({ label, value }) => {
    if (!timeLabels.has(label)) return [];
    const [first = bareHour(segmented, value), second] = clockTimesIn(segmented, value);
    if (!first) return [];
    if (label === 'end') return [claimOf(first, t.strength.label, 'time-end')];
    const range =
      second && isRange(segmented, first, second) ? [claimOf(second, t.strength.titleLine, 'time-end')] : [];
    return [claimOf(first, label === 'start' ? t.strength.label + 0.02 : t.strength.label, 'time-label'), ...range];
  });
}

/** `17:30 - 20:05`, `kl. 17.30 til kl. 20.05`, `desde las 20:05 hasta las 21:50`: at most three small words between. */
function isRange({ folded }: Segmented, first: ClockTime, second: ClockTime): boolean {
  const between = folded.slice(first.span.end, second.span.start);
  return (
    second.value > first.value && /^\s?(?:(?:\p{L}{1,3}\s)?[-–—/])?\s?(?:\p{L}{1,6}\.?\s{0,2}){0,3}$/u.test(between)
  );
}

/** A time printed on a line of the title block that holds a date, or alone on a line below it. */
function titleTimes(segmented: Segmented, zone: HeadZone): Claim<string>[] {
  let dated = -1;
  return zone.head.flatMap((line, i) => {
    if (!line.title || line.span.end - line.span.start > t.titleLineChars) return [];
    if (headDatesIn(segmented, line.span, true).length > 0) dated = i;
    const [first, second] = clockTimesIn(segmented, line.span);
    if (!first || dated < 0 || i - dated > 2) return [];
    const text = segmented.folded.slice(line.span.start, line.span.end);
    const matchers = meetingMatchers(segmented.lexicon);
    const [closing] = findPhrases(matchers.closed, text);
    const isEnd = closing !== undefined && closing.start < first.span.end - line.span.start;
    if (hasPhrase(matchers.next, text) || isEnd) return [];
    const range =
      second && isRange(segmented, first, second) ? [claimOf(second, t.strength.nearTitle, 'time-end')] : [];
    return [claimOf(first, t.strength.nearTitle, 'time-title'), ...range];
  });
}

/** Printed calls to order; where two of them differ, neither is surer than the announced time. */
function openings(segmented: Segmented, passages: readonly Passage[]): Claim<string>[] {
  const { lexicon } = segmented;
  const matchers = meetingMatchers(lexicon);
  const found = passages.flatMap((passage) => {
    if (passage.place !== 'opening') return [];
    const { keys } = passage;
    const [phrase] = findPhrases(matchers.opened, keys.folded, keys);
    if (!phrase || [matchers.pauses, matchers.next].some((matcher) => hasPhrase(matcher, keys.folded, keys))) return [];
    if (findPhrases(matchers.closed, keys.folded, keys).some(({ start }) => start < phrase.start)) return [];
    const time = timeNear(segmented, passage, passage.span.start + phrase.start, 'first');
    const announces = headDatesIn(segmented, passage.span, false).length > 0;
    return time ? [{ ...claimOf(time, t.strength.label + 0.05, 'time-opened'), announces }] : [];
  });
  const differ = new Set(found.map((claim) => claim.value)).size > 1;
  const [first, ...others] = found;
  const called = others.find(({ value }) => minutesBetween(first?.value, value) <= t.lateMinutes);
  if (first?.announces && called) return [called];
  return differ ? found.map((claim) => ({ ...claim, strength: t.strength.nearTitle - 0.1 })).slice(0, 1) : found;
}

/** `commencing at 3.00pm`, then `declared the meeting open at 3.04pm`: minutes from the first to the second, never below. */
function minutesBetween(first: string | undefined, second: string): number {
  const minutes = (value: string) => 60 * Number(value.slice(0, 2)) + Number(value.slice(3));
  const late = first === undefined ? -1 : minutes(second) - minutes(first);
  return late > 0 ? late : Infinity;
}

/** Closing sentences; the last one printed wins, one among the first items only where there is no other. */
function closings(segmented: Segmented, passages: readonly Passage[]): Claim<string>[] {
  const matchers = meetingMatchers(segmented.lexicon);
  const found = passages.flatMap((passage) => {
    const { keys } = passage;
    const text = keys.folded;
    const phrase = findPhrases(matchers.closed, text, keys).at(-1);
    if (!phrase || hasPhrase(matchers.pauses, text, keys)) return [];
    const time =
      timeNear(segmented, passage, passage.span.start + phrase.end, 'last') ?? timeOfVote(segmented, passage);
    // `adjourned at 9:10 p.m. The next meeting is …`: only words before the time claim it for another meeting.
    const before = time ? text.slice(phrase.end, Math.max(phrase.end, time.span.start - passage.span.start)) : '';
    const isOther = hasPhrase(matchers.next, before || text.slice(phrase.end));
    return time && !isOther ? [{ time, place: passage.place }] : [];
  });
  const last = found.findLast(({ place }) => place === 'closing') ?? found.at(-1);
  if (!last) return [];
  return [claimOf(last.time, last.place === 'closing' ? t.strength.label + 0.05 : t.strength.nearTitle, 'time-closed')];
}

/** The time behind the phrase in its sentence, else before it, else at the start of the cell or line behind a short label. */
function timeNear(
  segmented: Segmented,
  { span, after }: Passage,
  from: number,
  which: 'first' | 'last',
): ClockTime | null {
  const times = clockTimesIn(segmented, span);
  const behind = times.filter((time) => time.span.start >= from - 1);
  const own = behind[0] ?? (which === 'first' ? times[0] : times.at(-1));
  if (own) return own;
  if (!after || span.end - span.start > 45) return null;
  const next = clockTimesIn(segmented, { start: after.start, end: Math.min(after.end, after.start + 60) })[0];
  return next && next.span.start - after.start <= 12 ? next : null;
}

/** `… moved to adjourn. The motion carried at 7:48 PM.` */
function timeOfVote(segmented: Segmented, { after }: Passage): ClockTime | null {
  const [time] = after ? clockTimesIn(segmented, after) : [];
  const result = after && time && segmented.folded.slice(after.start, time.span.start);
  return result && hasPhrase(voteMatchers(segmented.lexicon).results, result) ? time : null;
}

function claimOf(time: ClockTime, strength: number, rule: string): Claim<string> {
  return { value: time.value, spans: [time.span], strength, rule };
}
