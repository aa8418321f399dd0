// The input and the output of the assembler.
import type { Meeting } from '#schemas/record.ts';
import type { Annotation } from '../annotations/annotation.ts';
import type { Segmented } from '../outline/model.ts';
import type { Movement } from '../parse/people/changes.ts';
import type { Mention } from '../parse/people/mentions.ts';
import type { Span } from '../text/span.ts';
import type { Sum } from './details/amounts/states.ts';
import type { MinutesFacts, SourceNotes } from './facts.ts';

export interface LocatedValue<Value> {
  readonly value: Value;
  readonly passages: readonly Span[];
  readonly rule: string;
  readonly confidence: number;
}

type OtherField = 'classification' | 'title' | 'previousMeeting' | 'nextMeeting';

/** What only the rules look for, and what therefore has no annotation. */
export interface RuleReading extends Pick<MinutesFacts, 'approvalStatus' | 'context'> {
  readonly fields: { readonly [Field in OtherField]: LocatedValue<NonNullable<Meeting[Field]>> | null };
  readonly quorum: Meeting['quorum'];
  readonly mentions: readonly Mention[];
  /** Text in and around the attendance lists that names no attendee, such as titles and the heads of columns. */
  readonly notPeople: readonly Span[];
  readonly movements: readonly Movement[];
}

/** A meeting with the annotations of its sources so far. */
export interface Annotated {
  /** With the outline of the rules. */
  readonly segmented: Segmented;
  readonly reading: RuleReading;
  readonly annotations: readonly Annotation[];
  readonly notes: SourceNotes;
}

/** Assembled facts, which a profile, a model or a reviewer can edit. */
export interface Draft extends MinutesFacts {
  readonly input: Annotated;
  /** The sums of money in and around all decisions, each with its state and the reason for it. */
  readonly sums: readonly Sum[];
}
