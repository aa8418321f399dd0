// Decides who among the people of a body are its members, and in which terms.
import { memoised } from '#catalogue/memoised.ts';
import type { Person } from '../edits/people.ts';
import { fullness, nameForm } from '../name-forms.ts';
import { rules } from '../rules.ts';
import { type Entry, entriesOf, isVisitor } from './drafts.ts';
import { type Calendar, calendarOf, dayCount, dayOf, distance, meetingCount, periodOf, termsOf } from './periods.ts';
import { fragmentTest, supportTest, sureEntry } from './weak-names.ts';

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
  readonly whole: readonly Entry[];
  /** Without the entries of joint meetings. */
  readonly term: readonly Entry[];
}

/** Share of the meetings between a person's first and last that list a member. A frequent visitor has less. */
const minPresence = 0.5;

/** The same for a member who votes or is listed among the members. One of another body who joins them at times has less. */
const leastPresence = 0.2;

/** A regular is no member if a member would have voted or moved by now with this probability. */
const tellingSilence = 0.99;

const isAbsent = ({ status = '' }: Entry): boolean => ['absent', 'excused', 'substituted'].includes(status);

const writesMinutes = ({ role }: Entry): boolean => role === 'secretary' || role === 'keeper-of-minutes';

/** `attendance` is in printed order. `voters` are named in a vote or move a motion, and `ballots` have cast one. */
export function rosterOf(
  people: readonly Person[],
  attendance: readonly Entry[],
  voters: ReadonlySet<Entry>,
  ballots: ReadonlySet<Entry>,
): Roster {
  const lists = Map.groupBy(attendance, ({ meeting }) => meeting);
  // "All were present except …" lists only the absent.
  const hasList = ({ meeting }: Entry): boolean =>
    (lists.get(meeting)?.filter((entry) => !isAbsent(entry)).length ?? 0) >= rules.series;
  const unknown = new Set(
    people.filter((person) => !person.isEdited && isUnknown(person, attendance.length > 0, hasList)),
  );
  const isFragment = fragmentTest(attendance, voters);
  const calendar = calendarOf(attendance);
  const isOwn = ownMeetingTest(attendance);
  const isBystander = bystanderTest(attendance, voters);
  const candidates = people
    .filter((person) => person.isLinked && !unknown.has(person) && !isFragment(person))
    .flatMap((person) =>
      termsAsMember(person, voters, calendar).map((whole) => ({ person, whole, term: whole.filter(isOwn) })),
    )
    .filter(({ term }) => !term.every(isBystander));
  const isMember = memberTest(candidates, attendance.filter(isOwn), voters);
  // Whoever votes is in office that day. A ballot on one day only may be a speaker who was "in favour".
  const hasVoted = ({ person, term }: Candidate): boolean =>
    term.some((entry) => ballots.has(entry)) && dayCount(entriesOf(person).filter((entry) => ballots.has(entry))) > 1;
  const members = candidates.filter((each) => hasVoted(each) || isMember(each));
  const terms = Map.groupBy(members, ({ person }) => person);
  const isSupported = supportTest(attendance, voters);
  const unconfirmed = people.filter((each) => isFragment(each) || !isSupported(each, terms.has(each)));
  return {
    terms: new Map(Array.from(terms, ([person, own]) => [person, own.map(({ whole }) => whole)])),
    unknown,
    unconfirmed: new Set(unconfirmed),
  };
}

function memberTest(
  candidates: readonly Candidate[],
  attendance: readonly Entry[],
  voters: ReadonlySet<Entry>,
): (candidate: Candidate) => boolean {
  const calendar = calendarOf(attendance);
  const attends = (term: readonly Entry[], share: number): boolean =>
    meetingCount(term) >= share * calendar.count(periodOf(term));
  const frequent = candidates.filter(({ term }) => dayCount(term) >= rules.series && attends(term, minPresence));
  const onlookers = onlookersAmong(frequent, voters);
  const regulars = new Set(frequent.flatMap((candidate) => (onlookers.has(candidate) ? [] : candidate.term)));
  const lists = Map.groupBy(attendance, (entry) => (isVisitor(entry) ? null : entry.meeting));
  lists.delete(null);
  // In general meetings, or in a few meetings, most members are listed only once or twice. A few long lists do not show that.
  const isOfRegulars = (list: readonly Entry[]): boolean =>
    2 * list.filter((entry) => regulars.has(entry)).length > list.length;
  const isOpen =
    !isOfRegulars([...lists.values()].flat()) && 2 * [...lists.values()].filter(isOfRegulars).length <= lists.size;
  // Frequent visitors are regulars too, so those who vote show better where the members are listed.
  const voting = frequent.filter(({ term }) => term.some((entry) => voters.has(entry)));
  const isListedAmong = listedAmongTest(
    attendance,
    voting.length >= rules.series ? new Set(voting.flatMap(({ term }) => term)) : regulars,
  );
  // Where the members have no parties, what looks like one is a visitor's employer.
  const printsParties = 2 * [...regulars].filter(({ party }) => party !== null).length >= regulars.size;
  const endOf = endFinder([...lists.values()], regulars);
  return (candidate) => {
    const { term } = candidate;
    if (onlookers.has(candidate)) return false;
    if (isOpen || term.some((entry) => regulars.has(entry))) return true;
    const hasParty = printsParties && term.some(({ party }) => party !== null);
    const isAmong = 2 * term.filter(isListedAmong).length >= term.length;
    const hasSign = isAmong || term.some((entry) => voters.has(entry));
    // Someone who joins or leaves at an end of the archive has had no time to become a regular.
    const ends = term.flatMap((entry) => endOf(entry) ?? []);
    if (dayCount(term) === 1) return ends.some((end) => hasParty || hasSign || end === 'vacancy');
    // Minutes note the absence of those who were expected.
    const wasMissed = term.length >= rules.series && term.some(isAbsent);
    if (hasParty || (ends.length > 0 && attends(term, minPresence))) return true;
    return (hasSign || wasMissed) && (attends(term, leastPresence) || term.some(({ role }) => role === 'substitute'));
  };
}

const meetingsWith = (attendance: readonly Entry[], test: (entry: Entry) => unknown): Set<string> =>
  new Set(attendance.filter(test).map(({ meeting }) => meeting));

/** A name without a role beside a list of members, as on a sign-in sheet, shows no membership. */
function bystanderTest(attendance: readonly Entry[], voters: ReadonlySet<Entry>): (entry: Entry) => boolean {
  const listed = meetingsWith(attendance, ({ role }) => role === 'member');
  return (entry) =>
    entry.role === 'unknown' &&
    listed.has(entry.meeting) &&
    entry.party === null &&
    !voters.has(entry) &&
    !isAbsent(entry);
}

/** A joint meeting also lists the members of the other body, so it shows no membership where the body also meets alone. */
function ownMeetingTest(attendance: readonly Entry[]): (entry: Entry) => boolean {
  const alone = calendarOf(attendance.filter(({ isJoint }) => !isJoint));
  const joint = meetingsWith(attendance, ({ isJoint }) => isJoint);
  return (entry) => {
    const day = joint.has(entry.meeting) ? dayOf(entry) : null;
    return day === null || alone.count({ first: day - rules.termSlackDays, last: day + rules.termSlackDays }) === 0;
  };
}

/**
 * Finds the entries on the first or last day of the archive, or of a long gap in it. One fills a `vacancy` if it is surely
 * read, and the regulars who are missing since the neighbouring meeting are as many as the new names.
 */
function endFinder(
  lists: readonly (readonly Entry[])[],
  regulars: ReadonlySet<Entry>,
): (entry: Entry) => 'end' | 'vacancy' | undefined {
  const ends = new Map<string, boolean>();
  for (const order of [lists, lists.toReversed()]) {
    const days = [...Map.groupBy(order, ([first]) => first?.date ?? first?.meeting).values()];
    const dayAt = (at: number): number => dayOf(days[at]?.[0]?.[0] ?? { date: null }) ?? Number.NaN;
    for (const [at, day] of days.entries()) {
      if (Math.abs(dayAt(at + 1) - dayAt(at)) <= rules.termGapDays) continue;
      const seats = days[at - 1]?.[0]?.filter((entry) => regulars.has(entry)).length ?? 0;
      for (const list of day) ends.set(list[0]?.meeting ?? '', list.length <= seats);
    }
  }
  return ({ meeting, confidence = 0 }) =>
    ends.get(meeting) && confidence >= sureEntry ? 'vacancy' : ends.has(meeting) ? 'end' : undefined;
}

/** A name in a sentence of apologies gets a low confidence. It is no longer doubtful once the person is a known member. */
export function confirmedEntries({ terms }: Roster, confident: ReadonlySet<Entry>): Set<Entry> {
  const isKnown = (term: readonly Entry[]): boolean =>
    meetingCount(term.filter((entry) => confident.has(entry))) >= rules.series;
  return new Set([...terms.values()].flat().filter(isKnown).flat());
}

/** Leaves out the terms in which the person is mostly listed as staff or as a guest. */
function termsAsMember(person: Person, voters: ReadonlySet<Entry>, calendar: Calendar): Entry[][] {
  const all = entriesOf(person);
  const visits = all.filter(isVisitor);
  const own = all.filter((entry) => !isVisitor(entry) && (voters.has(entry) || entry.mention === undefined));
  const dated = termsOf(own, calendar);
  return (dated.length > 0 || own.length === 0 ? dated : [own]).filter((term) => {
    const period = periodOf(term);
    const near = visits.filter(
      (visit) => visit.date === null || distance(period, periodOf([visit])) <= rules.termSlackDays,
    );
    // Both members and clerks write minutes.
    const asMember = term.filter((entry) => !writesMinutes(entry));
    return near.length <= asMember.length;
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

function isUnknown(person: Person, hasAttendance: boolean, hasList: (entry: Entry) => boolean): boolean {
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
  return !isFull || (meetingCount(votes) < rules.series && votes.every(hasList));
}

/** Returns a test for the entries that a list prints right between two regulars. */
function listedAmongTest(attendance: readonly Entry[], regulars: ReadonlySet<Entry>): (entry: Entry) => boolean {
  const lists = Map.groupBy(attendance, ({ meeting }) => meeting);
  const among = (list: readonly Entry[]): Entry[] => {
    const hasRegular = (from: number, to: number): boolean =>
      list.slice(Math.max(0, from), to).some((entry) => regulars.has(entry));
    return list.filter((_, at) => hasRegular(at - 2, at) && hasRegular(at + 1, at + 3));
  };
  const foundIn = memoised(
    (meeting) =>
      new Set(
        Map.groupBy(lists.get(meeting) ?? [], ({ status }) => status)
          .values()
          .flatMap(among),
      ),
  );
  return (entry) => foundIn(entry.meeting).has(entry);
}
