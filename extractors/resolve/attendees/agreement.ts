// Checks what sentences say about absences against the list of attendance.
//
//   Present: Ann Holm, Bo Ek, Ida Lund
//   4. Newsletter      Bo apologises, as he has fallen behind with it.       <- he stays present
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { regionAt } from '#extractors/annotations/regions.ts';
import { withinLine } from '#extractors/annotations/spans.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { absencesIn } from '#extractors/parse/people/absences.ts';
import { attendeeFinder, nameOf } from '#extractors/parse/people/entries.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import { occasionOf } from '#extractors/parse/people/occasions.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { overlaps, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** From this many names, a sentence such as "Present were …" is a list. */
const minEnumerated = 3;

const isAway = ({ status }: Pick<Attendee, 'status'>): boolean => status === 'absent' || status === 'excused';
const isSentence = ({ rule }: Mention): boolean => rule === 'attendance-sentence';

/** A sentence right beside the list may state its exceptions, so only one further on gives way. */
export function listOutweighsSentence(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  if (!readings.some(isAway)) return readings;
  const { segmented, reading } = tagging.rules;
  const find = attendeeFinder(readings, segmented);
  const mentionsOf = Map.groupBy(reading.mentions, ({ person }) => find(person.name));
  const lists = Map.groupBy(reading.mentions, ({ list }) => list);
  const isListed = (mention: Mention): boolean =>
    !isAway(mention) &&
    mention.of !== 'roster' &&
    (!isSentence(mention) || (lists.get(mention.list)?.length ?? 0) >= minEnumerated);
  return readings.map((attendee) => {
    const mentions = mentionsOf.get(attendee) ?? [];
    const listed = mentions.find((each) => isListed(each) && regionAt(tagging, 'roster', each.person.nameSpan));
    if (!isAway(attendee) || !listed) return attendee;
    const absences = mentions.filter(isAway);
    if (absences.length === 0 || !absences.every((each) => isInPassing(each, listed, tagging))) return attendee;
    const message = `${nameOf(attendee, segmented)} is listed as present, but a later sentence may report an absence. The list was followed.`;
    return { ...attendee, status: listed.status, contradiction: { code: 'ATTENDANCE_CONTRADICTION', message } };
  });
}

/** The sentence has another clause or is about another day, or a heading or a paragraph without attendees lies before it. */
function isInPassing(absence: Mention, listed: Mention, tagging: Tagging): boolean {
  const { segmented, reading } = tagging.rules;
  const { nameSpan } = absence.person;
  const [, first = '', aside = '', next] =
    /^([^.,;:]{0,60}), (\p{Ll}[^,]{1,80})(, \p{Ll}{1,20} \p{Ll})?/u.exec(
      segmented.layout.text.slice(nameSpan.end, nameSpan.end + 150),
    ) ?? [];
  const [start, [opening = '']] = [nameSpan.end + first.length, aside.split(' ')];
  const { attendance, presence } = segmented.lexicon.language;
  // "Bo Ek, who was ~absent~ in April, abstained", "Bo Ek had sent apologies, ~but~ came"
  const goesOn =
    presence.but.includes(opening) ||
    (next !== undefined &&
      (attendance.relatives.includes(opening) ||
        absencesIn({ start, end: start + aside.length + 2 }, segmented).length > 0));
  const isOnList = listed.rule !== 'office-holder';
  if (isSentence(absence) && isOnList && (goesOn || occasionOf(nameSpan, segmented) === 'meeting')) return true;
  // A template repeats the absentees under each item.
  const line = sliceOf(segmented.layout.text, withinLine(segmented.layout.text, nameSpan, t.nameReach));
  const repeats = segmented.layout.text.split(line).length - 1;
  if (repeats > 1 && repeats >= t.wholeAbsenceShare * segmented.items.length) return false;
  const prose = segmented.layout.blocks.filter(
    (block) => !reading.mentions.some(({ person }) => overlaps(block, person.span)),
  );
  return (
    isSentence(absence) &&
    [...accepted(tagging, 'heading'), ...prose].some(
      ({ start }) => listed.person.span.end <= start && start < absence.person.span.start,
    )
  );
}
