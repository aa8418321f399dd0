// Finds the attendees, with their status and role, and their arrivals and departures.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import type { RuleReading } from '#extractors/assemble/draft.ts';
import { isPartyName, nameWordsOf } from '#extractors/languages/names/name-words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Movement } from '#extractors/parse/people/changes.ts';
import { headMentions, movementsOf, remarkedMovements, withoutFalseReturns } from '#extractors/parse/people/changes.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import { participationOf } from '#extractors/parse/people/participants.ts';
import { nameKey } from '#extractors/parse/people/person-match.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { ruled } from '../ruled.ts';
import { gather } from './collect-mentions.ts';
import { itemAbsences } from './item-absences.ts';
import { withLaterRolls } from './later-rolls.ts';
import type { Person } from './people/people.ts';
import { findPerson, peopleOf, settleChair } from './people/people.ts';

interface Attendance extends Pick<RuleReading, 'mentions' | 'movements' | 'notPeople'> {
  /** In the order of their first mention. */
  readonly attendees: readonly AttendeeAnnotation[];
  /** Attendance text, which is excluded from decisions and counted in coverage. */
  readonly statements: Span[];
}

/** Status and role follow the labelling conventions of the gold records. */
export function attendanceOf(segmented: Segmented, history: readonly Span[]): Attendance {
  const isOwn = ({ person }: Pick<Movement, 'person'>): boolean => spansIn(history, person.span).length === 0;
  const { mentions: all, passages, spans, notPeople } = gather(segmented);
  const rolls = withLaterRolls(all, segmented).filter(isOwn);
  const absences = itemAbsences(segmented, rolls).filter(isOwn);
  const listed = rolls.map(
    (each): Mention =>
      absences.some(({ person }) => overlaps(person.nameSpan, each.person.nameSpan))
        ? { ...each, status: 'partial' }
        : each,
  );
  const { mentions, inItems } = participationOf(segmented, listed, 11e9, history);
  // Words that are both a remark and a sentence count once.
  const { recused = [], others = [] } = Object.groupBy(movementsOf(segmented, passages), ({ change }) =>
    change === 'recusal' || change === 'missed' ? 'recused' : 'others',
  );
  const remarked = apartFrom(recused, [...remarkedMovements(mentions, segmented), ...absences]);
  const movements = withoutFalseReturns([...recused, ...remarked, ...apartFrom(remarked, others)].filter(isOwn));
  const people = peopleOf([...mentions, ...headMentions(movements, segmented, 9e9)]);
  settleChair(people);
  for (const movement of movements) {
    const person = findPerson(people, nameKey(movement.person.name, movement.person.initials), () => true);
    if (person) person.status = statusAfter(person.status, movement);
  }
  return {
    attendees: people.map((person) => attendeeOf(person, segmented)),
    statements: spans.filter((span) => !inItems.some(({ end }) => span.start < end && end <= span.end)),
    mentions: listed,
    movements,
    notPeople,
  };
}

const apartFrom = (taken: readonly Movement[], movements: readonly Movement[]): Movement[] =>
  movements.filter(
    ({ words, span }) => !taken.some((other) => other.span.start === span.start && overlaps(other.words, words)),
  );

function statusAfter(status: Person['status'], { change, isRemark }: Movement): Person['status'] {
  if (change === 'recusal') return status;
  if (isRemark && status !== 'substituted') return 'partial';
  if (status === 'present' || status === 'remote' || status === 'unknown') return 'partial';
  return status === 'absent' && change === 'arrival' ? 'partial' : status;
}

function attendeeOf(person: Person, segmented: Segmented): AttendeeAnnotation {
  const { main, mentions, status, role: office, confidence, substituteFor } = person;
  const all = [main, ...mentions].map((mention) => mention.person);
  const found = ruled([main.person.span], main.rule, confidence, segmented);
  const isParty = (title: Span): boolean =>
    isPartyName(sliceOf(segmented.folded, title), nameWordsOf(segmented.lexicon));
  const party = main.person.titles.find(isParty);
  const entry = {
    ...main.person,
    span: hull([found]),
    titles: main.person.titles.filter((title) => title !== party),
    party: all.find((each) => each.party)?.party ?? (party ? sliceOf(segmented.layout.text, party) : null),
    organization: all.find(({ organization }) => organization)?.organization ?? null,
  };
  return { ...found, role: 'attendee', status, office, entry, substituteFor: substituteFor?.main.person.nameSpan };
}
