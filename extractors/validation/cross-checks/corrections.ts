// Corrects the facts of the automatic sources where they contradict each other, and only one reading is possible.
// An absence that they contradict becomes unknown.

import type { Annotation, FactAnnotation, VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import type { Vote } from '#schemas/record.ts';
import { doubtedAbsentees } from './absentees.ts';
import { namesFillCount, speakerIsNoVoter } from './rolls.ts';
import { unlistedVoters, votingAbsentees, votingVisitors } from './voters.ts';

/** Each correction names the annotation that it replaces, if any. */
type Check = (draft: Draft) => (readonly [old: FactAnnotation | null, corrected: FactAnnotation])[];

const onVotes =
  (check: (vote: Vote, origin: VoteAnnotation, draft: Draft) => VoteAnnotation): Check =>
  (draft) =>
    draft.items
      .flatMap(({ votes }) => votes)
      .flatMap((vote) => {
        const origin = draft.origins.get(vote.id);
        return origin?.role === 'vote' && !origin.amends ? [[origin, check(vote, origin, draft)] as const] : [];
      });

/** In order. `--explain` shows their keys. */
const checks: Readonly<Record<string, Check>> = {
  speakerIsNoVoter: onVotes(speakerIsNoVoter),
  namesFillCount: onVotes(namesFillCount),
  voterIsMember: (draft) =>
    [...votingVisitors(draft)].flatMap((id) => {
      const origin = draft.origins.get(id);
      return origin?.role === 'attendee' && !origin.amends ? [[origin, { ...origin, office: 'member' }] as const] : [];
    }),
  voterWasThere: (draft) =>
    [...votingAbsentees(draft)].flatMap(([{ id, name, status }, votes]) => {
      const origin = draft.origins.get(id);
      if (origin?.role !== 'attendee' || origin.amends) return [];
      const contradiction = {
        code: 'VOTER_NOT_PRESENT',
        message: `${name} votes, but is listed as ${status}.`,
      } as const;
      const doubted = votes.flatMap((vote) => draft.origins.get(vote.id) ?? []);
      return [
        [origin, { ...origin, status: 'partial' }] as const,
        ...doubted.map((each) => [each, { ...each, contradiction }] as const),
      ];
    }),
  absenceFitsRecord: (draft) =>
    [...doubtedAbsentees(draft)].flatMap(([{ id }, message]) => {
      const origin = draft.origins.get(id);
      if (origin?.role !== 'attendee' || origin.amends) return [];
      const contradiction = { code: 'ATTENDANCE_CONTRADICTION', message } as const;
      return [[origin, { ...origin, status: 'unknown', contradiction }] as const];
    }),
  voterAttends: (draft) => unlistedVoters(draft).map((attendee) => [null, attendee]),
};

/** Returns the same object if all agrees, so that it is not assembled again. */
export function withAgreeingFacts(annotated: Annotated): Annotated {
  let input = annotated;
  for (const [name, check] of Object.entries(checks)) {
    const changes = check(assemble(input))
      .filter(([old, corrected]) => old !== corrected)
      .map(([old, each]) => [old, { ...each, constraints: [...(each.constraints ?? []), name] }] as const);
    if (changes.length === 0) continue;
    const replaced = new Map<Annotation | null, Annotation>(changes);
    const added = changes.flatMap(([old, each]) => (old ? [] : each));
    input = { ...input, annotations: [...input.annotations.map((each) => replaced.get(each) ?? each), ...added] };
  }
  return input;
}
