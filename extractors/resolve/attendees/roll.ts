// Checks the names that only the network has found against the attendance lists.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { regionAt } from '#extractors/annotations/regions.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { attendeeFinder, nameOf } from '#extractors/parse/people/entries.ts';
import { occasionOf } from '#extractors/parse/people/occasions.ts';
import { remarksIn } from '#extractors/parse/people/remarks.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import type { Reading } from '../constraints.ts';

type Attendee = Reading<AttendeeAnnotation>;

const isAway = ({ status }: Attendee): boolean => status === 'absent' || status === 'excused';

/**
 * In the business below a roster, a name adds nobody who is on it, and nobody from another meeting or a single vote.
 * After the opening items, an absence needs a word that says so.
 */
export function rollHasLastWord(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  const { segmented } = tagging.rules;
  const headings = accepted(tagging, 'heading');
  const roll = readings.filter((each) => regionAt(tagging, 'roster', each));
  const onRoll = attendeeFinder(roll, segmented);
  const from = Math.max(roll[0]?.end ?? Infinity, headings[0]?.start ?? Infinity);
  return readings.filter((each) => {
    if (!each.entry && isAway(each) && occasionOf(each, segmented) === 'vote') return false;
    if (each.entry || each.start < from || roll.includes(each)) return true;
    if (onRoll(nameOf(each, segmented)) || occasionOf(each, segmented)) return false;
    if (tagging.isAdapted || !isAway(each) || each.start < (headings[t.openingItems]?.start ?? Infinity)) return true;
    const near = { start: Math.max(0, each.start - t.nameReach), end: each.end + t.nameReach };
    return remarksIn(segmented.layout.text, near, segmented.lexicon).some(({ meaning }) => meaning !== 'present');
  });
}
