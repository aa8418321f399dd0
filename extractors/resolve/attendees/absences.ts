// Applies the sentences that report absences: they add the absentees, and set the status of those already found.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { overlapIndex, spansIn } from '#extractors/annotations/spans.ts';
import { statesPresence } from '#extractors/languages/attendance/labels.ts';
import { roleInfoOf } from '#extractors/languages/attendance/roles.ts';
import { attendanceConfidence } from '#extractors/languages/attendance/thresholds.ts';
import type { NameSpan } from '#extractors/languages/names/names.ts';
import { type Absence, absencesIn } from '#extractors/parse/people/absences.ts';
import { attendeeFinder, nameOf } from '#extractors/parse/people/entries.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import { peopleBeside } from '#extractors/parse/people/name-ends.ts';
import { occasionOf } from '#extractors/parse/people/occasions.ts';
import { fits, nameKey, nameMatchRank } from '#extractors/parse/people/person-match.ts';
import { remarksIn } from '#extractors/parse/people/remarks.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameLength, nameSpanOf } from './names.ts';
import { openingIn } from './opening.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** The probability that a bare word needs to count as a name beside a word of absence. */
const minBareName = 0.05;
/** Characters between a name and a bracket that remarks on it: room for a party. */
const bracketReach = 12;

const isAway = ({ status }: Pick<Attendee, 'status'>): boolean => status === 'absent' || status === 'excused';

/** "~Bo Ek~ was unable to attend", "There was an apology from ~Cllr Ek~". Whoever is listed as present stays so. */
export function sentenceGivesAbsence(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented } = tagging.rules;
  let all = readings;
  for (const sentence of openingIn(tagging).sentences) {
    const stated = absencesIn(sentence, segmented);
    for (const absence of stated.length > 0 ? stated : reasonIn(sentence, tagging)) {
      if (occasionOf(absence.cue, segmented)) continue;
      const people = likelyPeople(absence, tagging);
      all = withBracket(withoutSpeakers(all, absence, tagging), { ...absence, people }, tagging);
      for (const person of people) all = withAbsentee(all, person, absence, tagging);
      const { rest, status } = absence;
      if (rest && people.length > 0)
        all = all.map((each) =>
          !each.entry && each.status === 'present' && each.office === 'member' && overlaps(each, rest)
            ? { ...each, status }
            : each,
        );
    }
  }
  return all;
}

/** Below "Apologies", a reason is enough: "Bo Ek was on holiday." */
function reasonIn(sentence: Span, tagging: Tagging): Absence[] {
  const { layout, lexicon } = tagging.rules.segmented;
  if (!openingIn(tagging).apologies.some((section) => overlaps(section, sentence))) return [];
  const people = peopleBeside(layout.text, sentence, 'left', lexicon);
  const cue = { start: people.at(-1)?.nameSpan.end ?? sentence.end, end: sentence.end };
  const isReason =
    /^ \p{Ll}/u.test(layout.text.slice(cue.start, cue.end)) &&
    remarksIn(layout.text, cue, lexicon).some(({ meaning }) => meaning === 'excused');
  return isReason ? [{ status: 'excused', cue, bracket: null, people, rest: null, speakers: [] }] : [];
}

/** Any word with a capital parses as a name. A person has a title, or the network has considered one of the list. */
function likelyPeople({ people }: Absence, { candidates, rules }: Tagging): readonly NameSpan[] {
  const scoredAt = overlapIndex(candidates.filter((each) => each.role === 'attendee'));
  const isLikely = ({ name, nameSpan, span, titles }: NameSpan): boolean =>
    titles.length > 0 ||
    scoredAt(nameSpan).some(({ probability }) => probability >= minBareName) ||
    (nameLength(name) > 1 &&
      /^(?:|[.:\n\t] ?|.\()$/u.test(rules.segmented.layout.text.slice(span.start - 2, span.start)));
  const first = people.findIndex(isLikely);
  return first < 0 ? [] : people.slice(first);
}

function withAbsentee(all: readonly Attendee[], person: NameSpan, absence: Absence, tagging: Tagging): Attendee[] {
  const { segmented } = tagging.rules;
  const { status } = absence;
  const here = all.find((each) => overlaps(nameSpanOf(each), person.nameSpan));
  const known = here ?? attendeeFinder(all, segmented)(person.name);
  if (!known) {
    const titles = person.titles.map((title) => sliceOf(segmented.layout.text, title));
    const { role: office } = roleInfoOf(titles, 'people', segmented.lexicon);
    const confidence = attendanceConfidence.sentence;
    return [...all, { ...person.span, role: 'attendee', source: 'tagger', confidence, status, office, entry: person }];
  }
  const mentions = mentionsOf(known, all, tagging);
  const isListed = mentions.some(
    (mention) => mention.of !== 'roster' && !isAway(mention) && !overlaps(mention.person.nameSpan, person.nameSpan),
  );
  const paragraph = segmented.layout.text.lastIndexOf('\n', person.span.start);
  // A paragraph that says who was present outweighs bare names above it, such as those of a letterhead.
  const isRollCall =
    known.end <= paragraph && statesPresence(segmented.folded.slice(paragraph, person.span.start), segmented.lexicon);
  const isOpen =
    known.status === 'present' && (status === 'partial' || (!isListed && (here || known.entry || isRollCall)));
  const isExcused = known.status === 'absent' && status === 'excused' && !known.entry;
  const isLate = status === 'partial' && (here || mentions.some((each) => overlaps(each.person.span, person.span)));
  return all.map((each) => (each === known && (isOpen || isExcused || isLate) ? { ...each, status } : each));
}

function mentionsOf(attendee: Attendee, all: readonly Attendee[], { rules }: Tagging): Mention[] {
  const find = attendeeFinder(all, rules.segmented);
  const key = nameKey(nameOf(attendee, rules.segmented));
  return rules.reading.mentions.filter(
    ({ person: { name } }) => nameMatchRank(key, nameKey(name)) > fits.not && find(name) === attendee,
  );
}

/** The attendee as if nothing were said of them in these spans; none if they are named nowhere else. */
function apartFrom(spans: readonly Span[], each: Attendee, all: readonly Attendee[], tagging: Tagging): Attendee[] {
  const isInside = (name: Span): boolean => spans.some((span) => overlaps(span, name));
  const mentions = mentionsOf(each, all, tagging);
  if (!isInside(each) && !mentions.some(({ person }) => isInside(person.nameSpan))) return [each];
  const others = mentions.filter(({ person }) => !isInside(person.nameSpan));
  if (others.some(isAway) || (others.length === 0 && !isInside(each))) return [each];
  return others[0] ? [{ ...each, status: others[0].status }] : [];
}

/** "~Ann Holm~ apologised on behalf of Bo Ek" */
function withoutSpeakers(all: readonly Attendee[], { speakers }: Absence, tagging: Tagging): readonly Attendee[] {
  const names = speakers.map(({ nameSpan }) => nameSpan);
  return names.length > 0 ? all.flatMap((each) => (isAway(each) ? apartFrom(names, each, all, tagging) : each)) : all;
}

/** In "Ann Holm (absent) and Bo Ek" she is absent; in "Ann Holm (Ida Lund absent)" she is not. Bo Ek never is. */
function withBracket(all: readonly Attendee[], absence: Absence, { rules }: Tagging): readonly Attendee[] {
  const { bracket, cue, people, status } = absence;
  if (!bracket) return all;
  const host = all.findLast((each) => nameSpanOf(each).end <= bracket.start);
  if (!host || bracket.start - nameSpanOf(host).end > bracketReach) return all;
  const mentionAt = (each: Attendee): Mention | undefined =>
    rules.reading.mentions.find(({ person }) => overlaps(person.nameSpan, nameSpanOf(each)));
  if (people.length > 0) {
    const listed = isAway(host) && (mentionAt(host)?.listed ?? 'present');
    return all.map((each) => (each === host && listed ? { ...each, status: listed } : each));
  }
  if (host.entry || host.status !== 'present' || cue.start !== bracket.start + 1 || cue.end !== bracket.end - 1)
    return all;
  const next = all.find(({ start }) => start >= bracket.end);
  const isMisread =
    next && isAway(next) && next.start - bracket.end <= bracketReach && mentionAt(next)?.rule === 'attendance-sentence';
  return all.map((each) =>
    each === host ? { ...each, status } : each === next && isMisread ? { ...each, status: host.status } : each,
  );
}

/** The apologies in an enclosed report of a committee say nothing about this meeting. */
export function enclosedAbsenceIsNotOwn(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented } = tagging.rules;
  const { enclosed, apologies } = openingIn(tagging);
  // A bare list below such a heading may be this meeting's attendance sheet.
  const sentences = enclosed
    .flatMap((section) => spansIn(segmented.layout.blocks, section))
    .flatMap((block) => sentencesIn(segmented.layout.text, block, segmented.lexicon))
    .filter((sentence) => absencesIn(sentence, segmented).some(({ people }) => people.length > 0));
  if (sentences.length === 0) return readings;
  return readings.flatMap((each) => {
    const own = isAway(each) ? apartFrom(sentences, each, readings, tagging) : [each];
    // The first apologies may just come late on the agenda.
    const isFirst = apologies.length === 0 && each.start < (enclosed[1]?.start ?? Infinity);
    return own.length === 0 && isFirst ? each : own;
  });
}
