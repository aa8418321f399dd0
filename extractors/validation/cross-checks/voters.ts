// Says who can have voted, and completes the attendance with those who did.

import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { firstOffset, hull, withinLine } from '#extractors/annotations/spans.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { hasVoted, isVisitor } from '#extractors/assemble/presence.ts';
import { labelOf } from '#extractors/languages/attendance/labels.ts';
import { personAtEnd } from '#extractors/parse/people/name-ends.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { followsTitle } from '#extractors/parse/votes/names.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { withinOneEdit } from '#extractors/text/similarity.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Attendance, Ballot, Vote } from '#schemas/record.ts';

/** Fewer people, such as a chair and a clerk, are no attendance list. */
export const minListed = 3;

export const isAway = ({ status }: Attendance): boolean => ['absent', 'excused', 'substituted'].includes(status);

export const mayVote = (person: Attendance): boolean => !isAway(person) && !isVisitor(person);

export const votesCast = ({ yes, no, abstain }: Vote['counts']): number => (yes ?? 0) + (no ?? 0) + (abstain ?? 0);

const votesOf = ({ items }: Draft): Vote[] => items.flatMap(({ votes }) => votes);

/** Characters of a name with its title. */
const nameReach = 60;
/** Characters around the attendance in which its proxies are stated. */
const proxyReach = 300;

export const mentionsProxies = memoised(({ attendance, segmented: { folded, lexicon } }: MinutesFacts): boolean =>
  attendance.filter(isAway).some(({ evidence }) => {
    const at = firstOffset(evidence);
    return hasPhrase(voteMatchers(lexicon).proxies, folded.slice(Math.max(0, at - proxyReach), at + proxyReach));
  }),
);

const namesProxy = ({ evidence }: Vote, { segmented: { folded, lexicon } }: Draft): boolean =>
  hasPhrase(voteMatchers(lexicon).proxies, sliceOf(folded, hull(evidence)));

/** "Yes:⏎Absent: ⇥ Holm, Lund⏎~Ek~": the labels of a table have come apart from their rows. */
function followsAbsentLabel(ballot: Ballot, { evidence }: Vote, { segmented: { folded, lexicon } }: Draft): boolean {
  const before = folded.slice(firstOffset(evidence), firstOffset(ballot.evidence));
  const [, last = ''] = /(\p{L}{3,20}):[^:]{0,300}$/u.exec(before) ?? [];
  const label = labelOf(last, lexicon, false);
  return label?.kind === 'list' && label.status === 'absent';
}

/** Those who are listed as away, but vote in person: no proxy is mentioned, and the vote agrees with its figures. */
export function votingAbsentees(draft: Draft): Map<Attendance, Vote[]> {
  const away = draft.attendance.filter((each) => isAway(each) && each.status !== 'substituted' && !each.proxyHolder);
  if (away.length === 0 || mentionsProxies(draft)) return new Map();
  // A list of voters with a guest in it may have run on into the names below it.
  const visitors = new Set<string | null>(draft.attendance.filter(isVisitor).map(({ id }) => id));
  const votesIn = ({ id }: Attendance, vote: Vote): boolean => {
    const { ballots, reconciliation } = vote;
    const own = ballots.filter(({ person }) => person === id);
    const isSure = own.length > 0 && own.every(isPerson) && reconciliation.status !== 'mismatch';
    if (ballots.some(({ person }) => visitors.has(person))) return false;
    return isSure && !namesProxy(vote, draft) && !own.some((each) => followsAbsentLabel(each, vote, draft));
  };
  const cast = away.map((each) => [each, votesOf(draft).filter((vote) => votesIn(each, vote))] as const);
  // One ballot among roll calls that note the absence is more likely misread, unless an arrival is reported.
  const isMissed = ({ id }: Attendance): boolean =>
    votesOf(draft).some(({ ballots }) => ballots.some((each) => each.person === id && !hasVoted(each))) &&
    !draft.input.reading.movements.some(
      ({ change, person }) => change === 'arrival' && draft.context.personId(person.name) === id,
    );
  return new Map(cast.filter(([each, votes]) => votes.length > Number(isMissed(each))));
}

/** The ids of the staff and guests without whom the printed count of a roll call cannot be reached. */
export function votingVisitors(draft: Draft): ReadonlySet<string> {
  const idsOf = (test: (person: Attendance) => boolean) => new Set(draft.attendance.filter(test).map(({ id }) => id));
  const [seats, away, visitors] = [idsOf(mayVote).size, idsOf(isAway), idsOf(isVisitor)];
  const voters = votesOf(draft).flatMap(({ ballots, reconciliation }) => {
    const roll = new Set(ballots.filter(hasVoted).flatMap(({ person }) => person ?? []));
    const isSure = reconciliation.status === 'consistent' && roll.isDisjointFrom(away);
    return isSure && seats >= minListed && roll.size > seats ? [...roll] : [];
  });
  return visitors.intersection(new Set(voters));
}

/**
 * The voters whom the attendance lacks. The name resembles no attendee's. The minutes report that person's arrival,
 * or more have voted than are listed, or the voter has a title and a full name.
 */
export function unlistedVoters(draft: Draft): AttendeeAnnotation[] {
  const { attendance, origins, input } = draft;
  const [{ text }, { lexicon }] = [draft.segmented.layout, draft.segmented];
  const source = origins.get(attendance[0]?.id ?? '')?.source;
  const wordsOf = (name: string): string[] => textKey(name).split(' ');
  const known = attendance.flatMap(({ name }) => wordsOf(name));
  const surnameOf = (name: string): string => wordsOf(name).at(-1) ?? '';
  const added = new Map<string, AttendeeAnnotation>();
  for (const vote of votesOf(draft)) {
    const { ballots, reconciliation } = vote;
    const voters = ballots.filter(
      ({ person, name }) => !person && !known.some((word) => withinOneEdit(word, surnameOf(name))),
    );
    // Where most are unlisted, the names are more likely misread, or those of another body.
    const areFew = voters.length === 1 || (2 * voters.length < ballots.length && voters.every(hasFullName));
    if (!source || !areFew || reconciliation.status === 'mismatch') continue;
    for (const voter of voters) {
      const surname = surnameOf(voter.name);
      if (!isPerson(voter) || added.has(surname)) continue;
      const arrival = input.reading.movements.find(
        ({ change, person }) => change === 'arrival' && surnameOf(person.name) === surname,
      );
      const full = hasFullName(voter) ? hull(voter.evidence) : fullNameOf(voter.name, draft);
      // Without a title, it may be a local party.
      const isTitled = hasFullName(voter) && followsTitle(text, hull(voter.evidence), lexicon);
      // A lone opponent may be that of another body, whose vote is reported.
      const isOwn = voter.option === 'abstain' || ballots.some(({ person }) => person !== null);
      const isPlain = isTitled && isOwn && attendance.length >= minListed && !namesProxy(vote, draft);
      const name = arrival?.person.nameSpan ?? (isPlain || hasSurplus(vote, attendance) ? full : undefined);
      if (!name || (arrival && ballots.length <= minListed)) continue;
      const status = arrival ? 'partial' : 'present';
      const own = { role: 'attendee', office: 'member', status, source, confidence, rule: 'attendance-vote' } as const;
      added.set(surname, { ...hull([name]), ...own });
    }
  }
  return [...added.values()];
}

/** More are named or counted than the attendance has seats. A clerk has one only by voting. */
function hasSurplus({ ballots, counts }: Vote, attendance: readonly Attendance[]): boolean {
  const isNamed = ({ id }: Attendance): boolean => ballots.some(({ person }) => person === id);
  const seats = attendance.filter((each) => mayVote(each) && (each.role !== 'secretary' || isNamed(each)));
  const cast = (['yes', 'no', 'abstain'] as const)
    .map((side) => Math.max(counts[side] ?? 0, ballots.filter(({ option }) => option === side).length))
    .reduce((sum, each) => sum + each);
  return seats.every(isNamed) ? ballots.length > minListed : seats.length >= minListed && cast > seats.length;
}

/** Where the minutes first print a surname with a given name. */
function fullNameOf(surname: string, { segmented: { layout, lexicon } }: Draft): Span | undefined {
  const at = layout.text.search(new RegExp(String.raw`(?<=\p{Lu}\p{Ll}{1,20} )${RegExp.escape(surname)}[ ,.]`, 'u'));
  if (at < 0) return undefined;
  const end = at + surname.length;
  const person = personAtEnd(layout.text, { ...withinLine(layout.text, { start: end, end }, nameReach), end }, lexicon);
  return person?.name.includes(' ') ? person.nameSpan : undefined;
}

/** Of an attendee who is known from a vote. */
const confidence = 0.8;

const isPerson = (ballot: Ballot): boolean => hasVoted(ballot) && ballot.name !== ballot.party;

const hasFullName = ({ name }: Ballot): boolean => name.includes(' ');
