// The assembler: turns the annotations of all sources into facts, and derives their evidence.

import { statusColumn } from '#schemas/edits/supplied.ts';
import type { Attendance } from '#schemas/record.ts';
import type { Annotation, FactAnnotation } from '../annotations/annotation.ts';
import { merge } from '../annotations/merge.ts';
import { barredSpans } from '../annotations/regions.ts';
import { byStart, overlap } from '../annotations/spans.ts';
import { participationOf } from '../parse/people/participants.ts';
import { buildAttachments } from './attachments.ts';
import { buildAttendance } from './attendance.ts';
import { buildFacts } from './build.ts';
import { buildChanges } from './changes.ts';
import { entryTest, withConsentVotes } from './consent.ts';
import { withKinds } from './decision-kinds/decision-kinds.ts';
import { decisionBuilder } from './decisions.ts';
import { withDetails } from './details/details.ts';
import type { Annotated, Draft } from './draft.ts';
import { withEntryVotes } from './entry-votes.ts';
import { buildItems } from './items.ts';
import { shownKindOf } from './kind/shown-kind.ts';
import { buildMeeting } from './meeting.ts';
import { outlineOf } from './outline.ts';
import { answeredItems, placeFacts } from './placement.ts';
import { withPresence } from './presence.ts';
import { withSecondaryChange } from './secondary-facts.ts';
import { withTellingTitle } from './titles.ts';
import { voteBuilder } from './votes.ts';

const drafts = new WeakMap<Annotated, Draft>();

/** Pure. The same object is assembled only once. */
export function assemble(input: Annotated): Draft {
  return drafts.getOrInsertComputed(input, () => draftOf(input));
}

function draftOf(input: Annotated): Draft {
  const { reading, annotations, notes } = input;
  const { regions = [] } = notes;
  const outline = outlineOf(input);
  const { segmented } = outline;
  const { meeting, dateAmbiguous, origins: fields } = buildMeeting(input);
  const people = buildAttendance(annotations, segmented);
  const { attendance } = people;
  const formerId = notes.corrections?.uncorrected.context.personId;
  const scope = { segmented, context: { ...reading.context, personId: people.personId, formerId } };
  const changes = buildChanges(input, scope, attendance);
  const { participants } = participationOf(segmented, reading.mentions, 0, barredSpans(regions, 'attendee'));
  const placed = placeFacts(
    buildItems(
      outline,
      {
        ...reading.context,
        meetingDate: meeting.date,
        decisions: merge(annotations, 'decision').toSorted(byStart),
        mapped: regions.filter(({ kind, isSetApart }) => kind === 'history' && isSetApart),
      },
      notes.earlier?.closed,
    ),
    {
      decisions: buildFacts(annotations, decisionBuilder(scope)),
      votes: buildFacts(annotations, voteBuilder(scope)),
      attachments: buildAttachments(annotations, segmented),
    },
    segmented,
  );
  const {
    items: detailed,
    sums,
    amountsRead,
  } = withDetails(
    placed.items,
    new Map(placed.origins),
    { ...scope, attendance },
    barredSpans(regions, 'detail'),
    notes,
  );
  const isEntry = entryTest(notes.corrections?.uncorrected.items);
  const answered = new Set(placed.origins.flatMap(([id, annotation]) => (answeredItems(annotation) ? [id] : [])));
  const voted = withConsentVotes(detailed, segmented.lexicon, isEntry, ({ id }) => answered.has(id));
  const titled = withEntryVotes(voted, scope).map((item, i) =>
    segmented.items[i] ? withTellingTitle(item, segmented.items[i], scope) : item,
  );
  const items = withKinds(titled, new Map(placed.origins), segmented.lexicon);
  const shownKind = shownKindOf({ meeting, attendance, items }, segmented, notes);
  const holder = (role: Attendance['role']): string | null => {
    const holders = attendance.filter((each) => each.role === role);
    return (holders.find(({ status }) => status !== 'absent' && status !== 'excused') ?? holders[0])?.id ?? null;
  };
  const byId = (facts: readonly { id: string }[], origins: readonly FactAnnotation[]) =>
    facts.flatMap(({ id }, i) => (origins[i] ? [[id, origins[i]] as const] : []));
  const origins = new Map([
    ...fields.map((field) => [field.role, field] as const),
    ...byId(attendance, people.origins),
    ...byId(items, outline.headings),
    ...placed.origins,
  ]);
  const corrected = (notes.corrections?.secondary ?? []).reduce(withSecondaryChange, {
    meeting: { ...meeting, chair: holder('chair'), secretary: holder('secretary'), quorum: reading.quorum },
    attendance,
    attendanceChanges: changes,
    items,
  });
  return {
    ...notes,
    ...scope,
    kind: notes.supplied?.documentKind ?? shownKind,
    shownKind,
    approvalStatus: notes.supplied?.extra?.[statusColumn] === 'draft' ? 'draft' : reading.approvalStatus,
    meeting: corrected.meeting,
    attendance,
    changes: corrected.attendanceChanges,
    items: withPresence(corrected.items, attendance, corrected.attendanceChanges, participants, segmented.lexicon),
    attachments: placed.attachments,
    amountsRead,
    dateAmbiguous,
    closings: annotations.filter((each) => each.role === 'closed'),
    contradictions: contradictionsOf(annotations, origins),
    input,
    origins,
    sums,
  };
}

function contradictionsOf(annotations: readonly Annotation[], origins: Draft['origins']): Draft['contradictions'] {
  const standing = [...origins].map(([id, annotation]) => ({ id, annotation }));
  const isOpen = (dropped: Annotation): boolean =>
    dropped.role === 'not-fact' &&
    dropped.contradiction !== undefined &&
    !standing.some(({ annotation }) => annotation.role === dropped.rejects && overlap(annotation, dropped) > 0);
  return [
    ...standing.flatMap(({ id, annotation }) => {
      let read = annotation;
      // A correction of the role leaves an unknown status in doubt.
      while (annotation.role === 'attendee' && annotation.status === 'unknown' && read.amends) read = read.amends;
      return read.contradiction && !read.amends ? { id, annotation: read } : [];
    }),
    ...annotations.filter(isOpen).map((annotation) => ({ annotation })),
  ];
}
