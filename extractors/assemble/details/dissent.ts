// Reads who voted against a decision, or had their dissent recorded.
//
//   Ann Ek (V) and the Green group could not support it.        Carried 4-1 (against: Holm).

import { factSpan, hull, overlap, sharedLength } from '#extractors/annotations/spans.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { neither } from '#extractors/parse/empty-fields.ts';
import { withoutAside } from '#extractors/parse/people/name-ends.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Ballot, Dissent, Vote } from '#schemas/record.ts';
import { hasVoted, isThere, isVisitor } from '../presence.ts';
import { areListed, followsArticle, type Name, namesIn } from './names.ts';
import { isParty } from './parties.ts';
import { cite, type Place, personIdOf, sentencesOf, surroundings } from './place.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

const rule = 'dissent';

/** Characters after a decision in which a sentence without a label can still be about it. */
const maxDistance = 500;
/** Fewer attendees, such as a chair and a clerk, do not show who could vote. */
const minVoters = 3;

export function dissentOf(place: Place, allVotes: readonly Vote[]): Dissent[] {
  const { decision, item, segment, passages } = place;
  const labelled = segment.sections.filter(({ role }) => role === 'dissent').map(({ body }) => body);
  const after = afterDecision(place);
  // The decision may end within a sentence.
  const own = [...passages.slice(0, -1), hull([...passages.slice(-1), ...(after ? [after] : [])])];
  const linked = item.votes.filter(({ id }) => decision.votes.includes(id));
  const unlinked = item.votes.filter(
    ({ id, evidence }) => sharedLength(evidence, own) > 0 && !item.decisions.some((other) => other.votes.includes(id)),
  );
  // After a unanimous vote, or one that names those in favour, another vote is on another motion.
  const isComplete = linked.some(
    ({ majority, ballots }) => majority === 'unanimous' || ballots.some(({ option }) => option === 'yes'),
  );
  const others = unlinked.filter(
    (vote) => isComplete && vote.ballots.length > 0 && sharedLength(vote.evidence, passages) === 0,
  );
  const votes = item.votes.filter(
    (vote) => linked.includes(vote) || (unlinked.includes(vote) && !others.includes(vote)),
  );
  const recorded = labelled.filter((body) => overlap(body, surroundings(place, []).after) > 0);
  // Those who voted against a lost motion or amendment were the majority.
  const isLost = (vote: Vote): boolean =>
    vote.result === 'fail' || vote.result === 'tied' || decision.outcome === 'rejected';
  const skipped = [...votes.filter(isLost), ...others].map(factSpan);
  const spoken =
    decision.outcome === 'rejected'
      ? []
      : sentencesOf(place, own).filter((each) => sharedLength([each], skipped) === 0);
  // The vote on a consent list may be printed below its last entry.
  const below = allVotes.filter(
    (vote) => !isLost(vote) && sharedLength(vote.evidence, [surroundings(place).after]) > 0,
  );
  const deciding = linked.length > 0 ? linked : below.slice(0, 1);
  const entries = [
    ...spoken.flatMap((sentence) => dissentIn(sentence, place)).filter((entry) => isAllowed(entry, deciding, place)),
    ...sentencesOf(place, recorded).flatMap((sentence) => dissentIn(sentence, place)),
    ...votes.filter((vote) => !isLost(vote)).flatMap((vote) => votersAgainst(vote, place)),
  ];
  if (entries.length === 0) entries.push(...recorded.flatMap((body) => underLabel(body, place)));
  const key = ({ personId, person, group, text }: Dissent): string => personId ?? person ?? group ?? text;
  return entries.filter((entry, i) => entries.findIndex((other) => key(other) === key(entry)) === i);
}

/** Words of dissent need a vote with room for this opponent, who may have abstained. A guest or a stranger has no vote. */
function isAllowed({ person, personId, group }: Dissent, votes: readonly Vote[], place: Place): boolean {
  const isOwn = (ballot: Ballot): boolean =>
    personId ? ballot.person === personId : ballot.name === (person ?? group);
  const hasRoom = ({ counts, majority, ballots, evidence }: Vote): boolean => {
    const cast = ballots.filter(hasVoted);
    if (cast.some(isOwn)) return cast.some((ballot) => isOwn(ballot) && ballot.option !== 'yes');
    const hasException = hasCue(resultMatchers(place.segmented.lexicon).except, place.segmented.folded, hull(evidence));
    const against = counts.no ?? (majority === 'unanimous' && !hasException ? 0 : Infinity);
    const named = person ? cast.filter(({ option }) => option !== 'yes').length : 0;
    // A count that only follows from the names may lack this one.
    return against + (counts.abstain ?? 0) > named || (counts.yes === null && named > 0 && against > 0);
  };
  const voters = place.attendance.filter((each) => isThere(each) && !isVisitor(each));
  const isOutsider =
    person !== null && !group && voters.length >= minVoters && voters.every(({ id }) => id !== personId);
  if (votes.length === 0) return !(isOutsider && personId);
  return votes.some((vote) => hasRoom(vote) && (!isOutsider || vote.counts.no));
}

/** The rest of its section, and a following one about the vote, up to the next decision. */
function afterDecision(place: Place): Span | undefined {
  const { after } = surroundings(place);
  const next = place.segment.sections.find(
    ({ role, body }) => body.start > after.start && role !== 'decision' && role !== 'other',
  );
  const end = Math.min(after.end, next?.heading?.start ?? next?.body.start ?? after.end);
  const sentences = sentencesOf(place, [{ start: after.start, end }]).filter(
    ({ start }) => start < after.start + maxDistance,
  );
  return sentences.length > 0 ? hull(sentences) : undefined;
}

function dissentIn(sentence: Span, place: Place): Dissent[] {
  const { folded, lexicon } = place.segmented;
  const words = detailWords(lexicon);
  const [verbs, leads] = [cuesIn(words.opposing, folded, sentence), cuesIn(words.opposedBy, folded, sentence)];
  if (verbs.length + leads.length === 0) return [];
  if (folded[sentence.end - 1] === '?' || hasCue(neither(lexicon), folded, sentence)) return [];
  const lists = listsIn(sentence, [...verbs, ...leads], place);
  const touches = (start: number, end: number): boolean => start <= end && isFiller({ start, end }, place);
  const { text } = place.segmented.layout;
  const subjectEnds = verbs.map(({ start }) => withoutAside(text, { start: sentence.start, end: start }, lexicon).end);
  const named = lists.filter(
    (list) =>
      leads.some(({ end }) => touches(end, list[0]?.from ?? 0)) ||
      // "MAYOR EK: Opposed, nay." are the words of a speaker.
      subjectEnds.some((end) => touches(hull(list).end, end) && !folded.slice(hull(list).end, end).includes(':')),
  );
  return named.flatMap((list) => entriesFor(withoutMover(list, sentence, place), sentence, place));
}

/** Nothing but punctuation, a count, a bracket or a word for a group. */
function isFiller(span: Span, { segmented: { folded, lexicon } }: Place): boolean {
  const { groups } = detailWords(lexicon);
  const rest = folded.slice(span.start, span.end).replaceAll(/\([^()]{0,60}\)/gu, ' ');
  const { articles } = lexicon.language.meeting;
  return (
    /^[\p{L}\d\s,:('-]{0,50}$/u.test(rest) &&
    (rest.match(/\p{L}{2,40}/gu) ?? []).every(
      (word) =>
        articles.includes(word) ||
        lexicon.language.details.prepositions.includes(word) ||
        hasCue(groups, word, { start: 0, end: word.length }),
    )
  );
}

/** Groups the names that are listed together. */
function listsIn(sentence: Span, cues: readonly Span[], place: Place): Name[][] {
  const { folded, lexicon } = place.segmented;
  const groups = cuesIn(detailWords(lexicon).groups, folded, sentence);
  const parties = Array.from(
    folded.slice(sentence.start, sentence.end).matchAll(/(?<=\p{L} ?)\([\p{L}/ -]{1,5}\)/gu),
    ({ 0: all, index }) => ({ start: sentence.start + index, end: sentence.start + index + all.length }),
  );
  const lists: Name[][] = [];
  for (const name of namesIn(
    sentence,
    [...cues, ...parties.filter((each) => !cues.some((cue) => overlap(cue, each) > 0))],
    place,
  )) {
    const last = lists.at(-1)?.at(-1);
    const group = last && groups.find(({ start }) => start >= last.end && start - last.end <= 1);
    if (last && areListed(group ?? last, name, place)) lists.at(-1)?.push(name);
    else lists.push([name]);
  }
  return lists;
}

/** "Seconded by Ek, Holm opposed." */
function withoutMover(list: readonly Name[], sentence: Span, { segmented: { folded, lexicon } }: Place): Name[] {
  const { othersAfter, opposedBy } = detailWords(lexicon);
  const lead = { start: sentence.start, end: list[0]?.from ?? sentence.start };
  const [isOther, isOpposed] = [othersAfter, opposedBy].map((matcher) =>
    cuesIn(matcher, folded, lead).some(({ end }) => lead.end - end <= 2),
  );
  return list.slice(isOther && !isOpposed ? 1 : 0);
}

function entriesFor(names: readonly Name[], sentence: Span, place: Place): Dissent[] {
  const { layout, folded, lexicon } = place.segmented;
  const groups = cuesIn(detailWords(lexicon).groups, folded, sentence);
  const { genitive } = lexicon.language.details;
  const beforeGroup = names.findLastIndex((name) =>
    groups.some(({ start }) => start >= name.end && start - name.end <= 1),
  );
  const from = names[0]?.from ?? 0;
  const afterGroup = groups.some(({ end }) => end <= from && isFiller({ start: end, end: from }, place));
  const said = { text: sliceOf(layout.text, sentence), evidence: cite(place, sentence, rule) };
  return names.flatMap((name, i): Dissent[] => {
    const isOwner = i <= beforeGroup && (genitive === null ? !name.isPerson : name.text.endsWith(genitive));
    const isLetters = /^\p{Lu}{1,2}$/u.test(name.text) && genitive !== null;
    if (
      isOwner ||
      (!name.isPerson && (afterGroup || isLetters)) ||
      (name.from === name.start && isParty(name.text, place))
    )
      return [{ person: null, group: isOwner && genitive ? name.text.slice(0, -genitive.length) : name.text, ...said }];
    if (!name.isPerson && (!name.text.includes(' ') || followsArticle(name, place))) return [];
    const group = /^ ?\((\p{Lu}\p{L}{0,4})\)/u.exec(layout.text.slice(name.end, sentence.end))?.[1] ?? null;
    return [{ person: name.text, group, text: said.text, ...personIdOf(place, name.text), evidence: said.evidence }];
  });
}

function votersAgainst({ ballots }: Vote, place: Place): Dissent[] {
  return ballots
    .filter(({ option, evidence }) => option === 'no' && evidence.length > 0)
    .map(({ name, person, party, evidence }) => {
      const at = hull(evidence);
      const sentence =
        sentencesOf(place, [place.segment.body]).find(({ start, end }) => start <= at.start && at.end <= end) ?? at;
      return {
        person: party === name ? null : name,
        group: party,
        text: sliceOf(place.segmented.layout.text, sentence),
        ...(person !== null && { personId: person }),
        evidence: cite(place, sentence, rule),
      };
    });
}

/** Under a label such as "Reservation", names alone say it. */
function underLabel(body: Span, place: Place): Dissent[] {
  const [sentence] = sentencesOf(place, [body]);
  if (!sentence) return [];
  const [list] = listsIn(sentence, [], place);
  if (list && list[0]?.from === sentence.start && isFiller({ start: hull(list).end, end: sentence.end - 1 }, place))
    return entriesFor(list, sentence, place);
  return [];
}
