// Merges the mentions from all rules into people, each with one status and role.

import { rolePrecedence } from '#extractors/languages/attendance/roles.ts';
import { attendanceConfidence } from '#extractors/languages/attendance/thresholds.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import { bestFit, type NameKey, nameKey } from '#extractors/parse/people/person-match.ts';
import type { AttendanceRole, AttendanceStatus } from '#schemas/record.ts';

export interface Person {
  /** The fullest printed form. */
  main: Mention;
  readonly mentions: Mention[];
  key: NameKey;
  status: AttendanceStatus;
  role: AttendanceRole;
  /** The absent person this one replaces. */
  substituteFor: Person | null;
  /** 0..1. */
  confidence: number;
}

/** Merges mentions into people, in the order in which they are first printed. */
export function peopleOf(mentions: readonly Mention[]): Person[] {
  const people: Person[] = [];
  for (const [i, mention] of mentions.entries()) add(people, mention, mayBeAbsentSpouse(mention, mentions[i + 1]));
  people.sort((a, b) => firstPlace(a) - firstPlace(b));
  settleSubstitutes(people);
  for (const person of people) settle(person);
  for (const { substituteFor } of people)
    if (substituteFor && isAway(substituteFor.status)) substituteFor.status = 'substituted';
  return people;
}

const firstPlace = (person: Person): number => Math.min(...person.mentions.map(({ person: { span } }) => span.start));

/** "~Ann~ and Bert Roe were absent" says nothing of an Ann Holm who is present. A comma is shorter than any "and". */
function mayBeAbsentSpouse({ person, status, list }: Mention, next: Mention | undefined): boolean {
  const isJoined = next?.list === list && next.person.span.start - person.span.end > ', '.length;
  return (
    isAway(status) &&
    isJoined &&
    /^\S{2,30}$/u.test(person.name) &&
    person.titles.length === 0 &&
    next.person.name.includes(' ')
  );
}

function add(people: Person[], mention: Mention, isAbsentSpouse: boolean): void {
  const isOther = ({ list, status, of }: Mention): boolean =>
    list === mention.list || (isAbsentSpouse && status === 'present' && of !== 'roster');
  const key = nameKey(mention.person.name, mention.person.initials);
  const found =
    samePlace(people, mention) ??
    findPerson(people, key, (person) => !person.mentions.some(isOther)) ??
    repeated(people, mention);
  if (!found) {
    people.push({
      main: mention,
      mentions: [mention],
      key,
      status: 'unknown',
      role: 'unknown',
      substituteFor: null,
      confidence: 0,
    });
    return;
  }
  found.mentions.push(mention);
  // The first list that spells out a name keeps it, although a later one may add a middle name.
  const isSpelledOut =
    found.main.rule === 'attendance-list' && /^\p{L}{2}.{0,60} \p{Lu}\p{L}/u.test(found.main.person.name);
  if (!isSpelledOut && fullness(mention) > fullness(found.main)) {
    found.main = mention;
    found.key = { ...key, initials: key.initials ?? found.key.initials };
  } else if (key.initials) found.key = { ...found.key, initials: key.initials };
}

/** "Present: Bo Ek, Ann Holm. Bo Ek arrived at 4.": a name repeated in the same list with an attendance change. */
function repeated(people: readonly Person[], { person: { name }, status, list }: Mention): Person | undefined {
  if (status !== 'partial' || !name.includes(' ')) return undefined;
  return people.find(({ mentions }) => mentions.some((other) => other.list === list && other.person.name === name));
}

/** Two rules may read the same printed name. */
function samePlace(people: readonly Person[], { person }: Mention): Person | undefined {
  return people.find(({ mentions }) => mentions.some((other) => other.person.nameSpan.start === person.nameSpan.start));
}

/** The unique best match among eligible people; null if there is none or a tie. */
export function findPerson(
  people: readonly Person[],
  key: NameKey,
  isOpen: (person: Person) => boolean,
): Person | null {
  const open = people.filter(isOpen);
  const keys = open.map((person) => person.key);
  return open[bestFit(keys, key) ?? -1] ?? null;
}

/**
 * Ranks mentions as the source of a name: attendance lists and sentences first, then longer names, initials
 * last.
 */
function fullness({ person, rule }: Mention): number {
  if (/^\p{Lu}{2,4}$/u.test(person.name)) return 0;
  return person.name.length + (namingRules.has(rule) ? 1000 : 0);
}

const namingRules: ReadonlySet<string> = new Set(['attendance-list', 'attendance-sentence', 'attendance-grid']);

/** Links each substitute to the absent person, who then counts as substituted rather than excused. */
function settleSubstitutes(people: readonly Person[]): void {
  for (const person of people) {
    const absent = person.mentions.find(({ substituteFor }) => substituteFor)?.substituteFor;
    if (absent)
      person.substituteFor = findPerson(people, nameKey(absent.name, absent.initials), (other) => other !== person);
  }
}

function settle(person: Person): void {
  const { mentions } = person;
  person.status = statusOf(mentions);
  person.role = roleOf(mentions);
  const best = Math.max(...mentions.map(({ confidence }) => confidence));
  const contradictory =
    mentions.some(({ status }) => isAway(status)) &&
    mentions.some(({ status, of }) => status === 'present' && of !== 'roster');
  person.confidence = Math.max(0, best - (contradictory ? attendanceConfidence.contradiction : 0));
}

const isAway = (status: AttendanceStatus): boolean =>
  status === 'absent' || status === 'excused' || status === 'substituted';

/** Precedence: substituted, partial, absent, present. A different status in the closing roll call means partial. */
function statusOf(mentions: readonly Mention[]): AttendanceStatus {
  const standIn = mentions.filter(({ substituteFor, rule }) => substituteFor && rule === 'substitution');
  const forItems = mentions.filter(({ status, listed }) => status === 'partial' && listed === 'present');
  const opening = (standIn.length ? [...standIn, ...forItems] : mentions).filter(({ of }) => of !== 'closing');
  const says = (status: AttendanceStatus) => opening.some((mention) => mention.status === status);
  if (says('substituted')) return 'substituted';
  if (says('partial')) return 'partial';
  const away = says('excused') ? 'excused' : says('absent') ? 'absent' : null;
  const closing = mentions.find(({ of }) => of === 'closing');
  if (closing && opening.length && (away !== null) !== isAway(closing.status)) return 'partial';
  if (away) return away;
  if (says('remote')) return 'remote';
  if (says('unknown') && !says('present')) return 'unknown';
  return closing && !opening.length ? closing.status : 'present';
}

/** Explicit roles win, in order of precedence; otherwise the role implied by a list. */
function roleOf(mentions: readonly Mention[]): AttendanceRole {
  const explicit = mentions.filter(({ roleInfo }) => roleInfo.explicit).map(({ roleInfo }) => roleInfo.role);
  const printed = rolePrecedence.find((role) => explicit.includes(role));
  if (printed && printed !== 'member') return printed;
  const listed = mentions.filter(({ roleInfo }) => !roleInfo.explicit).map(({ roleInfo }) => roleInfo.role);
  if (printed) return listed.find((role) => role === 'staff') ?? printed;
  return rolePrecedence.slice(rolePrecedence.indexOf('substitute')).find((role) => listed.includes(role)) ?? 'unknown';
}

/** If no chair is named, the attending mayor or supervisor is the chair. */
export function settleChair(people: readonly Person[]): void {
  if (people.some(({ role, status }) => role === 'chair' && !isAway(status))) return;
  const presiding = people.filter(
    ({ mentions, status }) => !isAway(status) && mentions.some(({ roleInfo }) => roleInfo.presiding),
  );
  if (presiding.length === 1 && presiding[0]) presiding[0].role = 'chair';
}
