// Finds who decided an extract, and when: in its decision's label, or else in the page's header or footer.
import type { Segmented } from '#extractors/outline/model.ts';
import { meetingHeads } from '#extractors/parse/history/heads.ts';
import type { HeadZone } from '#extractors/parse/meeting/head-zone.ts';
import { headDatesIn } from '#extractors/parse/meeting/printed-dates.ts';
import { meetingThresholds as t } from '#extractors/parse/meeting/thresholds.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { ClaimedValue } from './claims.ts';
import type { HeadField } from './head-fields.ts';
import { type MeetingDate, meetingDateOf } from './meeting-date.ts';
import { type MeetingNames, meetingNamesOf } from './meeting-names.ts';
import { inNominative } from './plain-names.ts';

/** The rule of the fields that the label gives. */
export const extractLabelRule = 'extract-label';

export function meetingOfExtract(
  segmented: Segmented,
  zone: HeadZone,
  fields: readonly HeadField[],
): { date: MeetingDate; names: MeetingNames } {
  const { layout, items, extract } = segmented;
  const isOutside = ({ start }: Span): boolean => start < segmented.head.end || start >= segmented.tail.start;
  const own = fields.filter(({ value }) => isOutside(value));
  // Without its sections, the item offers no names and dates of its own.
  const page = { ...segmented, items: items.map((item) => ({ ...item, sections: [] })) };
  const [date, names] = [meetingDateOf(page, zone, own, []), meetingNamesOf(page, zone, own, [])];
  const labelled = (value: string, spans: readonly Span[]): ClaimedValue<string> => {
    const strength = t.strength.label;
    return { value, confidence: strength, claims: [{ value, spans, strength, rule: extractLabelRule }] };
  };
  // Directly below "Approved.", the date of a footer would pass for that of a stamp.
  const footer = { start: extract?.footer ?? layout.bodyEnd, end: layout.bodyEnd };
  const head = extract?.head ?? (date.verdict ? undefined : meetingHeads(footer, segmented).find(({ body }) => body));
  const day = head && headDatesIn(segmented, head, true).find(({ iso }) => iso);
  return {
    date: day?.iso ? { verdict: labelled(day.iso, day.printed), rival: null } : date,
    names: head?.body
      ? { ...names, body: inNominative(labelled(sliceOf(layout.text, head.body), [head.body]), segmented) }
      : names,
  };
}
