// Chooses the facts of a meeting among the candidates of the network and the rules, one role after the other.

import { type Annotation, meetingFields, rejectOthers } from '../annotations/annotation.ts';
import type { SourceNotes } from '../assemble/facts.ts';
import { isAccepted, type Tagging } from '../tagger/decode/choice.ts';
import { resolveAttachments } from './attachments/attachments.ts';
import { resolveAttendees } from './attendees/attendees.ts';
import { resolveClosures } from './closures.ts';
import { resolveDecisions } from './decisions/decisions.ts';
import { resolveFields } from './fields.ts';
import { resolveHeadings } from './headings/headings.ts';
import { atTheirItems } from './headings/listed.ts';
import { admitted, withRegions } from './regions/admission.ts';
import { withOwnMovers } from './votes/motions.ts';
import { resolveVotes, untalliedVotes } from './votes/votes.ts';

const factRoles = ['heading', 'decision', 'vote', 'attendee', 'attachment', ...meetingFields] as const;

/** The result replaces all facts of the rules. */
export function resolve(given: Tagging): Annotation[] {
  const tagging = withRegions(given);
  const attendees = admitted(resolveAttendees(tagging), tagging);
  const headings = admitted(resolveHeadings(tagging), tagging);
  const outlined = { ...tagging, headings: atTheirItems(headings.facts) };
  const votes = admitted(resolveVotes({ ...outlined, attendees: attendees.facts }), tagging);
  const decisions = admitted(resolveDecisions({ ...outlined, votes: votes.facts }), tagging);
  const moved = untalliedVotes(decisions.facts, { ...outlined, votes: votes.facts });
  const { segmented, reading } = tagging.rules;
  const settling = {
    ...votes,
    facts: withOwnMovers(votes.facts, decisions.facts, { segmented, context: reading.context }),
  };
  const attachments = resolveAttachments(outlined);
  return [
    ...factRoles.map((role) => rejectOthers(role, 'tagger')),
    ...resolveFields(tagging),
    ...[attendees, headings, decisions, settling, attachments].flatMap(({ facts, dropped }) => [...facts, ...dropped]),
    ...moved,
    ...resolveClosures(tagging),
  ];
}

/** The probabilities of the rejected candidates add up to the number of facts that are likely to be missing. */
export function missedFacts(tagging: Tagging): NonNullable<SourceNotes['missed']> {
  const rejected = Map.groupBy(
    withRegions(tagging).candidates.filter((each) => !isAccepted(each)),
    ({ role }) => role,
  );
  return Object.fromEntries(
    factRoles.map((role) => [role, rejected.get(role)?.reduce((sum, { probability }) => sum + probability, 0) ?? 0]),
  );
}
