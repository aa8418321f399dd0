// Keeps the cells of a web page's table of items, and the fields of a case, out of the attendance.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { overlaps } from '#extractors/text/span.ts';
import { wordsIn } from '#extractors/text/word-changes.ts';
import type { Reading } from '../constraints.ts';
import { filedFormsIn } from '../regions/forms.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** "Name: ~Heron Park Benches~": a cell that is typeset after the head of its column describes the item. */
export function itemCellIsNoPerson(readings: readonly Attendee[], { rules }: Tagging): readonly Attendee[] {
  const { layout } = rules.segmented;
  const heads = new Set(layout.info.typeset?.repeatedWords);
  if (heads.size === 0) return readings;
  return readings.filter((each) => {
    const label = wordsIn(/^[^:]{1,60}:/.exec(linesIn(layout, each)[0]?.text ?? '')?.[0] ?? '');
    return label.length === 0 || !label.every(({ key }) => heads.has(key));
  });
}

/** "File: 31/104⏎Applicant: ~Ida Lund~⏎Decision: Granted": unless the rules read a list of attendees there. */
export function partyToCaseIsNoAttendee(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const unconfirmed = readings.filter(({ candidate }) => candidate?.agreement === 0);
  if (unconfirmed.length === 0) return readings;
  const forms = filedFormsIn(tagging);
  return readings.filter((each) => !unconfirmed.includes(each) || !forms.some((form) => overlaps(form, each)));
}
