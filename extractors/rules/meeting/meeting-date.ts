// Every date printed where a meeting's date may stand → the day the meeting began, and its strongest rival.
//
//   Next meeting: March 4, 2015          ← belongs to another meeting
//   Approved by Board, January 7th       ← is the approval's
//   MINUTES, Tuesday, 8 December 2014    ← is the meeting's

import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { latestMeetingHead } from '#extractors/parse/history/heads.ts';
import type { HeadZone } from '#extractors/parse/meeting/head-zone.ts';
import { datesOfHeading, headingOf, titleLinesOf } from '#extractors/parse/meeting/heading.ts';
import { type HeadDate, headDatesIn } from '#extractors/parse/meeting/printed-dates.ts';
import { meetingThresholds as t } from '#extractors/parse/meeting/thresholds.ts';
import { isoDate, weekdayOf } from '#extractors/text/dates.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { type Claim, type ClaimedValue, verdictsOf } from './claims.ts';
import type { HeadField } from './head-fields.ts';
import type { Passage } from './passages.ts';

/** Ends the rule's name where the year is not printed with the day. */
export const yearInferred = '-year-inferred';

export interface MeetingDate {
  readonly verdict: ClaimedValue<string> | null;
  /** Another date that is printed as plainly as the meeting's. */
  readonly rival: ClaimedValue<string> | null;
}

/** Weighs all printed dates; the date's confidence grows with each place that agrees. */
export function meetingDateOf(
  segmented: Segmented,
  zone: HeadZone,
  fields: readonly HeadField[],
  passages: readonly Passage[],
): MeetingDate {
  const claims = [
    ...fieldClaims(segmented, fields),
    ...claimsIn(segmented, headingOf(segmented), t.strength.titleLine, 'date-title'),
    ...claimsIn(segmented, hull(titleLinesOf(segmented)), t.strength.headLine, 'date-title'),
    ...claimsIn(segmented, hull(zone.head.map(({ span }) => span)), t.strength.certificate, 'date-head', false).slice(
      0,
      1,
    ),
    ...zone.running.flatMap(({ span }) => claimsIn(segmented, span, t.strength.running, 'date-running-line')),
    ...meetingLineClaims(segmented),
    ...sentenceClaims(segmented, passages),
  ];
  const printed = claims.filter((claim) => !claim.rule.endsWith(yearInferred));
  const [first, second] = verdictsOf(printed.length > 0 ? printed : claims, (iso) => iso);
  const close =
    first && second && second.confidence >= t.rival * first.confidence && second.confidence >= t.strength.nearTitle;
  return { verdict: first ?? null, rival: close ? second : null };
}

/** The dates in a place that are not those of other events. The first of each title is strong, or else the first of all. */
function claimsIn(
  segmented: Segmented,
  place: Span | undefined,
  strength: number,
  rule: string,
  short = true,
): Claim<string>[] {
  const { layout, folded, lexicon } = segmented;
  const dates = place ? datesOfHeading(segmented, place, short) : [];
  const titled = dates.filter(({ iso, span }, i) => {
    const block = hull([span, ...spansIn(layout.blocks, span)]);
    const previous = dates[i - 1]?.span.end ?? 0;
    const own = previous > block.start ? { start: previous, end: span.start } : block;
    return iso !== null && hasPhrase(meetingMatchers(lexicon).titleWords, sliceOf(folded, own));
  });
  const strongest = titled.length > 0 ? titled : dates.slice(0, 1);
  return dates.flatMap((date) =>
    claimOf(
      segmented,
      date,
      strength * (date.short ? t.shortDate : 1) * (strongest.includes(date) ? 1 : t.below),
      rule,
    ),
  );
}

function fieldClaims(segmented: Segmented, fields: readonly HeadField[]): Claim<string>[] {
  return fields
    .filter(({ label }) => label === 'date' || label === 'time' || label === 'time-and-place' || label === 'start')
    .flatMap(({ value }) => claimsIn(segmented, value, t.strength.label, 'date-label').slice(0, 1));
}

/** `City Board 20.3.2017 § 10` above a decision, or `Decision of the Board, 12 October 2022` as its label. */
function meetingLineClaims(segmented: Segmented): Claim<string>[] {
  const head = latestMeetingHead(segmented);
  const [date] = head ? headDatesIn(segmented, head, true) : [];
  if (!date) return [];
  // In the history of a case, it gives way to a page header.
  const isEarlier = segmented.items.some(({ sections }) =>
    sections.some(({ role, body }) => role === 'history' && overlaps(body, date.span)),
  );
  return claimOf(segmented, date, isEarlier ? t.strength.certificate : t.strength.meetingLine, 'date-meeting-line');
}

/** Sentences that say when the meeting was held or called to order. */
function sentenceClaims(segmented: Segmented, passages: readonly Passage[]): Claim<string>[] {
  const matchers = meetingMatchers(segmented.lexicon);
  return passages.flatMap(({ span, keys, place, lead }) => {
    const has = (name: 'held' | 'opened' | 'next') => hasPhrase(matchers[name], keys.folded, keys);
    if (!((lead || place === 'closing') && has('held')) && !has('opened')) return [];
    if (has('next')) return [];
    const strength = place === 'closing' ? t.strength.certificate : t.strength.sentence * (lead ? 1 : t.below);
    const [date] = datesOfHeading(segmented, span, false);
    const before = date ? segmented.folded.slice(span.start, date.span.start).slice(-t.dateContext) : '';
    return date && !hasPhrase(matchers.previous, before) ? claimOf(segmented, date, strength, 'date-sentence') : [];
  });
}

function claimOf(segmented: Segmented, date: HeadDate, strength: number, rule: string): Claim<string>[] {
  if (date.iso !== null) {
    const right = date.weekday === null || weekdayOf(date.iso) === date.weekday;
    return [{ value: date.iso, spans: date.printed, strength: right ? strength : strength * t.wrongWeekday, rule }];
  }
  const iso = inferredDay(segmented, date);
  return iso === null
    ? []
    : [
        {
          value: iso,
          spans: date.printed,
          strength: Math.min(strength, t.strength.inferredYear),
          rule: `${rule}${yearInferred}`,
        },
      ];
}

/** A day without a year is believed where the title names one year, or the printed weekday fits just one year that the text names. */
function inferredDay(segmented: Segmented, date: HeadDate): string | null {
  const head = yearsIn(segmented.folded.slice(0, Math.min(segmented.head.end, 400)));
  const all = head.length > 0 ? head : date.weekday === null ? [] : yearsIn(segmented.folded.slice(0, 200_000));
  const days = all.map((year) => isoDate(year, date.month, date.day)).filter((iso) => iso !== null);
  const fitting =
    date.weekday === null || head.length === 1 ? days : days.filter((iso) => weekdayOf(iso) === date.weekday);
  return fitting.length === 1 ? (fitting[0] ?? null) : null;
}

function yearsIn(folded: string): number[] {
  const years = Array.from(folded.matchAll(/(?<![\d.,/-])((?:19[5-9]|20[0-6])\d)(?![\d/]|[.,]\d)/gu), ([, year]) =>
    Number(year),
  );
  return [...new Set(years)];
}
