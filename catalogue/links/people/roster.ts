// Decides who among the people of a body are its members, and in which terms.
import type { Person } from '../edits/people.ts';
import { fullness, nameForm } from '../name-forms.ts';
import { nameWords } from '../names.ts';
import { rules } from '../rules.ts';
import { type Entry, isVisitor } from './drafts.ts';
import { type Calendar, calendarOf, distance, meetingCount, periodOf, termsOf } from './periods.ts';

export interface Roster {
  /** The entries of each term of a member, oldest first. Undated entries form a term if there is no other. */
  readonly terms: ReadonlyMap<Person, readonly (readonly Entry[])[]>;
  /** The names that only votes print, and that fit no member or attendee. They are doubts, not people. */
  readonly unknown: ReadonlySet<Person>;
  /** The names that rest on one weak reading. */
  readonly unconfirmed: ReadonlySet<Person>;
}

/** One term of a person who may be a member. */
interface Candidate {
  readonly person: Person;
  readonly term: readonly Entry[];
}

/** Share of the meetings between a person's first and last that list a member. A frequent visitor has less. */
const minPresence = 0.5;

/** A regular is no member if a member would have voted or moved by now with this probability. */
const tellingSilence = 0.99;

/** Letters of a surname. In a scan, a shorter last word is more often an initial or a speck. */
const minSurname = 3;

/** The confidence of an entry on which the tagger and the form of its list agree. */
const sureEntry = 0.9;

/** A longer name has often run into a title or an employer. */
const maxNameWords = 3;

const isAbsent = ({ status = '' }: Entry): boolean => ['absent', 'excused', 'substituted'].includes(status);

const writesMinutes = ({ role }: Entry): boolean => role === 'secretary' || role === 'keeper-of-minutes';

const hasGivenName = ({ name }: Entry): boolean => (nameForm(name)?.given.length ?? 0) > 0;

const entriesOf = (person: Person): Entry[] => person.entries.map(({ entry }) => entry);

/** `attendance` is in printed order. `voters` are the entries that also cast a ballot or moved a motion. */
export function rosterOf(people: readonly Person[], attendance: readonly Entry[], voters: ReadonlySet<Entry>): Roster {
  const unknown = new Set(people.filter((person) => !person.isEdited && isUnknown(person, attendance.length > 0)));
  const calendar = calendarOf(attendance);
  const isFragment = fragmentTest(attendance);
  const candidates = people
    .filter((person) => person.isLinked && !unknown.has(person) && !isFragment(person))
    .flatMap((person) => candidatesOf(person, voters, calendar));
  const frequent = candidates.filter(
    ({ term }) => meetingCount(term) >= Math.max(rules.series, minPresence * calendar.count(periodOf(term))),
  );
  const onlookers = onlookersAmong(frequent, voters);
  const regulars = new Set(frequent.flatMap((candidate) => (onlookers.has(candidate) ? [] : candidate.term)));
  // In a general meeting, or in a few meetings, most members are listed only once or twice.
  const listed = attendance.filter((entry) => !isVisitor(entry));
  const isOpen = 2 * listed.filter((entry) => regulars.has(entry)).length <= listed.length;
  // Frequent visitors are regulars too, so those who vote show better where the members are listed.
  const voting = frequent.filter(({ term }) => term.some((entry) => voters.has(entry)));
  const among = listedAmong(
    attendance,
    voting.length >= rules.series ? new Set(voting.flatMap(({ term }) => term)) : regulars,
  );
  // Where the members have no parties, what looks like one is a visitor's employer.
  const printsParties = 2 * [...regulars].filter(({ party }) => party !== null).length >= regulars.size;
  const hasParty = ({ party }: Entry): boolean => printsParties && party !== null;
  const isMember = (candidate: Candidate): boolean => {
    const { term } = candidate;
    if (onlookers.has(candidate)) return false;
    if (isOpen || term.some((entry) => regulars.has(entry) || voters.has(entry) || hasParty(entry))) return true;
    // Someone who joins or leaves at an end of the archive has had no time to become a regular.
    const isAtEnd = term.some(({ meeting }) => [attendance[0]?.meeting, attendance.at(-1)?.meeting].includes(meeting));
    const isSteady = meetingCount(term) >= Math.max(2, minPresence * calendar.count(periodOf(term)));
    // Minutes note the absence of those who were expected.
    const wasMissed = term.length >= rules.series && term.some(isAbsent);
    return (isAtEnd && isSteady) || wasMissed || 2 * term.filter((entry) => among.has(entry)).length >= term.length;
  };
  const terms = Map.groupBy(candidates.filter(isMember), ({ person }) => person);
  const isSupported = supportTest(attendance, voters);
  const unconfirmed = people.filter((each) => isFragment(each) || !isSupported(each, terms.has(each)));
  return {
    terms: new Map(Array.from(terms, ([person, own]) => [person, own.map(({ term }) => term)])),
    unknown,
    unconfirmed: new Set(unconfirmed),
  };
}

/** A template repeats its misreadings, so recurring supports only a member's name, and only if it has the usual form. */
function supportTest(
  attendance: readonly Entry[],
  voters: ReadonlySet<Entry>,
): (person: Person, isMember: boolean) => boolean {
  const isSeries = meetingCount(attendance) > rules.series;
  const printsGivenNames = 2 * attendance.filter(hasGivenName).length > attendance.length;
  const isSure = (entry: Entry): boolean =>
    voters.has(entry) || ((entry.confidence ?? 0) >= sureEntry && nameWords(entry.name).length <= maxNameWords);
  const hasSecondSign = (entry: Entry): boolean => voters.has(entry) || Boolean(entry.title ?? entry.party);
  return (person, isMember) => {
    const entries = entriesOf(person);
    if (person.isEdited || entries.some(({ isConfirmed }) => isConfirmed)) return true;
    // A member whom a series lists only once is more likely a visitor, or another member misspelled.
    if (meetingCount(entries) === 1)
      return entries.some(isSure) && (!isSeries || (!isMember && entries.some(hasSecondSign)));
    return entries.some(isSure) || (isMember && (!printsGivenNames || entries.some(hasGivenName)));
  };
}

/** A name in a sentence of apologies gets a low confidence. It is no longer doubtful once the person is a known member. */
export function confirmedEntries({ terms }: Roster, confident: ReadonlySet<Entry>): Set<Entry> {
  const isKnown = (term: readonly Entry[]): boolean =>
    meetingCount(term.filter((entry) => confident.has(entry))) >= rules.series;
  return new Set([...terms.values()].flat().filter(isKnown).flat());
}

/**
 * "Mre Jo", or "Oskar" among full names: what OCR has left of a name in one meeting. Or "OCMW" among full names, or
 * "Harbour Master" where more meetings have these words in a title.
 */
function fragmentTest(attendance: readonly Entry[]): (person: Person) => boolean {
  const printsGivenNames = 2 * attendance.filter(hasGivenName).length > attendance.length;
  const isShort = ({ name }: Entry): boolean => (nameForm(name)?.family.length ?? 0) < minSurname;
  const printsInitials = 2 * attendance.filter(isShort).length > attendance.length;
  const isPartial = (entry: Entry): boolean =>
    (isShort(entry) && !printsInitials) || (printsGivenNames && !hasGivenName(entry));
  const spaced = (text: string): string => ` ${nameWords(text).join(' ')} `;
  const titles = Array.from(
    Map.groupBy(attendance, ({ title }) => title ?? ''),
    ([title, holders]) => ({ words: spaced(title), holders }),
  );
  const isTitle = (entries: readonly Entry[]): boolean => {
    if (entries.some(({ title, party, mention }) => title || party || mention)) return false;
    const name = spaced(entries[0]?.name ?? '');
    const holders = titles.flatMap((title) => (title.words.includes(name) ? title.holders : []));
    return meetingCount(holders) > meetingCount(entries);
  };
  return (person) => {
    const entries = entriesOf(person);
    const isAcronym = printsGivenNames && entries.every(({ name }) => /^\p{Lu}{4,5}$/u.test(name));
    const isMisread = meetingCount(entries) === 1 && entries.every((each) => each.isScanned && isPartial(each));
    return !person.isEdited && (isAcronym || isMisread || isTitle(entries));
  };
}

/** Leaves out the terms in which the person is mostly listed as staff or as a guest. */
function candidatesOf(person: Person, voters: ReadonlySet<Entry>, calendar: Calendar): Candidate[] {
  const all = entriesOf(person);
  const visits = all.filter(isVisitor);
  const own = all.filter((entry) => !isVisitor(entry) && (voters.has(entry) || entry.mention === undefined));
  const dated = termsOf(own, calendar);
  return (dated.length > 0 || own.length === 0 ? dated : [own]).flatMap((term) => {
    const period = periodOf(term);
    const near = visits.filter(
      (visit) => visit.date === null || distance(period, periodOf([visit])) <= rules.termSlackDays,
    );
    // Both members and clerks write minutes.
    const asMember = term.filter((entry) => !writesMinutes(entry));
    const isOfficial = near.length > asMember.length;
    return isOfficial ? [] : [{ person, term }];
  });
}

/** Where the minutes name voters and movers, a clerk or manager shows by never voting and never being listed as absent. */
function onlookersAmong(frequent: readonly Candidate[], voters: ReadonlySet<Entry>): Set<Candidate> {
  const isActive = (entry: Entry): boolean =>
    voters.has(entry) || entry.party !== null || ['chair', 'vice-chair'].includes(entry.role ?? '');
  // Minutes may also note that the clerk was away, so one absence does not make a secretary a member.
  const wasMissed = (term: readonly Entry[]): boolean =>
    term.filter(isAbsent).length > Number(term.every(writesMinutes));
  // In a large council, or where only opponents are named, the typical member is seldom named either.
  const rates = frequent.map(
    ({ term }) => meetingCount(term.filter((entry) => voters.has(entry))) / meetingCount(term),
  );
  const typical = rates.sort((one, other) => one - other)[(rates.length - 1) >> 1] ?? 0;
  return new Set(
    frequent.filter(
      ({ term }) =>
        !term.some(isActive) && !wasMissed(term) && 1 - (1 - typical) ** meetingCount(term) >= tellingSilence,
    ),
  );
}

function isUnknown(person: Person, hasAttendance: boolean): boolean {
  const entries = entriesOf(person);
  if (entries.some(({ mention }) => mention === undefined || mention === 'elected')) return false;
  const votes = entries.filter(({ mention }) => mention === 'voter');
  if (votes.length === 0) return true;
  // An ambiguous name fits members, and without any attendance the roll calls are the only list of them.
  if (!person.isLinked || !hasAttendance) return false;
  const isFull = votes.some(({ name }) => {
    const form = nameForm(name);
    return form !== null && fullness(form) > 0;
  });
  return !isFull || meetingCount(votes) < rules.series;
}

/** The entries that a list prints right between two regulars. */
function listedAmong(attendance: readonly Entry[], regulars: ReadonlySet<Entry>): Set<Entry> {
  const lists = Map.groupBy(attendance, ({ meeting, status }) => `${meeting} ${status}`).values();
  return new Set(
    lists.flatMap((list) => {
      const hasRegular = (from: number, to: number): boolean =>
        list.slice(Math.max(0, from), to).some((entry) => regulars.has(entry));
      return list.filter((_, at) => hasRegular(at - 2, at) && hasRegular(at + 1, at + 3));
    }),
  );
}
