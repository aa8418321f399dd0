// Makes the named voters of a vote agree with its figures, where only one reading does.
//
//   Carried 5-2 with ~Ann Holm~ - Ward 1 and ~Bo Ek~ - Ward 3 voting no.

import { countedOptions, type NamedVote, type VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { byStart, hull, united } from '#extractors/annotations/spans.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { hasBothSides, type VoteCounts } from '#extractors/parse/votes/counts.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { isTitle } from '#extractors/parse/votes/names.ts';
import { reconciled } from '#extractors/parse/votes/votes.ts';
import { fold } from '#extractors/text/folding.ts';
import { nameParticles } from '#extractors/text/international.ts';
import { findPhrases, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { overlaps, placedIn, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Ballot, Vote } from '#schemas/record.ts';
import { mayVote, votesCast } from './voters.ts';

/** "3-2", "3-2-0": no date, and no part of a longer number. */
const looseFigures = /(?<![\p{L}\d#./-])(0|[1-9]\d?) ?- ?(0|[1-9]\d?)(?: ?- ?(\d))?(?![\p{L}\d]|[-/.:]\d)/gu;

/** Characters before an answer that may list those who gave it. */
const listReach = 400;

/** The attendees who are listed before an answer get their ballots, if the tally then adds up. Names also confirm loose figures. */
export function namesFillCount(vote: Vote, origin: VoteAnnotation, draft: Draft): VoteAnnotation {
  const isOfParties = vote.ballots.some(({ name, party, appliesTo }) => name === party || appliesTo);
  if (isOfParties || origin.settled?.result === null) return origin;
  const passages = united(vote.evidence);
  const tallies = hasBothSides(vote.counts) ? [vote.counts] : [vote.counts, ...figuresIn(passages, vote, draft)];
  if (tallies.length === 1 && vote.reconciliation.status !== 'mismatch' && !lacksNames(vote)) return origin;
  const added = passages.flatMap((span) => unreadVoters(span, vote, draft));
  const ballots = [...vote.ballots.map(namedVoteOf), ...added].sort((a, b) => byStart(a.name, b.name));
  const [counts, rival] = tallies
    .filter((each) => each !== vote.counts || added.length > 0)
    .filter((each) => each.yes !== null && added.every(({ option }) => each[option] !== null))
    .filter((each) => reconciled(each, ballots, vote.result).status === 'consistent');
  if (!counts || rival || !ballots.some(({ option }) => option === 'yes' || option === 'no' || added.length > 0))
    return origin;
  const settled = { ...origin.settled, counts, reconciliation: reconciled(counts, ballots, vote.result) };
  return { ...origin, ...(added.length > 0 && { ballots }), settled, contradiction: undefined };
}

/** "Ayes: Holm⏎Ek⏎~Per Dam~, the clerk, told the board …": the next paragraph opens with someone who does not attend. */
export function speakerIsNoVoter(vote: Vote, origin: VoteAnnotation, { segmented }: Draft): VoteAnnotation {
  const { layout, lexicon } = segmented;
  const [others, last] = [vote.ballots.slice(0, -1), vote.ballots.at(-1)];
  if (!last || last.person || others.at(-1)?.option !== last.option || others.some(({ person }) => !person))
    return origin;
  const { start, end } = hull(last.evidence);
  const [rest] =
    /^(?:,[^\n,.]{1,60},)?(?: \p{Ll}{1,20}){2}[^\n.]{0,200}/u.exec(layout.text.slice(end, end + 300)) ?? [];
  const isSpeaker = rest && layout.text[start - 1] === '\n' && !hasPhrase(voteMatchers(lexicon).spoken, fold(rest));
  return isSpeaker ? { ...origin, ballots: others.map(namedVoteOf) } : origin;
}

const namedVoteOf = ({ evidence, party, option }: Ballot): NamedVote => ({
  name: hull(evidence),
  party,
  option,
  heads: 'one',
});

/** Those in favour are seldom named, so only a minority can lack all its names. */
const lacksNames = ({ counts, ballots }: Vote): boolean =>
  (['no', 'abstain'] as const).some((side) => counts[side] && !ballots.some(({ option }) => option === side));

/** "Carried, the mayor breaking the tie 3-2, …" */
function figuresIn(passages: readonly Span[], { counts }: Vote, { segmented, attendance }: Draft): VoteCounts[] {
  // The chair may vote only to break a tie.
  const most = (attendance.filter(mayVote).length || Infinity) + 1;
  return passages
    .flatMap((span) => [...sliceOf(segmented.folded, span).matchAll(looseFigures)])
    .map(([, yes, no, third]) => ({
      ...counts,
      yes: Number(yes),
      no: Number(no),
      abstain: third === '0' ? 0 : counts.abstain,
    }))
    .filter((each) => (counts.yes ?? each.yes) === each.yes && votesCast(each) <= most);
}

type CountedVoter = NamedVote & { readonly option: (typeof countedOptions)[number] };

/** The attendees without a ballot who stand in the list before an answer that ends its clause. */
function unreadVoters(passage: Span, vote: Vote, draft: Draft): CountedVoter[] {
  const { layout, folded, lexicon } = draft.segmented;
  const taken = new Set(vote.ballots.map(({ person }) => person));
  return findPhrases(voteMatchers(lexicon).sides, sliceOf(folded, passage)).flatMap((match) => {
    const [answer, option] = [placedIn(match, passage), countedOptions.find((each) => each === match.meaning)];
    if (!option || !/^\p{Ll}[^.,;]{0,80}(?:[.,;)\n]|$)$/u.test(layout.text.slice(answer.start, answer.end + 1)))
      return [];
    return attendeesBefore(answer.start, draft).flatMap(({ person, name }): CountedVoter[] => {
      if (taken.has(person) || vote.ballots.some(({ evidence }) => overlaps(hull(evidence), name))) return [];
      taken.add(person);
      return [{ name, party: null, heads: 'one', option }];
    });
  });
}

/** A list goes back to a colon, to the end of a sentence, or to a word in lowercase that is no title and no "and". */
function attendeesBefore(end: number, { segmented, context }: Draft): { person: string; name: Span }[] {
  const { layout, lexicon } = segmented;
  const from = Math.max(0, end - listReach);
  const tokens = [...layout.text.slice(from, end).matchAll(/\p{L}[\p{L}\p{M}'’-]{0,40}\.?|[:;]|(?<=\d)\. /gu)];
  const isListed = (word: string): boolean =>
    /^\p{Lu}(?:\.$|[^.]{0,41}$)/u.test(word) ||
    nameParticles.has(word) ||
    isTitle(fold(word), lexicon) ||
    lexicon.language.general.and.includes(word);
  const words = tokens
    .slice(tokens.findLastIndex(([word]) => !isListed(word)) + 1)
    .map(({ 0: word, index }) => ({ start: from + index, end: from + index + word.length }));
  const found: { person: string; name: Span }[] = [];
  for (const [i, word] of words.entries()) {
    const personAt = (span: Span): string | null => context.personId(sliceOf(layout.text, span));
    const [next, last] = [words[i + 1], found.at(-1)];
    if (last && last.name.end >= word.end) continue;
    // A full name tells namesakes apart.
    const names = next?.start === word.end + 1 ? [hull([word, next]), word] : [word];
    const name = names.find((each) => personAt(each) && !isTitle(fold(sliceOf(layout.text, word)), lexicon));
    const person = name && personAt(name);
    if (name && person) found.push({ person, name });
  }
  return found;
}
