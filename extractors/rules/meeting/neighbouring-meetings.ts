// Labels and sentences → the days of the meeting before and of the next one.
//
//   Next meeting: 4 June at 7 pm
//   Referatet fra mødet den 3. marts blev godkendt

import { type MeetingMatchers, meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type HeadDate, headDatesIn } from '#extractors/parse/meeting/printed-dates.ts';
import { meetingThresholds as t } from '#extractors/parse/meeting/thresholds.ts';
import { isoDate, nextDayAfter } from '#extractors/text/dates.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { type WordKeys, wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import { type Span, spanKey } from '#extractors/text/span.ts';
import type { Claim } from './claims.ts';
import type { HeadField } from './head-fields.ts';

export interface NeighbouringMeetings {
  readonly previous: Claim<string> | null;
  readonly next: Claim<string> | null;
}

/** Given the meeting's ISO day, finds the nearest meetings named on either side of it. */
export function neighbouringMeetingsOf(
  segmented: Segmented,
  date: string | null,
  fields: readonly HeadField[],
): NeighbouringMeetings {
  if (date === null) return { previous: null, next: null };
  const places = placesToLook(segmented);
  const daysOf = (which: 'next' | 'previous') => [
    ...fieldDays(segmented, fields, which),
    ...namedDays(segmented, places, which),
  ];
  const next = daysOf('next').flatMap((found) => ahead(found, date));
  const previous = daysOf('previous').flatMap((found) => before(found, date));
  return {
    next: next[0] ?? null,
    previous: previous.toSorted((a, b) => b.value.localeCompare(a.value))[0] ?? null,
  };
}

function fieldDays(segmented: Segmented, fields: readonly HeadField[], label: 'next' | 'previous'): HeadDate[] {
  return fields
    .filter((field) => field.label === label)
    .flatMap(({ value }) => headDatesIn(segmented, value, true).slice(0, 1));
}

/** The first date behind such words, in the same sentence. */
function namedDays(
  segmented: Segmented,
  places: readonly Place[],
  which: keyof Pick<MeetingMatchers, 'next' | 'previous'>,
): HeadDate[] {
  const matcher = meetingMatchers(segmented.lexicon)[which];
  return places.flatMap(({ keys, ...place }) =>
    findPhrases(matcher, keys.folded, keys).flatMap((match) => {
      const start = place.start + match.end;
      const rest = segmented.folded.slice(start, Math.min(place.end, start + t.dateContext * 2));
      const stop =
        /[;\n\f]|[.](?=\s\p{Lu})/u.exec(segmented.layout.text.slice(start, start + rest.length))?.index ?? rest.length;
      return headDatesIn(segmented, { start, end: start + stop }, false).slice(0, 1);
    }),
  );
}

interface Place extends Span {
  readonly keys: WordKeys;
}

/** Heads and ends of items and the tail, each once: where minutes speak of other meetings. */
function placesToLook({ head, tail, items, folded }: Segmented): Place[] {
  const ends = items
    .slice(-t.closingItems)
    .map((item) => ({ start: item.heading.start, end: Math.min(item.body.end, item.heading.start + t.passageChars) }));
  const starts = items
    .slice(0, t.openingItems + 2)
    .map((item) => ({ start: item.heading.start, end: Math.min(item.body.end, item.heading.start + t.passageChars) }));
  const opening = { start: head.start, end: Math.min(head.end, head.start + t.passageChars) };
  const places = new Map([opening, ...starts, ...ends, tail].map((place) => [spanKey(place), place]));
  return [...places.values()].map(({ start, end }) => ({ start, end, keys: wordKeysWithin(folded, start, end) }));
}

function ahead(found: HeadDate, date: string): Claim<string>[] {
  const iso = found.iso ?? nextDayAfter(date, found.month, found.day);
  return iso !== null && iso > date
    ? [{ value: iso, spans: found.printed, strength: t.strength.nearTitle, rule: 'next-meeting' }]
    : [];
}

function before(found: HeadDate, date: string): Claim<string>[] {
  const year = Number(date.slice(0, 4));
  const same = isoDate(year, found.month, found.day);
  if (found.iso === null && same === date) return [];
  const iso = found.iso ?? (same !== null && same < date ? same : isoDate(year - 1, found.month, found.day));
  return iso !== null && iso < date
    ? [{ value: iso, spans: found.printed, strength: t.strength.headLine, rule: 'previous-meeting' }]
    : [];
}
