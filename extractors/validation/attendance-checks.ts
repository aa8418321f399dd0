// Reports entries of an attendance list that were not read as a person.
import type { Issue } from '#schemas/codes.ts';
import type { MinutesFacts } from '../assemble/facts.ts';
import { issueOf } from '../assemble/issues.ts';
import { mayBeName } from '../languages/names/name-gaps.ts';
import { listParts } from '../languages/names/names.ts';
import { evidenceOf } from '../layout/evidence.ts';
import { sliceOf } from '../text/span.ts';

/** Maximum characters between two attendees of one list. */
const maxGap = 60;

/** Looks between consecutive attendees for text that resembles a name. */
export function unparsedAttendeeIssues({ attendance, segmented: { layout, lexicon } }: MinutesFacts): Issue[] {
  const entries = attendance.flatMap(({ evidence }) => evidence).toSorted((a, b) => a.start - b.start);
  return entries.flatMap(({ end: start }, i) => {
    const end = entries[i + 1]?.start ?? start;
    if (end <= start || end - start > maxGap || /[:\t]/u.test(layout.text.slice(start, end))) return [];
    return listParts(layout.text, { start, end }, lexicon).flatMap((part) => {
      if (part.kind !== 'other' && part.kind !== 'aside') return [];
      const printed = sliceOf(layout.text, part.span);
      if (!/^\p{Lu}\S{0,40} \p{Lu}/u.test(printed) || !mayBeName(printed)) return [];
      const message = `"${printed}" is in the attendance list, but was not read as a name.`;
      return [
        issueOf('NAME_UNRESOLVED', 'info', '/attendance', message, evidenceOf(layout, part.span, 'attendance-list')),
      ];
    });
  });
}
