// The segmented document → all its facts with their evidence.

import type { Issue } from '../../schemas/codes.ts';
import type {
  AppliedModel,
  ApprovalStatus,
  Attachment,
  Attendance,
  AttendanceChange,
  DocumentKind,
  Item,
  Meeting,
  Review,
} from '../../schemas/record.ts';
import type { Supplied } from '../../schemas/supplied.ts';
import type { ItemSegment, SectionSegment, Segmented } from '../segment/model.ts';
import { pageAt } from '../segment/segment.ts';
import { evidenceOf, pageEvidenceOf, type Span, sliceOf, startOf } from '../text/span.ts';
import { type AttachmentFacts, attachmentsOf } from './attachments/attachments.ts';
import { withEnclosureLines } from './attachments/enclosure-lines.ts';
import { type AttendanceFacts, attendanceOf } from './attendance/attendance.ts';
import { personFinder } from './attendance/people/person-finder.ts';
import { quorumOf } from './attendance/sentences/quorum.ts';
import type { FactContext } from './context.ts';
import { decisionsOf } from './decisions/decisions.ts';
import { handlingOf } from './handling/handling.ts';
import { itemMetaOf } from './handling/item-meta.ts';
import { approvalStatusOf, meetingOf } from './meeting/meeting.ts';
import { withParentFacts } from './parent-facts.ts';
import { withParticipants, withPresence } from './presence.ts';
import { withUnheadedDecisions } from './unheaded-decisions.ts';
import { withConsentVotes } from './votes/consent.ts';
import { voteColumnsIn } from './votes/vote-columns.ts';

export interface MinutesFacts {
  readonly segmented: Segmented;
  readonly context: FactContext;
  readonly kind: DocumentKind;
  readonly approvalStatus: ApprovalStatus;
  readonly meeting: Meeting;
  readonly attendance: Attendance[];
  readonly changes: AttendanceChange[];
  readonly participants: AttendanceFacts['participants'];
  readonly items: Item[];
  readonly attachments: Attachment[];
  /** Two printed dates speak for two days, or a date can be read two ways. */
  readonly dateAmbiguous: boolean;
  /** Spans of attendance statements, for coverage. */
  readonly statements: readonly Span[];
  readonly supplied?: Supplied;
  /** Raised while stored inputs were applied. */
  readonly issues?: readonly Issue[];
  /** The facts of the rules alone, if stored inputs were applied. */
  readonly rules?: MinutesFacts;
  readonly model?: AppliedModel;
  /** Set if a profile was applied. */
  readonly profile?: {
    /** The facts without it. */
    readonly rules: MinutesFacts;
    /** Share of the facts, 0..1, on which the profile and the rules disagree. */
    readonly disagreement: number;
    /** The profile's leave-one-out F1, 0..1, if it has one. */
    readonly score: number | null;
  };
  readonly corrections?: AppliedCorrections;
}

export interface AppliedCorrections extends Pick<Review, 'status' | 'unanchored'> {
  /** The facts without them. */
  readonly before: MinutesFacts;
  readonly access: readonly AccessChange[];
}

/** Closes or opens the items (role `heading`) or attachments in a span. */
export interface AccessChange extends Span {
  readonly op: 'close' | 'open';
  readonly role: string;
}

/** Reads all facts. Pure. */
export function extractFacts(printed: Segmented): MinutesFacts {
  const { meeting, dateAmbiguous } = meetingOf(printed);
  const segmented = withEnclosureLines(withUnheadedDecisions(printed, meeting));
  const { attendance, changes, statements, participants } = attendanceOf(segmented);
  const context: FactContext = {
    personId: personFinder(attendance),
    attendanceStatements: statements,
    meetingDate: meeting.date,
    bodies: [meeting.body, meeting.organization].filter((name) => name !== null),
    voteColumns: voteColumnsIn(segmented.layout, segmented.lexicon),
  };
  const attachments = attachmentsOf(segmented, segmented.layout.info.attachmentsEmbedded);
  const items = withParentFacts(
    segmented.items.map((item, index) => itemOf(segmented, item, index, attachments, context)),
    (span) => startOf(segmented.layout, span),
  );
  const withRole = (role: Attendance['role']) => attendance.find((person) => person.role === role)?.id ?? null;
  return {
    segmented,
    context,
    kind: segmented.kind,
    approvalStatus: approvalStatusOf(segmented),
    meeting: { ...meeting, chair: withRole('chair'), secretary: withRole('secretary'), quorum: quorumOf(segmented) },
    attendance,
    changes,
    participants,
    items: withParticipants(
      withPresence(withConsentVotes(items, segmented.lexicon), attendance, changes),
      attendance,
      participants,
    ),
    attachments: attachments.document,
    dateAmbiguous,
    statements,
  };
}

function itemOf(
  segmented: Segmented,
  item: ItemSegment,
  index: number,
  attachments: AttachmentFacts,
  context: FactContext,
): Item {
  const { layout } = segmented;
  const isAgenda = segmented.kind === 'agenda';
  const { decisions, votes } = isAgenda ? { decisions: [], votes: [] } : decisionsOf(item, segmented, context);
  return {
    id: item.id,
    number: item.number,
    order: index + 1,
    level: item.level,
    parent: item.parent,
    title: sliceOf(layout.text, item.title),
    ...itemMetaOf(item, segmented),
    sections: item.sections.map((section) => sectionOf(segmented, section)),
    decisions,
    votes,
    attachments: attachments.items.get(item.id) ?? [],
    ...handlingOf(item, segmented, context.meetingDate),
    recusals: [],
    presentIds: null,
    pageStart: pageAt(layout, item.heading.start),
    pageEnd: pageAt(layout, Math.max(item.heading.start, item.body.end - 1)),
    confidence: item.confidence,
    evidence: headingEvidence(segmented, item),
  };
}

/** Of the heading; where that is a number alone, also of its title, which stands in the agenda above. */
function headingEvidence({ layout }: Segmented, { heading, title, rule }: ItemSegment): Item['evidence'] {
  const inside = title.start >= heading.start && title.end <= heading.end;
  return [heading, ...(inside ? [] : [title])].flatMap((span) => evidenceOf(layout, span, rule ?? 'item-chain'));
}

function sectionOf(segmented: Segmented, section: SectionSegment): Item['sections'][number] {
  const { layout } = segmented;
  return {
    role: section.role,
    heading: section.heading ? sliceOf(layout.text, section.heading).replace(/\s?:$/u, '') : null,
    text: layout.text.slice(section.body.start, section.body.end),
    evidence: pageEvidenceOf(layout, section.body, 'section'),
  };
}
