// Defines annotations: spans of the canonical text with a role. Every source of facts gives these.

import type { FactValues } from '../../schemas/correction.ts';
import type { Evidence } from '../../schemas/evidence.ts';
import type {
  Attachment,
  Attendance,
  AttendanceRole,
  AttendanceStatus,
  Decision,
  Outcome,
  Vote,
} from '../../schemas/record.ts';
import type { NamedVote } from '../parse/votes/ballots.ts';
import type { ItemHeading } from '../segment/items.ts';
import type { Span } from '../text/span.ts';

/** In order of precedence. */
export const annotationSources = ['correction', 'metadata', 'model', 'profile', 'tagger', 'rules'] as const;
export type Source = (typeof annotationSources)[number];

export const meetingFields = ['organization', 'body', 'number', 'date', 'startTime', 'endTime', 'location'] as const;
export type MeetingField = (typeof meetingFields)[number];

export const countedOptions = ['yes', 'no', 'abstain'] as const;
export const voteParts = [...countedOptions, 'mover', 'seconder'] as const;
export type VotePart = (typeof voteParts)[number];

export interface SourcedSpan extends Span {
  readonly source: Source;
  /** 0..1, before calibration. */
  readonly confidence: number;
}

interface Claim extends SourcedSpan {
  /** If given, only these annotations are overruled, instead of all of lower sources that overlap. */
  readonly replaces?: readonly Annotation[] | undefined;
  /** Is listed after the annotations before it, instead of by its position in the text. */
  readonly inOrder?: boolean | undefined;
}

interface FactClaim<Fact> extends Claim {
  /** Only from the rules, which parse a fact while they find it. */
  readonly parsed?: Fact | undefined;
  /** An earlier annotation of the same fact, which gives everything that this one does not state. */
  readonly amends?: FactAnnotation | undefined;
  /** Typed or supplied by a person. With `amends`, nothing else changes. */
  readonly values?: FactValues | undefined;
  /** The values only confirm the fact, so it counts as corrected only if they differ. */
  readonly isReviewed?: boolean | undefined;
}

interface ItemClaim<Fact> extends FactClaim<Fact> {
  /** An offset in the item that the fact belongs to; null for the whole document. By default, its position decides. */
  readonly under?: number | null | undefined;
}

export interface ParsedHeading extends ItemHeading {
  /** The text of an item that only wraps a decision printed before or after the other items. */
  readonly body?: Span | undefined;
}

/** The span is the title. */
export interface HeadingAnnotation extends FactClaim<ParsedHeading>, Pick<ParsedHeading, 'body'> {
  readonly role: 'heading';
  /** Where the heading starts, including its keyword and number. */
  readonly from: number;
  /** Where it ends, if that is after the title. */
  readonly to?: number;
  readonly number: Span | null;
  readonly level: number;
}

export interface DecisionAnnotation extends ItemClaim<Decision> {
  readonly role: 'decision';
  /** The passages of the span that make up the text, if not all of it. */
  readonly passages?: readonly Span[];
  /** Parsed from the text if omitted. */
  readonly outcome?: Outcome;
  /** The recommendation or motion that it decides on, within its item. Searched for if omitted; empty if there is none. */
  readonly operative?: readonly Span[];
}

export interface VoteAnnotation extends ItemClaim<Vote> {
  readonly role: 'vote';
  /** Omitted parts, like an omitted result, are parsed from the text. */
  readonly parts?: Readonly<Partial<Record<VotePart, Span>>>;
  readonly result?: Vote['result'];
  readonly ballots?: readonly NamedVote[];
}

/** The span is the name, or the whole entry. */
export interface AttendeeAnnotation extends FactClaim<Attendance> {
  readonly role: 'attendee';
  readonly status: AttendanceStatus;
  readonly office: AttendanceRole;
}

/** The span is the name. */
export interface AttachmentAnnotation extends ItemClaim<Attachment> {
  readonly role: 'attachment';
}

export interface ParsedField {
  readonly value: string;
  readonly evidence: Evidence[];
}

export interface FieldAnnotation extends FactClaim<ParsedField> {
  readonly role: MeetingField;
  /** Where a typed value is printed, if anywhere. */
  readonly passages?: readonly Span[];
}

export const closedScopes = ['item', 'following', 'document'] as const;

/** Wording that closes business to the public. No annotation opens any. */
export interface ClosedAnnotation extends Claim {
  readonly role: 'closed';
  readonly scope: (typeof closedScopes)[number];
}

export type FactAnnotation =
  | HeadingAnnotation
  | DecisionAnnotation
  | VoteAnnotation
  | AttendeeAnnotation
  | AttachmentAnnotation
  | FieldAnnotation;

export type Role = FactAnnotation['role'];
export type AnnotationOf<R extends Role> = FactAnnotation & { readonly role: R };

/** Removes what lower-ranking sources found in the span in one role. */
interface Rejection extends Claim {
  readonly role: 'not-fact';
  readonly rejects: Role;
}

export type Annotation = FactAnnotation | ClosedAnnotation | Rejection;

/** States that a source's annotations in one role are all there are. */
export function rejectOthers(rejects: Role, source: Source): Annotation {
  return { role: 'not-fact', rejects, source, confidence: 1, start: 0, end: Number.MAX_SAFE_INTEGER };
}

/** Removes one annotation, and none that overlaps it. */
export function reject(annotation: FactAnnotation, source: Source): Annotation {
  return { ...rejectOthers(annotation.role, source), replaces: [annotation] };
}

/** Repeats an annotation in the name of another source. The fact stays as it is. */
export function restated<A extends FactAnnotation>(annotation: A, source: Source): A {
  return {
    ...annotation,
    source,
    amends: annotation,
    values: {},
    replaces: undefined,
    inOrder: false,
    isReviewed: true,
  };
}

/** The name that evidence gives as its rule, such as `profile-decision`. */
export function ruleOf({ source, role }: FactAnnotation): string {
  return `${source}-${role}`;
}
