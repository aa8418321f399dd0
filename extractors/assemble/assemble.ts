// The assembler: turns the annotations of all sources into facts, and derives their evidence.
import type { Attendance, Vote } from '../../schemas/record.ts';
import type { FactAnnotation } from '../annotations/annotation.ts';
import { itemSpan, overlap } from '../annotations/spans.ts';
import type { ItemSegment } from '../segment/model.ts';
import { buildAttachments } from './attachments.ts';
import { buildAttendance, type People } from './attendance.ts';
import { buildFacts } from './build.ts';
import { buildChanges } from './changes.ts';
import { withConsentVotes } from './consent.ts';
import { decisionBuilder } from './decisions.ts';
import { withDetails } from './details/details.ts';
import type { Annotated, Draft, Scope } from './draft.ts';
import { buildItems } from './items.ts';
import { buildMeeting } from './meeting.ts';
import { outlineOf } from './outline.ts';
import { type ItemFacts, placeFacts } from './placement.ts';
import { withParticipants, withPresence } from './presence.ts';
import { voteBuilder } from './votes.ts';

const drafts = new WeakMap<Annotated, Draft>();

/** Pure. The same object is assembled only once. */
export function assemble(input: Annotated): Draft {
  const draft = drafts.get(input) ?? draftOf(input);
  drafts.set(input, draft);
  return draft;
}

function draftOf(input: Annotated): Draft {
  const { reading, annotations, notes } = input;
  const outline = outlineOf(input);
  const { segmented } = outline;
  const { meeting, dateAmbiguous, origins: fields } = buildMeeting(input, segmented);
  const people = buildAttendance(input, segmented);
  const { attendance } = people;
  const { changes, participants } = buildChanges(reading, people, segmented);
  const context = { ...reading.context, personId: people.personId };
  const placed = placeFacts(
    buildItems(outline, meeting.date, notes.earlier?.closed ?? []),
    buildItemFacts(input, { segmented, context }, people),
    segmented,
  );
  const items = withConsentVotes(
    withDetails(placed.items, new Map(placed.origins), { segmented, context, attendance }),
    segmented.lexicon,
  );
  const decides = segmented.kind === 'agenda' && items.some(({ decisions }) => decisions.length > 0);
  const holder = (role: Attendance['role']): string | null => attendance.find((each) => each.role === role)?.id ?? null;
  const byId = (facts: readonly { id: string }[], origins: readonly (FactAnnotation | undefined)[]) =>
    facts.flatMap(({ id }, i) => (origins[i] ? [[id, origins[i]] as const] : []));
  return {
    ...notes,
    segmented,
    context,
    kind: notes.kind ?? (decides ? 'minutes' : segmented.kind),
    approvalStatus: reading.approvalStatus,
    meeting: { ...meeting, chair: holder('chair'), secretary: holder('secretary'), quorum: reading.quorum },
    attendance,
    changes,
    participants,
    items: withParticipants(withPresence(items, attendance, changes), attendance, participants),
    attachments: placed.attachments,
    dateAmbiguous,
    statements: reading.statements,
    closings: annotations.filter((each) => each.role === 'closed'),
    input,
    origins: new Map([
      ...fields.map((field) => [field.role, field] as const),
      ...byId(attendance, people.origins),
      ...byId(
        items,
        outline.headings.map(([latest]) => latest),
      ),
      ...placed.origins,
    ]),
  };
}

function buildItemFacts({ annotations }: Annotated, scope: Scope, people: People): ItemFacts {
  const relinked = (vote: Vote): Vote => ({
    ...vote,
    ballots: vote.ballots.map((ballot) => ({
      ...ballot,
      person: people.isUnchanged ? ballot.person : (people.newId(ballot.person) ?? people.personId(ballot.name)),
    })),
  });
  const isUnread = (item: ItemSegment): boolean =>
    !annotations.some(
      (each) => each.source === 'rules' && each.role === 'decision' && overlap(each, itemSpan(item)) > 0,
    );
  return {
    decisions: buildFacts(annotations, decisionBuilder(scope)),
    votes: buildFacts(annotations, voteBuilder(scope, relinked, isUnread)),
    attachments: buildAttachments(annotations, scope.segmented),
  };
}
