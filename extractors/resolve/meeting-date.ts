// Checks the likeliest date of the meeting against the heading of the minutes and the printed weekday.
import type { FieldAnnotation } from '../annotations/annotation.ts';
import { hull, spansIn, withinLine } from '../annotations/spans.ts';
import { weekdayBefore } from '../languages/dates/short-dates.ts';
import { meetingMatchers } from '../languages/matchers/meeting.ts';
import { linesIn } from '../layout/evidence.ts';
import { isIndexOfMeetings } from '../outline/kind/index-of-meetings.ts';
import type { Segmented } from '../outline/model.ts';
import { labelKindOf } from '../outline/sections/attendance-labels.ts';
import { valueAround } from '../parse/meeting/field-values.ts';
import { headZoneOf } from '../parse/meeting/head-zone.ts';
import {
  datesOfHeading,
  headingOf,
  isStamped,
  isStampLine,
  mayBeStampLine,
  titleLinesOf,
} from '../parse/meeting/heading.ts';
import { type HeadDate, headDatesIn } from '../parse/meeting/printed-dates.ts';
import { meetingThresholds as t } from '../parse/meeting/thresholds.ts';
import { acceptedOnce, type Tagging } from '../tagger/decode/choice.ts';
import { daysBetween, nearestWithDay, weekdayOf } from '../text/dates.ts';
import { hasPhrase } from '../text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '../text/span.ts';

/** Minutes are approved within so many days, even those of an annual meeting. */
const approvalDays = 550;
/** Lines at the top that hold a note of approval and the typed date below it. */
const noteLines = 8;
/** OCR is less sure than this of handwriting. */
const handwritingConfidence = 0.6;
/** A heading without a year takes that of a date in the text that is at most so many days away. */
const nearDays = 60;
/** Lines of a page header. */
const pageHeaderLines = 3;
/** The least days between a meeting and the earlier one whose file it was written over. */
const staleDays = 7;
/** Before calibration, for a date that the tagger did not choose. */
const confidence = 0.7;

type Dated = HeadDate & { readonly iso: string };

interface Choice {
  readonly segmented: Segmented;
  readonly heading: Span | undefined;
  /** Those of the heading. */
  readonly dates: readonly HeadDate[];
  readonly likeliest: Span & { readonly value: string };
}

/** `likeliest` is the tagger's choice, which stands unless the document contradicts it. */
export function resolveDate(likeliest: FieldAnnotation | undefined, tagging: Tagging): FieldAnnotation | undefined {
  const { segmented, reading } = tagging.rules;
  // A profile has learned where its template prints the date.
  if (tagging.isAdapted) return likeliest;
  if (isIndexOfMeetings(segmented)) return undefined;
  const heading = headingOf(segmented);
  const dates = heading ? datesOfHeading(segmented, heading) : [];
  const value = likeliest && valueAround(segmented, 'date', likeliest, reading.context.meetingDate);
  if (!value) {
    // A date on a line of its own may be that of writing.
    const only = dates.filter(hasYear).filter((date) => !date.short && isInTitle(segmented, date));
    return only[0] && new Set(only.map(({ iso }) => iso)).size === 1 ? fieldOf(only[0], 'date-heading') : likeliest;
  }
  const choice = { segmented, heading, dates, likeliest: value };
  const unapproved = stampIsNotTheMeeting(choice) ?? noteIsNotTheMeeting(choice) ?? approvedMinutesAreEarlier(choice);
  return (
    unapproved ?? pageHeaderIsStale(choice, tagging) ?? headingOutranksText(choice) ?? weekdayFits(choice) ?? likeliest
  );
}

const hasYear = (date: HeadDate): date is Dated => date.iso !== null;

function isInTitle({ layout, folded, lexicon }: Segmented, { span }: HeadDate): boolean {
  const line = withinLine(layout.text, span, t.titleLineChars);
  return hasPhrase(meetingMatchers(lexicon).titleWords, sliceOf(folded, line));
}

function fieldOf(date: Dated, rule: string, isYearInferred = false): FieldAnnotation {
  const settled = { value: date.iso, isAmbiguous: date.ambiguous, isYearInferred };
  return { ...hull(date.printed), role: 'date', source: 'tagger', confidence, rule, settled };
}

/** "APPROVED BY COUNCIL⏎~20 March 2024~⏎Minutes of 21 February 2024" */
function stampIsNotTheMeeting({ segmented, heading, dates, likeliest }: Choice): FieldAnnotation | undefined {
  const top = hull(titleLinesOf(segmented));
  if (!isStamped(segmented, likeliest, heading ?? top) || dates.some(({ iso }) => iso === likeliest.value))
    return undefined;
  const earlier = (dates.length > 0 ? dates : datesOfHeading(segmented, top))
    .filter(hasYear)
    .find(({ iso }) => mayBeApproved(iso, likeliest.value));
  return earlier && fieldOf(earlier, 'date-below-stamp');
}

/** "~Nov. 7, 1988~⏎Apprvcd as read⏎Harbour Club, October 3, 1988": the next meeting's note by hand, above the typed date. */
function noteIsNotTheMeeting({ segmented, likeliest }: Choice): FieldAnnotation | undefined {
  const { layout, folded, lexicon } = segmented;
  const lines = headZoneOf(segmented)
    .head.slice(0, noteLines)
    .map(({ span }) => span);
  const at = lines.findIndex((line) => overlaps(line, likeliest));
  const { titleWords, previous } = meetingMatchers(lexicon);
  if (at < 0 || lines.slice(0, at + 1).some((line) => hasPhrase(titleWords, sliceOf(folded, line)))) return undefined;
  const isUnsure = linesIn(layout, likeliest).some(({ words }) =>
    words.some((each) => overlaps(each, likeliest) && (each.word.confidence ?? 1) < handwritingConfidence),
  );
  if (!isUnsure && !lines.slice(0, at + 2).some((line) => mayBeStampLine(segmented, line))) return undefined;
  const typed = lines.slice(at + 1).flatMap((line) =>
    headDatesIn(segmented, line, false).filter(({ span }) => {
      const around = layout.text.slice(line.start, span.start) + layout.text.slice(span.end, line.end);
      // A sentence or an account may mention any earlier day.
      return !/\d|(?<!\p{L})\p{Ll}{4}/u.test(around) && !hasPhrase(previous, sliceOf(folded, line));
    }),
  );
  const earlier = typed.filter(hasYear).find(({ iso }) => mayBeApproved(iso, likeliest.value));
  return earlier && fieldOf(earlier, 'date-below-stamp');
}

/** "Nov. 7, 1988⏎Minutes of ~October 3, 1988~ were approved.": the sentence only looks like the title that is missing. */
function approvedMinutesAreEarlier({ segmented, likeliest }: Choice): FieldAnnotation | undefined {
  const { layout, folded, lexicon } = segmented;
  const line = withinLine(layout.text, likeliest, t.titleLineChars);
  const [clause = ''] = /^,?(?: \p{Ll}{1,20}){2,8}\./u.exec(layout.text.slice(likeliest.end, line.end)) ?? [];
  const isPrevious = hasPhrase(meetingMatchers(lexicon).previous, folded.slice(line.start, likeliest.start));
  if (!isPrevious || !isStampLine(segmented, { start: likeliest.end, end: likeliest.end + clause.length }))
    return undefined;
  const above = titleLinesOf(segmented).filter(({ end }) => end < line.start);
  const dates = above.flatMap((span) => datesOfHeading(segmented, span, false));
  const later = dates.filter(hasYear).find(({ iso }) => mayBeApproved(likeliest.value, iso));
  return later && fieldOf(later, 'date-heading');
}

/** "Minutes ~8 October 2002~⏎Harbour Board⏎Meeting of 11 March 2003": the clerk wrote over an earlier file. */
function pageHeaderIsStale({ segmented, dates, likeliest }: Choice, tagging: Tagging): FieldAnnotation | undefined {
  const { layout, folded, lexicon } = segmented;
  const isInMargin = likeliest.start >= layout.bodyEnd;
  // The header of a single page, or of a Word file, is read as the top of the text.
  const isAtTop = layout.text.slice(0, likeliest.start).split('\n').length <= pageHeaderLines;
  if (!isInMargin && !isAtTop) return undefined;
  const own = dates.filter(hasYear).filter(({ span }) => !overlaps(span, likeliest));
  const [date] = own;
  if (!date || own.some(({ iso }) => iso !== date.iso) || date.span.start < (isInMargin ? 0 : likeliest.end))
    return undefined;
  // The same day of another year is a misprint in either place, and the next day continues the meeting.
  const isLater = daysBetween(likeliest.value, date.iso) >= staleDays && date.iso.slice(4) !== likeliest.value.slice(4);
  const title = folded.slice(
    isInMargin ? 0 : withinLine(layout.text, likeliest, t.titleLineChars).end,
    date.span.start,
  );
  const hasOwnTitle = hasPhrase(meetingMatchers(lexicon).titleWords, title);
  const isLikely = acceptedOnce(tagging, 'date').some((each) => overlaps(each, date.span));
  return isLater && hasOwnTitle && isLikely ? fieldOf(date, 'date-heading') : undefined;
}

function mayBeApproved(held: string, on: string): boolean {
  const days = daysBetween(held, on);
  return days > 0 && days <= approvalDays;
}

/** "Minutes, Monday 31 October⏎The agenda was sent out on ~28 October 2011~": a preamble or an item mentions another day. */
function headingOutranksText({ segmented, heading, dates, likeliest }: Choice): FieldAnnotation | undefined {
  const { layout, folded, lexicon } = segmented;
  const [first] = dates;
  const isSameDay = ({ month, day }: HeadDate): boolean =>
    nearestWithDay(likeliest.value, month, day) === likeliest.value;
  const isRepeated = dates.some((date) => isSameDay(date) && (date === first || !overlaps(date.span, likeliest)));
  if (!heading || !first || isRepeated || likeliest.start >= layout.bodyEnd) return undefined;
  const block = layout.blocks.find((each) => overlaps(each, likeliest));
  const text = block ? sliceOf(folded, block) : '';
  const isInText = !overlaps(heading, likeliest) && (likeliest.start > heading.end || text.length > t.titleBlockChars);
  const isSentence = first.iso === null && text.endsWith('.');
  // The sentence that opens the minutes is as good a witness as their title.
  const isOpening =
    block !== undefined &&
    Math.abs(block.start - heading.end) <= t.titleBlockChars &&
    hasPhrase(meetingMatchers(lexicon).held, text) &&
    !spansIn(layout.blocks, { start: heading.end, end: block.start }).some((each) => labelKindOf(segmented, each));
  if (isOpening || !(isInText || isSentence)) return undefined;
  const iso = first.iso ?? nearestWithDay(likeliest.value, first.month, first.day);
  if (iso === null || (first.weekday !== null && first.weekday !== weekdayOf(iso))) return undefined;
  if (first.iso === null && Math.abs(daysBetween(iso, likeliest.value)) > nearDays) return undefined;
  if (first.short && first.weekday === null) return undefined;
  return fieldOf({ ...first, iso }, 'date-heading', first.iso === null);
}

/** "Monday ~8 January 2017~" above "held on Monday 8 January 2018": one of day, month and year is left from other minutes. */
function weekdayFits({ segmented, dates, likeliest }: Choice): FieldAnnotation | undefined {
  const weekday = weekdayBefore(segmented.folded, likeliest.start, segmented.lexicon);
  if (weekday === null || weekday === weekdayOf(likeliest.value)) return undefined;
  const { head, running } = headZoneOf(segmented);
  const { held, next, previous } = meetingMatchers(segmented.lexicon);
  const openings = segmented.layout.blocks.slice(0, head.length).filter((block) => {
    const text = sliceOf(segmented.folded, block);
    return (
      block.start < segmented.head.end && hasPhrase(held, text) && !hasPhrase(next, text) && !hasPhrase(previous, text)
    );
  });
  const others = [...openings, ...running.map(({ span }) => span)].flatMap((span) =>
    headDatesIn(segmented, span, false).slice(0, 1),
  );
  const parts = likeliest.value.split('-');
  const fitting = [...dates, ...others]
    .filter(hasYear)
    .find(
      ({ iso }) => weekdayOf(iso) === weekday && iso.split('-').filter((part, i) => part !== parts[i]).length === 1,
    );
  return fitting && fieldOf(fitting, 'date-weekday');
}
