// Runs the rules on a segmented document, and gives what they find as annotations.
import { type FactAnnotation, type HeadingAnnotation, meetingFields } from '../../annotations/annotation.ts';
import { annotationOf } from '../../annotations/from-facts.ts';
import { hull } from '../../annotations/spans.ts';
import { assemble } from '../../assemble/assemble.ts';
import type { Draft, RuleReading } from '../../assemble/draft.ts';
import { personFinder } from '../../parse/people/person-finder.ts';
import { voteColumnsIn } from '../../parse/votes/vote-columns.ts';
import type { Segmented } from '../../segment/model.ts';
import { withEnclosureLines } from '../../segment/sections/enclosure-lines.ts';
import { attendanceOf } from './attendance/attendance.ts';
import { quorumOf } from './attendance/sentences/quorum.ts';
import { withUnheadedDecisions } from './decisions/unheaded-decisions.ts';
import { attachmentAnnotations, decisionsAndVotes } from './item-facts.ts';
import { approvalStatusOf, type MeetingHead, meetingOf } from './meeting/meeting.ts';

/** The facts of the rules alone. Their annotations are in `input`. Pure. */
export function extractFacts(printed: Segmented): Draft {
  const reading = readingOf(printed);
  const { segmented, meeting, attendance } = reading;
  const found: FactAnnotation[] = [
    ...fieldAnnotations(meeting),
    ...headingAnnotations(segmented, printed),
    ...attendance.map((parsed) => ({ ...annotationOf.attendee(parsed, 'rules'), parsed })),
    ...attachmentAnnotations(segmented),
    ...segmented.items.flatMap((item, i) => decisionsAndVotes(item, i, reading)),
  ];
  return assemble({ reading, annotations: found.map((each) => ({ ...each, inOrder: true })), notes: {} });
}

function readingOf(printed: Segmented): RuleReading {
  const { meeting, dateAmbiguous } = meetingOf(printed);
  const segmented = withEnclosureLines(withUnheadedDecisions(printed, meeting));
  const people = attendanceOf(segmented);
  return {
    ...people,
    segmented,
    meeting,
    dateAmbiguous,
    approvalStatus: approvalStatusOf(segmented),
    quorum: quorumOf(segmented),
    context: {
      personId: personFinder(people.attendance),
      attendanceStatements: people.statements,
      meetingDate: meeting.date,
      bodies: [meeting.body, meeting.organization].filter((name) => name !== null),
      voteColumns: voteColumnsIn(segmented.layout, segmented.lexicon),
    },
  };
}

function fieldAnnotations(meeting: MeetingHead): FactAnnotation[] {
  return meetingFields.flatMap((role) => {
    const [value, evidence = [], confidence = 0] = [meeting[role], meeting.evidence[role], meeting.confidence[role]];
    return value === null
      ? []
      : [{ ...hull(evidence), role, source: 'rules', confidence, parsed: { value, evidence } }];
  });
}

/** `printed` lacks the items that only wrap a decision. */
function headingAnnotations({ items }: Segmented, printed: Segmented): HeadingAnnotation[] {
  const previousEnds = new Map(printed.items.map(({ heading }, i) => [heading, printed.items[i - 1]?.body.end]));
  return items.map((item) => {
    const { id: _id, parent: _parent, body, sections: _sections, ...heading } = item;
    const start = Math.min(item.heading.start, previousEnds.get(item.heading) ?? Infinity);
    const inText = body.start < item.heading.end && { textStart: body.start };
    const stray = !previousEnds.has(item.heading) && { body };
    return { ...annotationOf.heading(item, 'rules'), ...stray, parsed: { ...heading, ...inText, ...stray, start } };
  });
}
