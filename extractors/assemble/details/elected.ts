// Reads who was elected to what.
//
//   Ann Ek was elected chair.        Treasurer: Bo Lund        Ek and Lund stood. Both were elected.

import { factSpan, hull, overlap } from '#extractors/annotations/spans.ts';
import { officesIn as rolesOf } from '#extractors/languages/attendance/roles.ts';
import { attendeeKey } from '#extractors/parse/context.ts';
import { isElection as isElectionItem } from '#extractors/parse/items/elections.ts';
import { fold } from '#extractors/text/folding.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { DecisionPart, ElectedPerson } from '#schemas/record.ts';
import { bracketsIn, type Candidate, candidatesAt } from './candidates.ts';
import { choosesThing } from './choices.ts';
import { namesIn } from './names.ts';
import { labelOf, officeCues, officesIn, withCommittee } from './offices.ts';
import { cite, isCarried, type Place, passagesOf, personIdOf, sentencesOf, surroundings, wordsIn } from './place.ts';
import { sittingLists } from './sitting.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

/** Words of a list entry besides its names and offices, such as an address. */
const maxOtherWords = 4;
/** Words of a decision that can elect several nominees without saying "all". */
const maxBareWords = 6;
/** Characters from a nomination to the decision that confirms it. */
const maxDistance = 400;
/** In characters. */
const maxLabelLength = 50;
/** The tagger's probability below which a name is not that of an elected person. An attendee's is at least a person's. */
const minProbability = { attendee: 0.01, other: 0.1 } as const;
/** More people than this do not share the office of chair, mayor or secretary. */
const maxJointHolders = 2;

export function electedOf(place: Place, operative: readonly DecisionPart[]): ElectedPerson[] {
  const { decision, segmented, passages } = place;
  if (!isCarried(decision.outcome)) return [];
  // The text of a decision may leave out the labels of its list.
  const labelled = passages.map(({ start, end }, i) => {
    const previous = passages[i - 1]?.end ?? start;
    return { start: start - previous <= maxLabelLength ? Math.min(previous, start) : start, end };
  });
  const own = candidatesIn(rowsOf(labelled, place), place);
  const referred = operative.flatMap(({ evidence }) => passagesOf(segmented.layout, evidence));
  const named = own.length > 0 ? own : candidatesIn(rowsOf(referred, place), place);
  const candidates = withoutSitting(elects(place) ? withNominees(named, place) : named, place);
  if (candidates.length === 0) return [];
  const choice = {
    titles: [place.segment.title],
    lead: surroundings(place).before,
    votes: place.item.votes.map(factSpan),
  };
  if (decision.outcome !== 'elected' && choosesThing({ ...choice, passages: [...passages, ...referred] }, place))
    return [];
  const titled = officeCues(place.segment.title, place);
  // A later sentence may give only the surname.
  const fullName = ({ name }: Candidate): string => {
    const earlier = candidates.filter(
      (other) => other.name.text.endsWith(` ${name.text}`) && other.name.end < name.start,
    );
    const isRepeated = earlier[0] && sentencesOf(place, [hull([earlier[0].name, name])]).length > 1;
    return earlier[0] && earlier.length === 1 && isRepeated ? earlier[0].name.text : name.text;
  };
  const unique = Map.groupBy(candidates, (each) => attendeeKey(place.context, fullName(each)) ?? fullName(each));
  const confirmed = [...unique.values()].filter((mentions) => mentions.some((each) => isConfirmed(each, place)));
  const people = confirmed.flatMap((mentions) => {
    const { name, office = titled.length === 1 ? titled[0] : undefined } =
      mentions.find((each) => each.office) ?? mentions[0] ?? {};
    if (!name) return [];
    const printed = office ? sliceOf(segmented.layout.text, withCommittee(office, place)) : null;
    return [
      { name: name.text, ...personIdOf(place, name.text), office: printed, evidence: cite(place, name, 'elected') },
    ];
  });
  return withoutSharedOffices(people, place);
}

/** The words of an election also stand beside movers, places and committees, which the tagger tells from the elected. */
function isConfirmed({ name }: Candidate, { candidates, context, decision }: Place): boolean {
  if (decision.outcome === 'elected' && decision.text === name.text) return true;
  const min = minProbability[attendeeKey(context, name.text) === null ? 'other' : 'attendee'];
  return (
    candidates?.some((each) => each.role === 'elected' && each.probability >= min && overlap(each, name) > 0) ?? true
  );
}

/** "Ek was elected secretary, with Holm, Lund and Dahl": the text does not say clearly who holds the office. */
function withoutSharedOffices(people: readonly ElectedPerson[], { segmented: { lexicon } }: Place): ElectedPerson[] {
  const isShared = (office: string): boolean =>
    people.filter((person) => person.office === office).length > maxJointHolders &&
    rolesOf(fold(office), lexicon).some((role) => ['chair', 'presiding', 'secretary'].includes(role));
  return people.map((person) => (person.office && isShared(person.office) ? { ...person, office: null } : person));
}

function elects({ decision, segment, segmented }: Place): boolean {
  return decision.outcome === 'elected' || isElectionItem(segment, segmented);
}

/** Sentences, with the cells of a table row joined. */
function rowsOf(spans: readonly Span[], place: Place): Span[] {
  const rows: Span[] = [];
  for (const sentence of sentencesOf(place, spans)) {
    const last = rows.at(-1);
    if (last && place.segmented.layout.text.slice(last.end, sentence.start) === '\t')
      rows[rows.length - 1] = { ...last, end: sentence.end };
    else rows.push(sentence);
  }
  return rows;
}

/** Reads the sentences that elect, and the entries of lists. */
function candidatesIn(sentences: readonly Span[], place: Place): Candidate[] {
  const isElection = elects(place);
  const { folded, lexicon } = place.segmented;
  const { electing, notElected, nominating, defeated } = detailWords(lexicon);
  const electsOffice = (sentence: Span): boolean =>
    hasCue(electing, folded, sentence) && (isElection || officesIn(sentence, place).length > 0);
  if (!isElection && !sentences.some((sentence) => hasCue(electing, folded, sentence))) return [];
  const stated: Candidate[] = [];
  const nominated: Candidate[] = [];
  const listedNominees: Candidate[][] = [];
  const winners: Candidate[] = [];
  const year = place.context.meetingDate?.slice(0, 4);
  let opening: Span | undefined;
  let isOpen = isElection;
  for (const sentence of sentences.flatMap((each) => entriesOf(each, place))) {
    // "Elected 2013" marks a sitting member, except in the minutes of that year.
    const exclusions = cuesIn(notElected, folded, sentence);
    const isLifted = exclusions.slice(-1).some((cue) => isElectedAfter(cue, sentence, place));
    const isExcluded =
      exclusions.length > 0 && !isLifted && !exclusions.some((cue) => year && sliceOf(folded, cue).endsWith(year));
    const found = isExcluded || hasCue(defeated, folded, sentence) ? [] : candidatesAt(sentence, place);
    const withOffice = found.map((each) => ({ ...each, office: each.office === undefined ? opening : each.office }));
    if (electsOffice(sentence) || (isOpen && isEntry(sentence, found, place))) stated.push(...withOffice);
    else if (isElection && hasCue(nominating, folded, sentence)) nominated.push(...withOffice);
    // "All were elected."
    if (electsOffice(sentence) && found.length === 0) listedNominees.length = 0;
    if (electsOffice(sentence)) winners.push(...found);
    else if (isElection && hasCue(nominating, folded, sentence)) listedNominees.push(withOffice);
    if (found.length > 0) continue;
    const opensList = /[:\p{L}]/u.test(folded.charAt(sentence.end - 1));
    const offices = officesIn(sentence, place);
    if (offices.length > 0) opening = opensList && offices.length === 1 ? offices[0] : undefined;
    if (opensList && (isExcluded || electsOffice(sentence))) isOpen = !isExcluded;
  }
  const beaten = new Set(listedNominees.flatMap((rivals) => beatenAmong(rivals, winners)));
  return stated.length > 0 ? stated.filter((each) => !beaten.has(each)) : nominated;
}

/** "Ek and ~Lund~ stood. Ek was elected.": the nomination looks like a list, but a later sentence names its winner. */
function beatenAmong(rivals: readonly Candidate[], winners: readonly Candidate[]): Candidate[] {
  const hasWon = ({ name }: Candidate): boolean =>
    winners.some((each) => each.name.start > name.end && ` ${name.text}`.endsWith(` ${each.name.text}`));
  return rivals.some(hasWon) ? rivals.filter((each) => !hasWon(each)) : [];
}

/** In a list of sitting members, only a bracket can say that one of them is new: "Bo Ek (re-elected)". */
function withoutSitting(all: readonly Candidate[], place: Place): readonly Candidate[] {
  if (all.length === 0) return all;
  const { folded, lexicon } = place.segmented;
  const rows = rowsOf([place.segment.body], place).flatMap((row) => entriesOf(row, place));
  const isListed = (row: Span): boolean => isEntry(row, candidatesAt(row, place), place);
  const lists = [...sittingLists(rows, isListed, place), ...rows.filter((row) => isOfEarlierYear(row, place))];
  return all.filter(({ name }) => {
    const list = lists.find((each) => overlap(each, name) > 0);
    const bracket = list && bracketsIn(list, folded).find(({ start }) => start === name.end + 1);
    return !list || (bracket && hasCue(detailWords(lexicon).electing, folded, bracket));
  });
}

/** "Bo Ek ⇥ elected 2019", or such a year in a row of a table that has no word for electing: he already sits. */
function isOfEarlierYear(row: Span, { segmented: { folded, layout, lexicon }, context }: Place): boolean {
  const [cue, more] = cuesIn(detailWords(lexicon).electing, folded, row);
  const isRow = layout.text.slice(row.start, row.end).includes('\t');
  const dated = cue ? /^ (?:\p{L}{1,2} )?((?:19|20)\d\d)\b/u : /\t(?:\p{L}{3,9} )?((?:19|20)\d\d)(?:\t|$)/u;
  const [, year] = (!more && (cue || isRow) && dated.exec(layout.text.slice(cue?.end ?? row.start, row.end))) || [];
  return Number(year) < Number(context.meetingDate?.slice(0, 4));
}

/** "Bo Ek was retiring ~and was re-elected~": the last word on the same person counts. */
function isElectedAfter(cue: Span, sentence: Span, place: Place): boolean {
  const { layout, folded, lexicon } = place.segmented;
  const { electing, nominating } = detailWords(lexicon);
  const rest = { start: cue.end, end: sentence.end };
  const [link = ''] = /\p{L}{1,8}/u.exec(sliceOf(folded, rest)) ?? [];
  return (
    lexicon.language.general.and.includes(link) &&
    !/\p{Lu}/u.test(sliceOf(layout.text, rest)) &&
    hasCue(electing, folded, rest) &&
    !hasCue(nominating, folded, rest)
  );
}

/** A paragraph that joins several lines of the form "Office: Name" is split into them. */
function entriesOf(sentence: Span, place: Place): Span[] {
  const lines = cite(place, sentence, '').map(({ start, end }) => ({ start, end }));
  const starts = lines.filter((line, i) => i === 0 || labelOf(line, place) !== undefined).map(({ start }) => start);
  return starts.map((start, i) => ({
    start,
    end: lines.findLast((line) => line.start < (starts[i + 1] ?? Infinity))?.end ?? sentence.end,
  }));
}

function isEntry(sentence: Span, found: readonly Candidate[], place: Place): boolean {
  const { folded, layout } = place.segmented;
  const known = [
    // A residence.
    ...namesIn(sentence, [], place).filter(({ start }) =>
      found.some(({ name }) => folded.slice(name.end, start) === ', '),
    ),
    ...found.map(({ name }) => ({ start: name.from, end: name.end })),
    ...officesIn(sentence, place),
    ...bracketsIn(sentence, folded),
    labelOf(sentence, place),
  ];
  const others = [...folded.slice(sentence.start, sentence.end).matchAll(/\p{L}{3,40}/gu)].filter(
    ({ index }) =>
      !known.some((span) => span && span.start <= sentence.start + index && sentence.start + index < span.end),
  );
  const people = found.filter(({ name }) => layout.text.slice(name.from, name.end).includes(' ')).length;
  const isList = people > 1 || found.some(({ office }) => office);
  return others.length <= (isList ? Math.max(maxOtherWords, people) : 1);
}

/** "Ek nominated Ian Moss as auditor. Mr. Moss was elected.": the nomination gives what the decision leaves out. */
function withNominees(named: readonly Candidate[], place: Place): Candidate[] {
  if (named.length === 0) return nearby(place);
  const surnames = named.map(({ name }) => name.text).filter((name) => !name.includes(' '));
  const nominees = surnames.length > 0 ? nearby(place) : [];
  const completed = surnames.flatMap((surname) => {
    const own = nominees.filter(({ name }) => name.text.endsWith(` ${surname}`));
    return own.length === 1 ? own : [];
  });
  return [...completed, ...named];
}

/** "Both were elected.": the list that follows, or the only nomination since the previous decision. */
function nearby(place: Place): Candidate[] {
  const { folded, lexicon } = place.segmented;
  const { nominating, notElected, everybody } = detailWords(lexicon);
  const { before, after } = surroundings(place);
  const entries = (sentences: readonly Span[]): Span[] => {
    const end = sentences.findIndex((each) => !isEntry(each, candidatesAt(each, place), place));
    return sentences.slice(0, end < 0 ? undefined : end);
  };
  if (folded.charAt(hull(place.passages).end - 1) === ':')
    return candidatesIn([...rowsOf(place.passages, place), ...entries(rowsOf([after], place))], place);
  const earlier = rowsOf([before], place);
  const nominations = earlier.filter(
    (each) =>
      hasCue(nominating, folded, each) && !hasCue(notElected, folded, each) && candidatesAt(each, place).length > 0,
  );
  const whole = hull(place.passages);
  const isForAll = hasCue(everybody, folded, whole);
  if ((nominations.length > 1 && !isForAll) || nominations.some(({ end }) => before.end - end > maxDistance)) return [];
  const candidates = candidatesIn(
    nominations.length > 0 ? nominations : entries(earlier.toReversed()).reverse(),
    place,
  );
  return candidates.length === 1 || isForAll || wordsIn(place, whole) <= maxBareWords ? candidates : [];
}
