// Links a surname, a first name or a name with initials to the one person who fits it at that date.
import { fullness, type NameForm, standsFor } from '../name-forms.ts';
import { slug } from '../names.ts';
import { rules } from '../rules.ts';
import {
  add,
  type Draft,
  draftOf,
  type Entry,
  entriesOf,
  formsOf,
  indexByWord,
  isVisitor,
  type Linked,
} from './drafts.ts';
import {
  type Calendar,
  dayCount,
  dayOf,
  daysAround,
  distance,
  meetingCount,
  type Period,
  periodOf,
  steadyPeriodOf,
  termsOf,
} from './periods.ts';

/** A person with a fuller name, in one of their terms. */
interface Candidate {
  readonly draft: Draft;
  /** Null if no entry has a date. */
  readonly period: Period | null;
  readonly entries: readonly Entry[];
}

/** Shares of the meetings in their terms that list a member, and at most a frequent visitor. */
const [memberPresence, visitorPresence] = [0.5, 0.25];

export interface ShortNames {
  /** The people who are known by a short name only. */
  readonly people: Draft[];
  readonly unlinked: Linked[];
}

/** Adds the entries of the `short` drafts to the `known` ones that they stand for. */
export function linkShortNames(short: readonly Draft[], known: readonly Draft[], calendar: Calendar): ShortNames {
  if (short.length === 0) return { people: [], unlinked: [] };
  // A person is also known by the other spellings that were merged into their name.
  const spellings = new Map(
    known.flatMap((draft) => formsOf(draft).map((form) => [draftOf(form, []), draft] as const)),
  );
  const near = indexByWord(spellings.keys());
  const candidates = new Map(known.map((draft) => [draft, candidatesOf(draft, calendar)]));
  const result: ShortNames = { people: [], unlinked: [] };
  const links: (Linked & { draft: Draft })[] = [];
  for (const draft of short) {
    const fitting = near(draft.form).filter(({ form }) => standsFor(draft.form, form));
    const namesakes = [...new Set(fitting.flatMap((spelling) => spellings.get(spelling) ?? []))];
    const terms = namesakes.flatMap((namesake) => candidates.get(namesake) ?? []);
    const all = entriesOf(draft);
    const reasonOf = new Map(draft.entries.map(({ entry, reason }) => [entry, reason]));
    const unmatched: Entry[] = [];
    for (const run of [...careersOf(all, namesakes, calendar), all.filter(({ date }) => date === null)]) {
      const choose = chooser(draft.form, run, terms, calendar);
      for (const entry of run) {
        const [only, second] = choose(entry);
        if (only === undefined) unmatched.push(entry);
        else if (second !== undefined) result.unlinked.push({ entry, reason: 'the short name fits several people' });
        else links.push({ entry, draft: only, reason: reasonFor(draft.form, entry, only) });
      }
    }
    const people = ownPeople(unmatched, namesakes, calendar);
    const linkedOf = (entry: Entry): Linked => ({ entry, reason: reasonOf.get(entry) ?? '' });
    result.people.push(...people.map((entries) => draftOf(draft.form, entries.map(linkedOf))));
    const own = new Set(people.flat());
    for (const entry of unmatched)
      if (!own.has(entry)) result.unlinked.push({ entry, reason: 'the short name fits nobody for certain' });
  }
  // These are added last, so that the result does not depend on the order of the short names.
  for (const { draft, entry, reason } of links) add(draft, entry, reason);
  return result;
}

function candidatesOf(draft: Draft, calendar: Calendar): Candidate[] {
  const all = entriesOf(draft);
  const terms = termsOf(all, calendar);
  if (terms.length === 0) return [{ draft, period: null, entries: all }];
  return terms.map((entries) => ({ draft, period: steadyPeriodOf(entries), entries }));
}

function reasonFor(form: NameForm, { party }: Entry, { parties }: Draft): string {
  if (fullness(form) === 0) return 'the only one of this name at that date';
  return party !== null && parties.has(slug(party))
    ? 'initials and surname, same party and term'
    : 'initials and surname, same term';
}

/** Given one term of a short name, returns a function that lists the people whom one of its entries may be. */
function chooser(
  form: NameForm,
  run: readonly Entry[],
  terms: readonly Candidate[],
  calendar: Calendar,
): (entry: Entry) => Draft[] {
  const counts = Map.groupBy(run, ({ meeting }) => meeting);
  const reach = fullness(form) > 0 ? daysAround : rules.termGapDays;
  const whole = run[0]?.date ? periodOf(run) : null;
  const inReach = terms.filter(({ period }) => period === null || whole === null || distance(period, whole) <= reach);
  // Someone who is mostly listed beside the short name is another person.
  const listed = listingsOf(run);
  const apart = inReach.filter(
    ({ entries }) => 2 * entries.filter(({ meeting }) => listed.has(meeting)).length <= entries.length,
  );
  const others = withoutSlips(apart, form, run);
  const presenceOf = ({ period, entries }: Candidate): number => {
    if (period === null) return 1;
    const short = meetingCount(run.filter((entry) => isWithin(entry, period, 0)));
    return meetingCount(entries) / Math.max(1, calendar.count(period) - short);
  };
  const facts = new Map(
    others.map((term) => [
      term,
      {
        presence: presenceOf(term),
        meetings: meetingCount(term.entries),
        isVisitor: 2 * term.entries.filter(isVisitor).length > term.entries.length,
        isListed: term.entries.some(({ mention, hasVoted }) => !mention || mention === 'elected' || hasVoted),
      },
    ]),
  );
  // A vote may print a name in full that the list has shortened or broken in two.
  const listings = new Map(others.map(({ draft }) => [draft, listingsOf(entriesOf(draft))]));
  const isMember = (term: Candidate): boolean => {
    const { meetings = 0, presence = 0 } = facts.get(term) ?? {};
    return meetings >= rules.series && presence >= memberPresence;
  };
  const isOccasional = (term: Candidate): boolean => {
    const { meetings = 0, presence = 0 } = facts.get(term) ?? {};
    return meetings === 1 || presence < visitorPresence;
  };
  return (entry) => {
    const present = [...new Set(inReach.flatMap(({ draft }) => (draft.meetings.has(entry.meeting) ? draft : [])))];
    if (entry.mention && present.length > 1) return present;
    const possible = others.filter(
      (term) =>
        !(entry.mention ? term.draft.meetings : listings.get(term.draft))?.has(entry.meeting) &&
        (entry.party === null || term.draft.parties.size === 0 || term.draft.parties.has(slug(entry.party))) &&
        (isVisitor(entry) || !facts.get(term)?.isVisitor) &&
        (entry.mention !== undefined || facts.get(term)?.isListed),
    );
    // A list that repeats a member's name does not mean a namesake who came once.
    const hasMember = possible.some(isMember) || present.some(({ meetings }) => meetings.size > rules.series);
    const likely = hasMember && !isVisitor(entry) ? possible.filter((term) => !isOccasional(term)) : possible;
    const nearest = [0, rules.termSlackDays]
      .map((slack) => likely.filter(({ period }) => period !== null && isWithin(entry, period, slack)))
      .find(({ length }) => length > 0);
    const fitting = [...new Set((nearest ?? likely).map(({ draft }) => draft))];
    // One person cannot be both entries of a list that prints the name twice.
    const isDoubled = (counts.get(entry.meeting) ?? []).some(
      (other) => other !== entry && other.status !== entry.status && !other.mention && !entry.mention,
    );
    return isDoubled && fitting.length === 1 ? [...fitting, ...fitting] : fitting;
  };
}

/**
 * Names that are printed once or twice cannot make a far more frequent one ambiguous. Of several, one gives that name in
 * full only if no other ends in the same word and is listed in the same period.
 */
function withoutSlips(terms: readonly Candidate[], form: NameForm, run: readonly Entry[]): readonly Candidate[] {
  const most = Math.min(rules.series - 1, rules.slipPart * meetingCount(run));
  const isAlone = (some: readonly Candidate[]): boolean => new Set(some.map(({ draft }) => draft)).size <= 1;
  const rivals = terms.filter(({ entries }) =>
    entries.some((entry) => (entry.mention ? entry.mention === 'elected' : !isVisitor(entry))),
  );
  const isSlip = ({ draft, entries }: Candidate): boolean =>
    dayCount(entries) <= most && draft.meetings.size <= rules.series * most;
  const { slips = [], supported = [] } = Object.groupBy(rivals, (term) => (isSlip(term) ? 'slips' : 'supported'));
  const period = periodOf(run);
  const fitting = slips.filter(
    ({ draft, entries }) =>
      draft.form.family === form.family && entries.some((entry) => !entry.mention && isWithin(entry, period, 0)),
  );
  // A substitute is not the member whose place they take, and neither is someone who has been listed beside them.
  const listed = listingsOf(run);
  const isOther = ({ entries }: Candidate): boolean =>
    (entries.every(isSubstitute) && !run.some(isSubstitute)) || !listingsOf(entries).isDisjointFrom(listed);
  const named = isAlone(rivals) ? rivals : supported.length === 0 && isAlone(fitting) ? fitting : [];
  const kept = named.filter((term) => !isOther(term));
  return terms.filter((term) => !isSlip(term) || kept.includes(term) || term.entries.some(isVisitor));
}

const isSubstitute = ({ role }: Entry): boolean => role === 'substitute';

const listingsOf = (entries: readonly Entry[]): Set<string> =>
  new Set(entries.flatMap(({ meeting, mention }) => (mention ? [] : meeting)));

function isWithin(entry: Entry, period: Period, slack: number): boolean {
  const day = dayOf(entry);
  return day !== null && distance(period, { first: day, last: day }) <= slack;
}

/**
 * A regular may return for two meetings after one term out of office, and as a regular after two terms. Any later, the
 * short name is taken for a namesake's.
 */
function careersOf(entries: readonly Entry[], namesakes: readonly Draft[], calendar: Calendar): Entry[][] {
  const careers: Entry[][] = [];
  const recurs = (term: readonly Entry[]): boolean => dayCount(term) > 1;
  for (const term of termsOf(entries, calendar)) {
    const earlier = recurs(term)
      ? careers.findLast((career) => recurs(career) && !areTwoPeople(career, term, namesakes))
      : undefined;
    if (earlier && distance(periodOf(earlier), periodOf(term)) <= daysAround * [earlier, term].filter(isRegular).length)
      careers[careers.indexOf(earlier)] = earlier.concat(term);
    else careers.push(term);
  }
  return careers;
}

/** Two terms of a short name are those of a father and a son, say, if they show different parties or fuller names. */
function areTwoPeople(one: readonly Entry[], other: readonly Entry[], namesakes: readonly Draft[]): boolean {
  const partiesIn = (term: readonly Entry[]): Set<unknown> =>
    new Set(term.flatMap(({ party }) => (party === null ? [] : slug(party))));
  const namesIn = (term: readonly Entry[]): Set<unknown> => {
    const [period, listed] = [periodOf(term), listingsOf(term)];
    const takesSeat = (entry: Entry): boolean =>
      !entry.mention && !isVisitor(entry) && !listed.has(entry.meeting) && isWithin(entry, period, rules.termSlackDays);
    return new Set(namesakes.filter((draft) => entriesOf(draft).some(takesSeat)));
  };
  return [partiesIn, namesIn].some((signsIn) => {
    const [first, second] = [signsIn(one), signsIn(other)];
    return first.size > 0 && second.size > 0 && first.isDisjointFrom(second);
  });
}

const isRegular = (term: readonly Entry[]): boolean => dayCount(term) >= rules.series;

/**
 * Of the entries that fit nobody, those that are people of their own. Few may be in a list that prints the name twice.
 * Beside a fuller name, they must also recur, and more often than a list repeats a member by mistake.
 */
function ownPeople(entries: readonly Entry[], namesakes: readonly Draft[], calendar: Calendar): Entry[][] {
  const doubled = [...Map.groupBy(entries, ({ meeting }) => meeting).values()].filter(({ length }) => length > 1);
  if (doubled.length > rules.outvotedPart * meetingCount(entries)) return [];
  const careers = careersOf(entries, namesakes, calendar);
  const recurring = careers.length > 1 ? careers.filter((career) => meetingCount(career) > 1) : careers;
  const people = careers.length === 0 ? [[]] : recurring.length > 1 ? recurring.filter(isRegular) : recurring;
  if (people.length === 1) people[0] = [...(people[0] ?? []), ...entries.filter(({ date }) => date === null)];
  return people.filter((own) => {
    const met = namesakes.filter(({ meetings }) => own.some(({ meeting }) => meetings.has(meeting)));
    const needed = Math.max(rules.series, ...met.map(({ meetings }) => rules.outvotedPart * meetings.size));
    return meetingCount(own) >= (namesakes.length > 0 ? needed : 1);
  });
}
