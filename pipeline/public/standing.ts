// Decides whether the public gets a document, and why. Every screen and output asks `standingOf`, also the review app.
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import type { Hold } from './protected-store.ts';

/** By reason. The website has what is `public`. An approval helps a document that is `waiting`, but none that is `withheld`. */
export const states = {
  damaged: 'withheld',
  outdated: 'withheld',
  superseded: 'withheld',
  closed: 'withheld',
  'taken-down': 'waiting',
  'already-public': 'public',
  approved: 'public',
  'by-wording': 'waiting',
  'needs-approval': 'waiting',
  unanswered: 'waiting',
} as const;

export type Reason = keyof typeof states;

export interface Standing {
  readonly state: (typeof states)[Reason];
  readonly reason: Reason;
}

/** What the store says of the document. The privacy check knows all of it. */
interface Known {
  readonly answer?: PublicationAnswer | null | undefined;
  readonly hold?: Hold | undefined;
  readonly isTakenDown?: boolean | undefined;
}

/** What its record says. */
interface Recorded {
  readonly isApproved: boolean;
  /** All of it is closed or restricted. The public view finds that out by itself. */
  readonly isClosed?: boolean;
}

export function standingOf(document: Known, recorded: Recorded): Standing {
  const reason = reasonOf(document, recorded);
  return { state: states[reason], reason };
}

function reasonOf({ hold, answer, isTakenDown }: Known, { isApproved, isClosed }: Recorded): Reason {
  if (hold) return hold;
  if (isClosed) return 'closed';
  if (isTakenDown) return 'taken-down';
  if (answer === 'already-public') return answer;
  return isApproved ? 'approved' : (answer ?? 'unanswered');
}

/** No output has it until a person acts. One that is public by its wording waits only for outputs of approved documents. */
export const awaitsApproval = ({ state, reason }: Standing): boolean => state === 'waiting' && reason !== 'by-wording';
