// Rebuilds the attendance from annotations, and updates every reference to a person.
import type { Attendance, Item } from '../../schemas/record.ts';
import { personFinder } from '../facts/attendance/people/person-finder.ts';
import type { MinutesFacts } from '../facts/facts.ts';
import { withParticipants, withPresence } from '../facts/presence.ts';
import type { Segmented } from '../segment/model.ts';
import { namesIn } from '../text/names/names.ts';
import { evidenceOf, sliceOf } from '../text/span.ts';
import type { Annotation, AttendeeAnnotation } from './annotation.ts';
import { mergeFacts, ruleOf } from './precedence.ts';
import { factSpan } from './spans.ts';

export function withAttendees(facts: MinutesFacts, annotations: readonly Annotation[]): MinutesFacts {
  const people = mergeFacts(annotations, {
    role: 'attendee',
    ruleFacts: facts.attendance,
    spanOf: factSpan,
    build: (annotation, confirmed) => ({
      ...(confirmed ?? personAt(annotation, facts.segmented)),
      status: annotation.status,
      role: annotation.office,
      confidence: annotation.confidence,
    }),
  });
  return withPeople(facts, people);
}

/** New people have an empty id. */
export function withPeople(facts: MinutesFacts, people: Attendance[]): MinutesFacts {
  if (people.length === facts.attendance.length && people.every((person, i) => person === facts.attendance[i]))
    return facts;
  // The rules order people by their first mention. Keeping that order where nobody is added keeps their ids.
  if (people.every(({ id }) => id !== '')) people.sort((a, b) => Number(a.id.slice(1)) - Number(b.id.slice(1)));
  const ids = new Map<string | null, string>(people.map(({ id }, i) => [id, `p${i + 1}`]));
  const newId = (id: string | null): string | null => ids.get(id) ?? null;
  const attendance = people.map((person, i) => ({
    ...person,
    id: `p${i + 1}`,
    substituteFor: newId(person.substituteFor),
  }));
  const changes = facts.changes.map((change) => ({ ...change, person: newId(change.person) }));
  const find = personFinder(attendance);
  const items = facts.items.map((item) => relinked(item, (id, name) => newId(id) ?? find(name)));
  const holder = (role: Attendance['role']): string | null => attendance.find((each) => each.role === role)?.id ?? null;
  return {
    ...facts,
    attendance,
    changes,
    context: { ...facts.context, personId: find },
    meeting: { ...facts.meeting, chair: holder('chair'), secretary: holder('secretary') },
    items: withParticipants(withPresence(items, attendance, changes), attendance, facts.participants),
  };
}

export function personAt(
  annotation: AttendeeAnnotation,
  { layout, lexicon }: Segmented,
): Omit<Attendance, 'status' | 'role' | 'confidence'> {
  const verbatim = sliceOf(layout.text, annotation);
  const names = namesIn(layout.text, annotation, lexicon);
  const parsed = names.length === 1 ? names[0] : undefined;
  return {
    id: '',
    name: parsed?.name ?? verbatim,
    verbatim,
    party: parsed?.party ?? null,
    organization: parsed?.organization ?? null,
    title: null,
    substituteFor: null,
    evidence: evidenceOf(layout, annotation, ruleOf(annotation)),
  };
}

function relinked(
  { participantIds: _stale, ...item }: Item,
  idOf: (id: string | null, name: string) => string | null,
): Item {
  const votes = item.votes.map((vote) => ({
    ...vote,
    ballots: vote.ballots.map((ballot) => ({ ...ballot, person: idOf(ballot.person, ballot.name) })),
  }));
  return { ...item, votes };
}
