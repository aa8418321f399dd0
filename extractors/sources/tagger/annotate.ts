// Decodes the tagger's candidates into the annotations of whole facts.
import { type Annotation, closedScopes, meetingFields, rejectOthers } from '../../annotations/annotation.ts';
import type { SourceNotes } from '../../assemble/facts.ts';
import { attachmentsOf } from './decode/attachments.ts';
import { bestValue } from './decode/candidates.ts';
import { accepted, isAccepted, sourced, type Tagging } from './decode/choice.ts';
import { decisionsOf } from './decode/decisions.ts';
import { attendeesOf, fieldsOf } from './decode/header.ts';
import { headingsOf } from './decode/headings.ts';
import { withOperative } from './decode/operative.ts';
import { votesOf } from './decode/votes.ts';

const factRoles = ['heading', 'decision', 'vote', 'attendee', 'attachment', ...meetingFields] as const;

/** They replace all facts of the rules, whose verdicts the candidates already include. */
export function taggerAnnotations(tagging: Tagging): Annotation[] {
  const headings = headingsOf(tagging);
  const votes = votesOf(tagging, headings);
  return [
    ...factRoles.map((role) => rejectOthers(role, 'tagger')),
    ...fieldsOf(tagging),
    ...attendeesOf(tagging),
    ...headings,
    ...withOperative(decisionsOf(tagging, headings, votes), headings, tagging),
    ...votes,
    ...attachmentsOf(tagging, headings),
    ...accepted(tagging, 'closed').map(
      (each): Annotation => ({
        ...sourced(each),
        role: 'closed',
        scope: bestValue(closedScopes, each.values.scope).value ?? 'item',
      }),
    ),
  ];
}

/** The probabilities of the rejected candidates add up to the number of facts that are likely to be missing. */
export function missedFacts({ candidates }: Tagging): NonNullable<SourceNotes['missed']> {
  const rejected = Map.groupBy(
    candidates.filter((each) => !isAccepted(each)),
    ({ role }) => role,
  );
  return Object.fromEntries(
    factRoles.map((role) => [role, rejected.get(role)?.reduce((sum, { probability }) => sum + probability, 0) ?? 0]),
  );
}
