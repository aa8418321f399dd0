// What the facts of an item may know of the whole document.
import type { Segmented } from '../outline/model.ts';
import type { Span } from '../text/span.ts';
import type { VoteColumns } from './votes/vote-columns.ts';

export interface FactContext {
  /** The attendance id of a printed name; null where no or more than one person fits. */
  readonly personId: (name: string) => string | null;
  /** The same before any correction. */
  readonly formerId?: FactContext['personId'] | undefined;
  /** Where attendance is stated, also inside items: it is no text of a decision. */
  readonly attendanceStatements: readonly Span[];
  /** ISO day of the meeting, if known. */
  readonly meetingDate: string | null;
  /** Names of the body that met, as printed. */
  readonly bodies: readonly string[];
  /** Votes counted in columns beside the text, if it has such columns. */
  readonly voteColumns?: VoteColumns;
}

/**
 * Equal for the names of one attendee, and null for any other words. It is for reading text, and not for links: it also
 * knows those whom a correction has deleted or renamed, so that the text around their names reads as before.
 */
export function attendeeKey({ personId, formerId }: FactContext, name: string): string | null {
  const former = formerId?.(name);
  return former ? `former ${former}` : personId(name);
}

/** What the value parsers read. */
export interface Scope {
  readonly segmented: Segmented;
  readonly context: FactContext;
}
