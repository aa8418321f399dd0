// Finds the item in which a postponed, referred or recommended matter is taken up again, or a measure is read again.
import { termsOf } from '../facets/terms.ts';
import { memoised } from '../memoised.ts';
import { type ItemLink, numberKey, unrevisedKey } from './cases.ts';
import { bodyKey, containsWords, type Found } from './item-references.ts';
import { measureIn, sameMeasure } from './measures.ts';
import { rules } from './rules.ts';
import { titleIndex } from './title-index.ts';
import { areRelated, overlapsTitle, splitAtBody, type Titled, titleMatch } from './titles.ts';

export interface Treatment extends Titled {
  readonly id: string;
  /** Shared by the extracts of one meeting. */
  readonly meeting: string;
  readonly day: number | null;
  readonly bodyId: string | null;
  readonly number: string | null;
  readonly caseNumber: string | null;
  /** The ordinance or resolution that it deals with: `ordinance 2024-14`. */
  readonly measure: string | null;
  /** 0 if the item names none. */
  readonly reading: number;
}

export type Next = Found & Pick<ItemLink, 'joinsCases'>;

/** Where the minutes send a matter. */
export interface Route {
  /** Postponed matters stay with their body. */
  readonly isPostponed: boolean;
  /** Ids of the bodies that the item names as recipients. */
  readonly bodies: readonly string[];
  /** The words that pass it on. They may name a body of which the archive has no minutes. */
  readonly wording: string;
}

export interface Minutes {
  isPending(item: Treatment): boolean;
  textOf(item: Treatment): string;
  /** A joint meeting has several. */
  bodiesOf(item: Treatment): readonly (string | null)[];
  /** The items that deal with its measure. */
  withMeasure(item: Treatment): readonly Treatment[];
}

/**
 * Takes the items of one organization, oldest first, and the links that their minutes print. An item without a route
 * is not pending, and is followed only to another reading.
 */
export function treatmentFinder(
  items: readonly Treatment[],
  links: readonly ItemLink[],
  minutes: Minutes,
): (item: Treatment, route?: Route) => Next | undefined {
  const dated = items.filter(({ day }) => day !== null);
  const keys = new Map(
    dated.filter(({ caseNumber }) => caseNumber !== null).map((item) => [item, numberKey(item.caseNumber ?? '')]),
  );
  const byNumber = Map.groupBy(keys.keys(), (item) => keys.get(item));
  const linked = Map.groupBy(
    links.flatMap(({ from, to }) => [[from, to] as const, [to, from] as const]),
    ([from]) => from,
  );
  const byId = new Map(dated.filter(({ id }) => linked.has(id)).map((item) => [item.id, item]));
  const withTitle = titleIndex(dated);
  const withReference = referenceIndex(dated);
  const withReport = reportIndex(dated);
  const laterReadings = dated.filter(({ reading }) => reading > 1);
  const beforeReadings = new Set(
    laterReadings.flatMap((item) => [
      ...withTitle(item),
      ...withReference(item),
      ...minutes.withMeasure(item),
      ...(byNumber.get(keys.get(item) ?? '') ?? []),
    ]),
  );
  const stems = new Map<Treatment, ReadonlySet<string>>();
  const stemsOf = (item: Treatment): ReadonlySet<string> => {
    const found = stems.get(item) ?? new Set(termsOf(minutes.textOf(item), item.language).map(({ stem }) => stem));
    stems.set(item, found);
    return found;
  };
  const isSameBody = (one: Treatment, other: Treatment): boolean =>
    minutes.bodiesOf(one).some((id) => minutes.bodiesOf(other).includes(id));
  /** A matter comes back to its own body, or appears in the one it was sent to. If none is named, any other may get it. */
  const isOnRoute = (item: Treatment, other: Treatment, { isPostponed, bodies }: Omit<Route, 'wording'>): boolean =>
    isSameBody(item, other) ||
    minutes.bodiesOf(other).some((id) => bodies.includes(id ?? '')) ||
    (!isPostponed && bodies.length === 0);
  return (item, route) => {
    if (!route && item.reading !== 1 && !beforeReadings.has(item)) return undefined;
    const { day } = item;
    const none = (reason: string): Next | undefined => route && { item: null, reason };
    if (day === null) return none('the meeting has no date');
    const key = keys.get(item) ?? null;
    // Two meetings of one day have no known order, but a matter goes from the one that passes it on to the other.
    const isLater = (other: Treatment): boolean =>
      (Number(other.day) > day ||
        (other.day === day && !!route?.bodies.includes(other.bodyId ?? '') && other.meeting !== item.meeting)) &&
      (route !== undefined || item.reading === 1 || other.reading > Math.max(1, item.reading));
    const numbered = key === null ? [] : (byNumber.get(key) ?? []);
    const named = (linked.get(item.id) ?? []).flatMap(([, id]) => byId.get(id) ?? []);
    const certain = earliest(item, [...named, ...numbered, ...minutes.withMeasure(item)].filter(isLater));
    if (certain) {
      const unnumbered = named.includes(certain) ? 'the minutes link them' : sameMeasure;
      return { item: certain.id, reason: numbered.includes(certain) ? 'same case number' : unnumbered };
    }
    const isNear = (other: Treatment): boolean =>
      Math.abs(Number(other.day) - day) <= (route ? rules.returnDays : rules.proposalDays);
    const isPossible = (other: Treatment): boolean =>
      isLater(other) &&
      isNear(other) &&
      (key === null || unrevisedKey(keys.get(other) ?? key) === unrevisedKey(key)) &&
      isOnRoute(item, other, route ?? { isPostponed: true, bodies: [] });
    // Two numbers that both end like a revision may be neighbours in one series, so their titles must match in full.
    const areNeighbours = (other: Treatment): boolean =>
      [key, keys.get(other)].every((own) => own && own !== unrevisedKey(own));
    const referenced = withReference(item).filter(
      (other) => isPossible(other) && !areNeighbours(other) && areRelated(item, other),
    );
    const titled = withTitle(item);
    const recurs = (other: Treatment): boolean =>
      route
        ? Number(other.day) < day && !minutes.isPending(other) && other.reading === 0
        : other.meeting !== item.meeting && other.reading === item.reading && isNear(other);
    const isStanding =
      termsOf(item.title, item.language).length === 0 ||
      titled.some((other) => other.bodyId === item.bodyId && recurs(other));
    const possible = following(titled, day).filter(isPossible);
    const hasSubject = (other: Treatment): boolean => route !== undefined && hasSameSubject(item, other, stemsOf);
    // Only the first day counts, and reading the text of every later one would be slow.
    const firstDay = isStanding ? possible.find(hasSubject)?.day : undefined;
    const alike = isStanding ? possible.filter((other) => other.day === firstDay && hasSubject(other)) : possible;
    const reported = route && !isStanding ? withReport(item, route, isPossible) : [];
    const found = earliest(item, [...referenced, ...alike, ...reported]);
    if (found === undefined) return none('no later item has its case number or title');
    const byTitle = `same title, ${isSameBody(item, found) ? 'same' : 'receiving'} body`;
    const byOther = referenced.includes(found) ? 'same number, like title' : 'like title, after the name of a body';
    return { item: found.id, reason: alike.includes(found) ? byTitle : byOther, joinsCases: true };
  };
}

/**
 * Returns a search for the items in which a body reports on a matter: "Harbour Committee – Mooring fees". The titles
 * must match without that name. If the matter was sent to that body, it is enough that they overlap.
 */
function reportIndex(
  items: readonly Treatment[],
): (item: Treatment, route: Route, isPossible: (other: Treatment) => boolean) => Treatment[] {
  const subjects = new Map(
    items
      .filter(({ title }) => /[-–—:]\s/u.test(title))
      .map((other) => [other, splitAtBody(other)] as const)
      .filter(([, { body }]) => body),
  );
  const reports = [...subjects.keys()];
  return (item, { wording }, isPossible) => {
    const own = splitAtBody(item);
    if (reports.length === 0 || termsOf(own.title, own.language).length < rules.specificTitle) return [];
    const recipients = bodyKey(wording, item.language);
    const possible = following(reports, Number(item.day)).filter(isPossible);
    return possible.flatMap((other) => {
      const subject = subjects.get(other) ?? splitAtBody(other);
      const isRecipient = (): boolean => containsWords(recipients, bodyKey(subject.body, item.language));
      const isSame =
        titleMatch(own, subject) > 0 ? own.body === '' || isRecipient() : overlapsTitle(own, subject) && isRecipient();
      return isSame ? [other] : [];
    });
  };
}

/**
 * Returns a search for the items that print one of an item's numbers: that of a measure that they may only cite,
 * that of a paper in any revision, or a long one in the margin. None of them proves a link by itself.
 */
function referenceIndex(items: readonly Treatment[]): (item: Treatment) => Treatment[] {
  const numbersOf = (item: Treatment): string[] => {
    const inMargin = /\d{5}|\d\d[-/]\d{3}|\d{3}\/\d\d/u.test(item.number ?? '') ? item.number : null;
    if (item.caseNumber === null && inMargin === null) return [];
    return [item.caseNumber, inMargin].flatMap((number) => numberKey(number ?? '') ?? []).map(unrevisedKey);
  };
  const withNumber = lazyIndex(items, numbersOf);
  // Finding the measure of every title would be slow, so only those with the same digits are examined.
  const withDigits = lazyIndex(items, ({ title }) => digitRuns(title));
  const withMeasure = memoised((measure) => {
    const [rarest = []] = digitRuns(measure)
      .map(withDigits)
      .sort((one, other) => one.length - other.length);
    return rarest.filter((other) => measureIn(other.title, other.language)?.key === measure);
  });
  return (item) => {
    const measure = measureIn(item.title, item.language)?.key;
    return [...numbersOf(item).flatMap(withNumber), ...(measure ? withMeasure(measure) : [])];
  };
}

/** Of items in order of time, those from a day until a matter of that day can no longer come back. */
function following(items: readonly Treatment[], day: number): Treatment[] {
  const firstAfter = (last: number): number => {
    let [low, high] = [0, items.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (Number(items[middle]?.day) <= last) low = middle + 1;
      else high = middle;
    }
    return low;
  };
  return items.slice(firstAfter(day - 1), firstAfter(day + Math.max(rules.returnDays, rules.proposalDays)));
}

const digitRuns = (text: string): string[] => text.match(/\d+/gu) ?? [];

/** Returns a search for the items that have a key. The index is built on first use. */
function lazyIndex(
  items: readonly Treatment[],
  keysOf: (item: Treatment) => readonly string[],
): (key: string) => readonly Treatment[] {
  let index: Map<string, Treatment[]> | undefined;
  return (wanted) => {
    if (index === undefined) {
      index = new Map();
      for (const item of items) for (const key of keysOf(item)) if (!index.get(key)?.push(item)) index.set(key, [item]);
    }
    return index.get(wanted) ?? [];
  };
}

/** A standing item such as "Other business" recurs with new matters, so its text has to show that one came back. */
function hasSameSubject(item: Treatment, other: Treatment, stemsOf: (item: Treatment) => ReadonlySet<string>): boolean {
  const own = stemsOf(item);
  if (own.size < rules.subjectWords) return item.bodyId === other.bodyId;
  const later = stemsOf(other);
  return (
    own.intersection(later).size >= rules.sameSubject * Math.max(rules.subjectWords, Math.min(own.size, later.size))
  );
}

/** Of several items on the first day, the one with the closest title. */
function earliest(item: Treatment, candidates: readonly Treatment[]): Treatment | undefined {
  return candidates.toSorted(
    (one, other) => Number(one.day) - Number(other.day) || titleMatch(item, other) - titleMatch(item, one),
  )[0];
}
