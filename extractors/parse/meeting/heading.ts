// Finds the heading of the minutes, and the dates in it that may be the meeting's.
//
//   APPROVED BY THE BOARD                 ← a stamp
//   20 March 2024
//   Minutes of the Harbour Board          ← the heading, from its title …
//   Wednesday 21 February 2024
//   Present: …                            ← … down to the attendees
import { LevenshteinDistance } from 'natural/lib/natural/distance/index.js';
import { hull, withinLine } from '#extractors/annotations/spans.ts';
import { weekdayBefore } from '#extractors/languages/dates/short-dates.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { labelKindOf } from '#extractors/outline/sections/attendance-labels.ts';
import { findPhrases, hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { headZoneOf } from './head-zone.ts';
import { looseDates } from './loose-dates.ts';
import { type HeadDate, headDatesIn } from './printed-dates.ts';
import { isSuperseded, replacementOf } from './rescheduling.ts';
import { meetingThresholds as t } from './thresholds.ts';

const stampMatchers = perLexicon(({ language: { meeting } }) => ({
  filing: listMatcher(meeting.filing),
  titles: listMatcher(meeting.titles),
}));

/** Undefined if nothing near the top names minutes or a meeting. */
export function headingOf(segmented: Segmented): Span | undefined {
  const { layout, folded, lexicon } = segmented;
  const blocks = layout.blocks.slice(0, t.headLines);
  const firstItem = segmented.items.find(({ numberSpan }) => numberSpan !== null)?.heading.start ?? Infinity;
  const fromTitle = (spans: readonly Span[]): Span | undefined => {
    const title = spans.findIndex(
      (span) =>
        !isStampLine(segmented, span) &&
        hasPhrase(meetingMatchers(lexicon).titleWords, sliceOf(folded, span).slice(0, t.titleLineChars)),
    );
    return title < 0 ? undefined : hull(spans.slice(title));
  };
  const aboveList = (kind: 'present' | 'office'): Span | undefined => {
    const list = blocks.findIndex((block) => labelKindOf(segmented, block) === kind);
    const above = blocks.slice(Math.max(0, list - t.headingBlocks), Math.max(0, list));
    const short = above.slice(above.findLastIndex(({ start, end }) => end - start > t.titleBlockChars) + 1);
    return short.every(({ end }) => end <= firstItem) ? fromTitle(short) : undefined;
  };
  const listed = aboveList('present') ?? aboveList('office');
  const top = fromTitle(titleLinesOf(segmented));
  // A title at the top belongs to the heading, unless a preamble lies between them.
  if (!listed || !top) return listed ?? top;
  return top.end + t.titleBlockChars >= listed.start ? hull([top, listed]) : listed;
}

/** The lines at the top of the paper. Some minutes have no title there, or their date above it. */
export function titleLinesOf(segmented: Segmented): Span[] {
  return headZoneOf(segmented).head.flatMap(({ span, title }) => (title ? span : []));
}

/** The dates of a heading in printed order, without those of stamps, of other events, and from which the meeting was moved. */
export function datesOfHeading(segmented: Segmented, heading: Span, short = true): HeadDate[] {
  const { lexicon } = segmented;
  const folded = sliceOf(segmented.folded, heading);
  const strict = headDatesIn(segmented, heading, short);
  const loose = looseDates(folded, lexicon.calendar).flatMap(({ start, end, iso, month, day }): HeadDate[] => {
    const span = { start: heading.start + start, end: heading.start + end };
    if (strict.some((date) => overlaps(date.span, span))) return [];
    const weekday = weekdayBefore(folded, start, lexicon);
    return [{ span, printed: [span], iso, month, day, weekday, ambiguous: false, short: false }];
  });
  return [...strict, ...loose]
    .filter((date) => !isSuperseded(segmented, date))
    .filter(({ span }) => !isStamped(segmented, span, heading) && !isOfOtherEvent(segmented, span))
    .sort((one, other) => one.span.start - other.span.start);
}

/** Words such as "approved" precede the date, on its line or the one above. Above the heading they may also follow it. */
export function isStamped(segmented: Segmented, date: Span, heading: Span): boolean {
  const { folded, layout } = segmented;
  const line = withinLine(layout.text, date, t.dateContext);
  const lineAt = (offset: number): Span => withinLine(layout.text, { start: offset, end: offset }, t.titleLineChars);
  const before = { start: line.start, end: date.start };
  if (isStampLine(segmented, before)) return true;
  const opensLine = !hasPhrase(meetingMatchers(segmented.lexicon).titleWords, sliceOf(folded, before));
  const near = [
    ...(opensLine && line.start > 0 ? [lineAt(line.start - 1)] : []),
    ...(date.end <= heading.start ? [{ start: date.end, end: line.end }, lineAt(line.end + 1)] : []),
  ];
  return near.some((span) => isStampLine(segmented, span) && headDatesIn(segmented, span, false).length === 0);
}

/** "Minutes approved" and "Approved at the meeting of" are, but the title "Approved minutes" is not. */
export function isStampLine({ folded, lexicon }: Segmented, span: Span): boolean {
  const text = sliceOf(folded, span);
  const titles = findPhrases(stampMatchers(lexicon).titles, text);
  const filing = findPhrases(stampMatchers(lexicon).filing, text).at(-1);
  return filing !== undefined && text.length <= t.titleLineChars && !titles.some(({ end }) => end > filing.end);
}

/** Letters of a word of filing in which OCR may misread two and leave it recognisable. */
const minMisreadWord = 7;

/** Also if it is handwritten, and OCR has misread its first word: "Apprvcd as read". */
export function mayBeStampLine(segmented: Segmented, span: Span): boolean {
  const [word = ''] = /\p{L}{5,20}/u.exec(sliceOf(segmented.folded, span)) ?? [];
  const isNear = (filing: string): boolean => filing.length >= minMisreadWord && LevenshteinDistance(word, filing) <= 2;
  return isStampLine(segmented, span) || segmented.lexicon.language.meeting.filing.some(isNear);
}

/** "Next meeting: 4 May", "Agenda circulated 2 April". A title may hold such words too, so only those after it count. */
function isOfOtherEvent(segmented: Segmented, date: Span): boolean {
  const { layout, folded, lexicon } = segmented;
  const { next, otherDates, titleWords, labels } = meetingMatchers(lexicon);
  const lead = { start: withinLine(layout.text, date, t.dateContext).start, end: date.start };
  const before = sliceOf(folded, lead);
  // In "originally scheduled for March 5, March 12", the words before the first date say nothing about the second.
  const moved = headDatesIn(segmented, lead, false).findLast((each) => isSuperseded(segmented, each));
  const own = moved ? folded.slice(moved.span.end, date.start) : before;
  const afterTitle = own.slice(findPhrases(titleWords, own).at(-1)?.end ?? 0);
  if (hasPhrase(next, before)) return true;
  const label = findPhrases(labels, before).findLast(({ end }) => /^ ?:/u.test(before.slice(end)));
  if (label?.meaning === 'previous' || label?.meaning === 'other-date') return true;
  // On a line of dates alone, it is the meeting that was "postponed to" the second.
  const isDateLine = moved && /^(?:\p{L}{1,20}[:,] ){0,2}$/u.test(folded.slice(lead.start, moved.span.start));
  if (isDateLine && replacementOf(segmented, moved)?.span.start === date.start) return false;
  const isLabelled = label !== undefined && before.slice(label.end).trim() === ':' && label.meaning === 'date';
  // A postposition ends the clause after its date: "22.3.2017 mennessä."
  const [, after = ''] = /^ (\p{Ll}{2,20})[.,]/u.exec(layout.text.slice(date.end, date.end + t.dateContext)) ?? [];
  const isPostposed = !hasPhrase(titleWords, before) && hasPhrase(otherDates, after);
  return !isLabelled && (hasPhrase(otherDates, afterTitle) || isPostposed);
}
