// Defines annotations: spans of the canonical text with a role. They say where a fact is and never carry its text.

import type { AttendanceRole, AttendanceStatus, Outcome, Vote } from '../../schemas/record.ts';
import type { NamedVote } from '../facts/votes/ballots.ts';
import type { Span } from '../text/span.ts';

/** In order of precedence. All of them outrank the rules. */
export const annotationSources = ['correction', 'model', 'profile'] as const;

export const meetingFields = ['organization', 'body', 'number', 'date', 'startTime', 'endTime', 'location'] as const;
export type MeetingField = (typeof meetingFields)[number];

export const countedOptions = ['yes', 'no', 'abstain'] as const;
export const voteParts = [...countedOptions, 'mover', 'seconder'] as const;
export type VotePart = (typeof voteParts)[number];

export interface SourcedSpan extends Span {
  readonly source: (typeof annotationSources)[number];
  /** 0..1, before calibration. */
  readonly confidence: number;
}

export interface ItemSpan extends SourcedSpan {
  /** An offset in the item that the fact belongs to, if it is printed elsewhere; null for the whole document. */
  readonly under?: number | null;
}

/** The span is the title. */
export interface HeadingAnnotation extends SourcedSpan {
  readonly role: 'heading';
  /** Where the heading starts, including its keyword and number. */
  readonly from: number;
  readonly number: Span | null;
  readonly level: number;
}

export interface DecisionAnnotation extends ItemSpan {
  readonly role: 'decision';
  /** The passages of the span that make up the text, if not all of it. */
  readonly passages?: readonly Span[];
  /** Parsed from the text if omitted. */
  readonly outcome?: Outcome;
}

export interface VoteAnnotation extends ItemSpan {
  readonly role: 'vote';
  /** Omitted parts, like an omitted result, are parsed from the text. */
  readonly parts?: Readonly<Partial<Record<VotePart, Span>>>;
  readonly result?: Vote['result'];
  readonly ballots?: readonly NamedVote[];
}

/** The span is the name. */
export interface AttendeeAnnotation extends SourcedSpan {
  readonly role: 'attendee';
  readonly status: AttendanceStatus;
  readonly office: AttendanceRole;
}

/** The span is the name. */
export interface AttachmentAnnotation extends ItemSpan {
  readonly role: 'attachment';
}

export interface FieldAnnotation extends SourcedSpan {
  readonly role: MeetingField;
}

/** Closes every item that the span touches to the public. */
interface ClosedAnnotation extends SourcedSpan {
  readonly role: 'closed';
}

export type FactAnnotation =
  | HeadingAnnotation
  | DecisionAnnotation
  | VoteAnnotation
  | AttendeeAnnotation
  | AttachmentAnnotation
  | FieldAnnotation;

/** Removes what lower-ranking sources found in the span in one role. */
interface Rejection extends SourcedSpan {
  readonly role: 'not-fact';
  readonly rejects: FactAnnotation['role'];
}

export type Annotation = FactAnnotation | ClosedAnnotation | Rejection;

/** States that a source's annotations in one role are all there are. */
export function rejectOthers(rejects: FactAnnotation['role'], source: SourcedSpan['source']): Annotation {
  return { role: 'not-fact', rejects, source, confidence: 1, start: 0, end: Number.MAX_SAFE_INTEGER };
}
