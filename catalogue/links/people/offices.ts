// Joins the elections of a body and the offices in its attendance lists into terms of office.
import { rules } from '../rules.ts';
import { byOffice, isLeadingTitle } from './office-keys.ts';
import { dayCount, dayOf, daysAround, meetingCount } from './periods.ts';
import { presides } from './rival-offices.ts';
import type { Sighting } from './sighting.ts';

export interface OfficeTerm {
  /** Equal for the names of one office. */
  readonly key: string;
  /** Oldest first. */
  readonly sightings: readonly Sighting[];
  /** The date on which a successor is first seen. */
  readonly succeeded: string | null;
  /** Set if a user has given or ended it. `last` is null while it is open. */
  readonly given?: { readonly last: string | null; readonly office?: string | undefined };
}

/** The offices that have one holder at a time. */
export const singleOffices: ReadonlySet<string> = new Set(['chair', 'vice-chair', 'treasurer']);

/** Days after an election in which the attendance lists still show its result. */
const confirmingDays = 300;

/** Someone who chairs one meeting only stands in if others chair several within so many days. */
const standInDays = 120;

export function officeTerms(sightings: readonly Sighting[], body: string): OfficeTerm[] {
  const sorted = sightings.toSorted((one, other) => (one.date ?? '').localeCompare(other.date ?? ''));
  const offices = byOffice(sorted, body);
  const termsIn = (key: string, printed: readonly Sighting[]): OfficeTerm[] => {
    const found = [...singleOffices, 'mayor', 'president'].includes(key) ? withoutJointElections(printed) : printed;
    if (key === 'secretary') return secretaries(found);
    if (!singleOffices.has(key)) return termsByPerson(key, found);
    const elsewhere = otherElections(found, key);
    const own = found.filter((sighting) => !elsewhere.has(sighting));
    const terms = successions(own).map((term) => ({ key, ...term }));
    return [
      ...(key === 'chair' ? chairs(terms, own, sorted) : terms),
      ...termsByPerson(`other-${key}`, [...elsewhere]),
    ];
  };
  const chairing = termsIn('chair', offices.get('chair') ?? []);
  const chaired = Map.groupBy(chairing, ({ key, sightings: [first] }) => key === 'chair' && first?.person);
  // A list that gives the sitting chair the role of vice-chair, but not the title, is misread.
  const isMisread = ({ person, date, office, item }: Sighting): boolean =>
    office === null &&
    item === null &&
    date !== null &&
    (chaired.get(person) ?? []).some(
      ({ sightings: own }) => (own[0]?.date ?? date) < date && date < (own.at(-1)?.date ?? date),
    );
  return [...offices].flatMap(([key, printed]) =>
    key === 'chair'
      ? chairing
      : termsIn(key, key === 'vice-chair' ? printed.filter((one) => !isMisread(one)) : printed),
  );
}

/** One item cannot elect many people to a single office. The word is then someone's title, or names another body's office. */
function withoutJointElections(sightings: readonly Sighting[]): Sighting[] {
  const byItem = Map.groupBy(sightings, ({ item }) => item);
  const elected = (item: string): number => new Set(byItem.get(item)?.map(({ person }) => person)).size;
  return sightings.filter(({ item }) => item === null || elected(item) < rules.series);
}

/**
 * A term needs a user's word or two supports, of which only one may be an election. `listings` are the meetings during
 * the term that list the person. A title that few of them print is more likely that of a list, or of a neighbour in it.
 */
export function isConfirmed({ key, sightings, given }: OfficeTerm, listings: number): boolean {
  if (given || sightings.some(({ sign }) => sign === 'corrected')) return true;
  if (key === 'unknown' || key.startsWith('other-')) return false;
  if (sightings.some(({ isReviewed }) => isReviewed)) return true;
  const listed = sightings.filter(({ item }) => item === null);
  const isElected = listed.length < sightings.length;
  const meetings = meetingCount(sightings);
  if (key !== 'chair') return listed.length > 0 && meetings > 1 && (isElected || 2 * meetings > listings);
  // Someone who presides without the title may only stand in.
  const titled = listed.filter(({ office }) => office !== null && isLeadingTitle(office));
  if (!isElected && titled.length === 0) return meetings >= rules.series;
  return (listed.length > 0 && meetings > 1) || titled.some(presides);
}

/** Without an election or a title, a chair must lead most meetings. Members who take turns only chair their meetings. */
function chairs(terms: readonly OfficeTerm[], chairing: readonly Sighting[], all: readonly Sighting[]): OfficeTerm[] {
  const during = ({ sightings }: OfficeTerm, slack = 0): Sighting[] => {
    const [first = null, last = null] = [sightings[0], sightings.at(-1)].map((each) => each && dayOf(each));
    if (first === null || last === null) return [...sightings];
    return chairing.filter((_, at) => (days[at] ?? Number.NaN) >= first - slack && (days[at] ?? 0) <= last + slack);
  };
  const days = chairing.map(dayOf);
  const { held = [], inTurns = [] } = Object.groupBy(terms, (term) => {
    const isNamed = term.sightings.some(
      ({ item, office, sign }) => item !== null || sign === 'corrected' || isLeadingTitle(office ?? ''),
    );
    const led = meetingCount(term.sightings);
    const others = meetingCount(during(term, led === 1 ? standInDays : 0)) - led;
    return isNamed || others <= 1 || led > 2 * others ? 'held' : 'inTurns';
  });
  // The minutes may call the first chair by a title long before they say who presides.
  const [first] = chairing;
  const earlier = all.filter(({ sign, date }) => sign === 'addressed' && date !== null && date < (first?.date ?? ''));
  const since = earlier
    .slice(earlier.findLastIndex(({ person }) => person !== first?.person) + 1)
    .map((each) => ({ ...each, office: null, role: null }));
  return [
    ...held.map((term) =>
      term.sightings[0] === first
        ? { ...term, sightings: withoutLongGaps([...since, ...term.sightings]).at(-1) ?? [] }
        : term,
    ),
    ...termsByPerson(
      'meeting-chair',
      inTurns.flatMap((term) => during(term)),
    ),
  ];
}

function termsByPerson(key: string, sightings: readonly Sighting[]): OfficeTerm[] {
  return [...Map.groupBy(sightings, ({ person }) => person).values()]
    .flatMap(withoutLongGaps)
    .map((own) => ({ key, sightings: own, succeeded: null }));
}

/** Someone who takes the minutes once or twice in place of the usual secretary does not hold the office. */
function secretaries(sightings: readonly Sighting[]): OfficeTerm[] {
  const terms = termsByPerson('secretary', sightings);
  const established = terms.filter((term) => isEstablished(term.sightings));
  if (established.length === 0) return terms;
  return terms.filter((term) => established.includes(term) || term.sightings.some(({ office }) => office !== null));
}

/**
 * A council also elects the chairs of its committees. Such an election shows because the next lists name another chair,
 * or, without lists, because one meeting elects several.
 */
function otherElections(sightings: readonly Sighting[], key: string): Set<Sighting> {
  const { listed = [], elected = [] } = Object.groupBy(sightings, ({ item }) => (item === null ? 'listed' : 'elected'));
  const rivals = Map.groupBy(elected, ({ meeting }) => meeting);
  const isElsewhere = ({ person, meeting, date, sign }: Sighting): boolean => {
    const day = dayOf({ date }) ?? Number.NaN;
    const from = listed.findIndex((later) => (later.date ?? '') > (date ?? ''));
    const next =
      from < 0
        ? []
        : listed.slice(from, from + rules.series).filter((later) => (dayOf(later) ?? 0) - day < confirmingDays);
    if (next.length >= 2) return 2 * next.filter((later) => later.person === person).length < next.length;
    const stays = next[0] !== undefined && next[0].person !== person && next[0].person === listed[from - 1]?.person;
    if (stays || (key === 'chair' && sign === 'passed-over')) return true;
    // A body that meets once a year confirms its choice only at the next meeting.
    return (rivals.get(meeting) ?? []).some((rival) => rival.person !== person) && listed[from]?.person !== person;
  };
  return new Set(elected.filter(isElsewhere));
}

/** The terms of an office with one holder at a time. Someone who stands in for a day or two does not hold it. */
function successions(sightings: readonly Sighting[]): Omit<OfficeTerm, 'key'>[] {
  const byPerson = Map.groupBy(sightings, ({ person }) => person);
  const meetings = [...Map.groupBy(sightings, ({ meeting }) => meeting).values()];
  const presiding = Map.groupBy(sightings.filter(presides), ({ person }) => person);
  const presided = (person = ''): number => presiding.get(person)?.length ?? 0;
  const outranks = (person: string, holder = ''): boolean =>
    presided(person) > Math.max(2 * presided(holder), (byPerson.get(holder)?.length ?? 0) / 2);
  const runs: Sighting[][] = [];
  for (const seen of meetings) {
    // The meeting that elects a new chair often lists the old one.
    const ordered = seen.toSorted((one, other) => Number(one.item !== null) - Number(other.item !== null));
    const holder = runs.at(-1)?.[0]?.person;
    const listed = ordered.filter(({ item }) => item === null);
    const usual =
      listed.find((each) => presides(each) && each.office !== null && outranks(each.person, holder)) ??
      listed.find(({ person }) => person === holder) ??
      listed.toSorted(
        (one, other) => (byPerson.get(other.person)?.length ?? 0) - (byPerson.get(one.person)?.length ?? 0),
      )[0];
    for (const sighting of ordered.filter(({ person, item }) => item !== null || person === usual?.person)) {
      if (runs.at(-1)?.[0]?.person !== sighting.person) runs.push([]);
      runs.at(-1)?.push(sighting);
    }
  }
  const terms: Sighting[][] = [];
  for (const [at, run] of runs.entries()) {
    const holder = terms.at(-1);
    const returns = runs.slice(at + 1, at + 1 + rules.series).some(([next]) => next?.person === holder?.[0]?.person);
    const isBrief = dayCount(run) < rules.series && run.every(({ item }) => item === null);
    if (holder !== undefined && holder[0]?.person === run[0]?.person) holder.push(...run);
    else if (!(isBrief && (returns || (dayCount(run) === 1 && isEstablished(holder))))) terms.push([...run]);
  }
  return terms.flatMap((term, at) =>
    withoutLongGaps(term).map((own, index, parts) => ({
      sightings: own,
      succeeded: index === parts.length - 1 ? (terms[at + 1]?.[0]?.date ?? null) : null,
    })),
  );
}

const isEstablished = (term: readonly Sighting[] = []): boolean =>
  term.length >= rules.series || term.some(({ item }) => item !== null);

/** Divides one person's sightings where more than a term of office passes without any. */
function withoutLongGaps(sightings: readonly Sighting[]): Sighting[][] {
  const parts: Sighting[][] = [];
  for (const [at, sighting] of sightings.entries()) {
    const [previous, day] = [dayOf(sightings[at - 1] ?? { date: null }), dayOf(sighting)];
    if (at === 0 || (previous !== null && day !== null && day - previous > daysAround)) parts.push([]);
    parts.at(-1)?.push(sighting);
  }
  return parts;
}
