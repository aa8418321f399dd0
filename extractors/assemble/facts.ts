// Defines the facts of a meeting, from which its record is made.

import type { Closure } from '#schemas/closure.ts';
import type { Issue, IssueCode } from '#schemas/codes.ts';
import type { Dispute } from '#schemas/dispute.ts';
import type { SeenPage, Unpublished } from '#schemas/edits/clearance.ts';
import type { FactRole, Target } from '#schemas/edits/correction.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type {
  AppliedModel,
  ApprovalStatus,
  Attachment,
  Attendance,
  AttendanceChange,
  DocumentKind,
  Item,
  Meeting,
  Outcome,
  Review,
} from '#schemas/record.ts';
import type { Annotation, ClosedAnnotation, FactAnnotation, Role, Source } from '../annotations/annotation.ts';
import type { DetailCandidate } from '../annotations/details.ts';
import type { Region } from '../annotations/regions.ts';
import type { Segmented } from '../outline/model.ts';
import type { FactContext } from '../parse/context.ts';
import type { Span } from '../text/span.ts';
import type { Agreement } from './agreement.ts';
import type { SumVerdict } from './details/amounts/verdicts.ts';
import type { RecordFact } from './record-facts.ts';
import type { SecondaryChange } from './secondary-facts.ts';

export interface MinutesFacts extends SourceNotes {
  readonly segmented: Segmented;
  readonly context: FactContext;
  readonly kind: DocumentKind;
  /** The kind without a user's metadata. */
  readonly shownKind: DocumentKind;
  readonly approvalStatus: ApprovalStatus;
  readonly meeting: Meeting;
  readonly attendance: Attendance[];
  readonly changes: AttendanceChange[];
  readonly items: Item[];
  readonly attachments: Attachment[];
  /** By the id of a decision: where its amounts are printed before any verdict, which must not change a warning. */
  readonly amountsRead: ReadonlyMap<string, Evidence[]>;
  /** The annotation of each fact, by its id or the name of its meeting field. */
  readonly origins: ReadonlyMap<string, FactAnnotation>;
  /** Two printed dates speak for two days, or a date can be read two ways. */
  readonly dateAmbiguous: boolean;
  /** Closing wording that a source found, besides that of the phrase lists. */
  readonly closings: readonly ClosedAnnotation[];
  /** The annotations with a `contradiction` that no higher source has settled, each with the id of its fact, if any. */
  readonly contradictions: readonly { readonly id?: string; readonly annotation: Annotation }[];
}

/** What the sources report besides their annotations. */
export interface SourceNotes {
  /** Overrules the kind that is weighed. */
  readonly kind?: DocumentKind;
  /** The expected number of facts of each role that the tagger rejected wrongly. */
  readonly missed?: Readonly<Partial<Record<Role, number>>>;
  readonly regions?: readonly Region[];
  /** Absent if the tagger is turned off. */
  readonly details?: readonly DetailCandidate[];
  /** The recommendations and motions that the tagger marks. */
  readonly proposals?: readonly Span[];
  /** All passages that the tagger considered as decisions. Absent if it is turned off. */
  readonly readings?: readonly Reading[];
  readonly supplied?: Supplied;
  /** Raised while stored inputs were applied. */
  readonly issues?: readonly Issue[];
  /** What the sources below the highest one had closed. */
  readonly earlier?: EarlierAccess & { readonly below: Source };
  readonly model?: AppliedModel;
  readonly compared?: readonly Compared[];
  /** Where a model says that another meeting starts. */
  readonly openings?: readonly Span[];
  /** Set if a profile was applied. */
  readonly profile?: {
    /** Share of the facts, 0..1, on which the profile and the lower sources disagree. */
    readonly disagreement: number;
    /** The profile's leave-one-out F1, 0..1, if it has one. */
    readonly score: number | null;
  };
  readonly corrections?: AppliedCorrections;
  readonly publication?: Publication;
}

export interface Reading extends Span {
  /** The network's probability of any decision that touches it. */
  readonly touched: number;
  /** With the network's probabilities. */
  readonly outcomes: readonly (readonly [Outcome, number])[];
}

/** A fact of a model, or one of the tagger that the model omits, before any correction. */
export interface Compared {
  readonly fact: RecordFact;
  readonly agreement: Agreement;
  readonly dispute?: Pick<Dispute, 'fields' | 'readings'>;
}

export interface AppliedCorrections extends Pick<Review, 'status' | 'unanchored'> {
  readonly changes: readonly (Pick<Target, 'role' | 'values' | 'before'> & {
    op: string;
    passages: readonly Span[];
    under?: number | null | undefined;
  })[];
  readonly secondary: readonly SecondaryChange[];
  readonly verdicts: readonly SumVerdict[];
  /** The facts before any correction. */
  readonly uncorrected: MinutesFacts;
  readonly access: readonly AccessChange[];
  readonly dismissals: readonly Dismissal[];
}

/** The masks and clearances that are in force. */
export interface Publication {
  readonly masks: NonNullable<Review['masks']>;
  readonly areas: NonNullable<Review['maskedAreas']>;
  readonly quotes: string[];
  readonly doubts: NonNullable<Review['doubtfulMatches']>;
  /** Numbers of corrections. */
  readonly lost: number[];
  /** Suggested masks that a reviewer has dismissed. */
  readonly dismissed: Span[];
  readonly clearances: Clearance[];
  /** Numbers of the reviews that are no clearance. */
  readonly plainReviews: number[];
  /** Numbers of pages. */
  readonly released: number[];
  /** Null unless the meeting is part of a volume. */
  readonly range: MeetingRange | null;
}

/** Closes or opens the items (role `heading`) or attachments in a span. */
export interface AccessChange extends Span {
  readonly op: 'close' | 'open';
  readonly role: string;
}

/** What a draft closed, in terms that hold for any outline. */
export interface EarlierAccess {
  readonly closures: readonly PlacedClosure[];
  /** The items that were not public. */
  readonly closed: readonly Span[];
  /** Also those that were possibly closed. */
  readonly withheld: readonly Span[];
  /** Of all items and attachments, since a reviewer may close one and then replace it. */
  readonly titles: readonly (Pick<Item, 'title'> & Printed)[];
  readonly attachments: readonly (Pick<Attachment, 'name' | 'reference' | 'public'> & Printed)[];
}

export interface Printed {
  readonly evidence: readonly Span[];
}

export interface PlacedClosure extends Pick<Closure, 'scope' | 'evidence'> {
  readonly closed: readonly Span[];
  readonly suspected: readonly Span[];
}

/** A `clear` or a `review`. Those of earlier releases say what was withheld instead of what was seen, or neither. */
export interface Clearance extends MeetingRange {
  readonly op: 'clear' | 'review';
  /** It was given for an earlier version of the meeting. */
  readonly isCarried?: boolean;
  readonly seen?: readonly SeenPage[] | undefined;
  readonly unpublished?: Unpublished | undefined;
}

/** Of an issue (`code`) or a suggestion (`role`), with its anchors resolved. */
export interface Dismissal {
  readonly code?: IssueCode | undefined;
  readonly role?: FactRole | undefined;
  readonly path?: string | undefined;
  readonly passages: readonly Span[];
}
