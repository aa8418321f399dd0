// The input and the output of the assembler.
import type { Annotation, FactAnnotation } from '../annotations/annotation.ts';
import type { FactContext } from '../parse/context.ts';
import type { Segmented } from '../segment/model.ts';
import type { AttendanceFacts } from '../sources/rules/attendance/attendance.ts';
import type { MeetingFacts } from '../sources/rules/meeting/meeting.ts';
import type { MinutesFacts, SourceNotes } from './facts.ts';

/** What the rules read of the whole document, apart from their annotations. Ids are those of their own facts. */
export interface RuleReading extends MeetingFacts, AttendanceFacts, Pick<MinutesFacts, 'approvalStatus'> {
  readonly segmented: Segmented;
  readonly context: FactContext;
  readonly quorum: MinutesFacts['meeting']['quorum'];
}

/** A meeting with the annotations of its sources so far. */
export interface Annotated {
  readonly reading: RuleReading;
  readonly annotations: readonly Annotation[];
  readonly notes: SourceNotes;
}

/** Assembled facts, on which a higher source can build. */
export interface Draft extends MinutesFacts {
  readonly input: Annotated;
  /** The annotation of each fact, by its id or the name of its meeting field. */
  readonly origins: ReadonlyMap<string, FactAnnotation>;
}

/** What the value parsers read. */
export type Scope = Pick<MinutesFacts, 'segmented' | 'context'>;
