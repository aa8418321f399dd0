// Finds the next step of a matter: it is taken up again, goes on to another body, or its measure is read again.
import { termsOf } from '../facets/terms.ts';
import { memoised } from '../memoised.ts';
import { sameWords } from '../outcomes.ts';
import { allDays, type ItemIndex, itemsOf, type Period } from './business/item-index.ts';
import { type IndexedItem, inOrder, key, mark, numberOf, type Route, referencesOf } from './business/items.ts';
import { type ItemLink, unrevisedKey } from './cases.ts';
import { bodyKey, containsWords, type Found } from './item-references.ts';
import { measureGroups } from './measure-groups.ts';
import { sameMeasure } from './measures.ts';
import { rules } from './rules.ts';
import { around, textLinks } from './same-text.ts';
import { areRelated, overlapsTitle, splitAtBody, titleMatch } from './titles.ts';

export type Next = Found & Pick<ItemLink, 'joinsCases'>;

const bodiesOf = ({ bodies, bodyId }: IndexedItem): readonly (string | null)[] => bodies ?? [bodyId];

const isSameBody = (one: IndexedItem, other: IndexedItem): boolean =>
  bodiesOf(one).some((id) => bodiesOf(other).includes(id));

/** A matter comes back to its own body, or appears in the one it was sent to. If none is named, any other may get it. */
const isOnRoute = (item: IndexedItem, other: IndexedItem): boolean =>
  isSameBody(item, other) ||
  (item.route !== undefined &&
    (bodiesOf(other).some((id) => item.route?.bodies.includes(id ?? '')) ||
      (!item.route.isPostponed && item.route.bodies.length === 0)));

/**
 * An item without a route is not pending, and is followed only to another reading, or by its text. Whatever this reads of other items,
 * `business/reach.ts` must follow the other way.
 */
export function treatmentFinder(
  index: ItemIndex,
  textOf: (item: IndexedItem) => string,
): (item: IndexedItem) => Next | undefined {
  const withMeasure = measureFinder(index);
  const stems = new Map<IndexedItem, ReadonlySet<string>>();
  const stemsOf = (item: IndexedItem): ReadonlySet<string> => {
    return stems.getOrInsertComputed(item, () => new Set(termsOf(textOf(item), item.language).map(({ stem }) => stem)));
  };
  const takenUp = (item: IndexedItem): Next | undefined => {
    const { day, route } = item;
    const none = (reason: string): Next | undefined => route && { item: null, reason };
    if (day === null) return none('the meeting has no date');
    const number = numberOf(item);
    // Two meetings of one day have no known order, but a matter goes from the one that passes it on to the other.
    const isLater = (other: IndexedItem): boolean =>
      other.day !== null &&
      !onlyHearsOf(other, item) &&
      (other.day > day || (other.day === day && isSentTo(item, other) && other.meeting !== item.meeting)) &&
      (route !== undefined || item.reading === 1 || other.reading > Math.max(1, item.reading));
    const numbered = number === null ? [] : inOrder(index.withKey(key.number + number, [day, Infinity]));
    const named = namedWith(index, item);
    const certain = earliest(item, [...named, ...numbered, ...withMeasure(item)].filter(isLater));
    if (certain) {
      const unnumbered = named.includes(certain) ? namedByMinutes : sameMeasure;
      return { item: certain.id, reason: numbered.includes(certain) ? 'same case number' : unnumbered };
    }
    const period: Period = [day, day + (route ? rules.returnDays : rules.proposalDays)];
    const isPossible = (other: IndexedItem): boolean =>
      isLater(other) &&
      isOnRoute(item, other) &&
      (number === null || unrevisedKey(numberOf(other) ?? number) === unrevisedKey(number));
    // Two numbers that both end like a revision may be neighbours in one series, so their titles must match in full.
    const areNeighbours = (other: IndexedItem): boolean =>
      [number, numberOf(other)].every((own) => own && own !== unrevisedKey(own));
    const referenced = referencesOf(item)
      .flatMap((name) => inOrder(index.withKey(name, period)))
      .filter((other) => isPossible(other) && !areNeighbours(other) && areRelated(item, other));
    const possible = inOrder(index.withTitle(item, period).filter(isPossible));
    if (!route && referenced.length + possible.length === 0) return undefined;
    const isStanding = termsOf(item.title, item.language).length === 0 || recurs(index, item, day);
    const hasSubject = (other: IndexedItem): boolean => route !== undefined && hasSameSubject(item, other, stemsOf);
    // Only the first day counts, and reading the text of every later one would be slow.
    const firstDay = isStanding ? possible.find(hasSubject)?.day : undefined;
    const alike = isStanding ? possible.filter((other) => other.day === firstDay && hasSubject(other)) : possible;
    const reported =
      route && !isStanding ? reportsOn(item, route, index.withKey(mark.report, period).filter(isPossible)) : [];
    const found = earliest(item, [...referenced, ...alike, ...reported]);
    if (found === undefined) return none('no later item has its case number or title');
    const byTitle = `same title, ${isSameBody(item, found) ? 'same' : 'receiving'} body`;
    const byOther = referenced.includes(found) ? 'same number, like title' : 'like title, after the name of a body';
    return { item: found.id, reason: alike.includes(found) ? byTitle : byOther, joinsCases: true };
  };
  return (item) => {
    const [own, alike] = [takenUp(item), nextAlike(index, item)];
    const dayOf = (next?: Next): number => index.get(next?.item ?? '')?.day ?? Infinity;
    return dayOf(alike) < dayOf(own) ? alike : own;
  };
}

/** A recommendation is not settled by a committee on the side that only takes note of it. */
const onlyHearsOf = (other: IndexedItem, item: IndexedItem): boolean =>
  item.effect === 'recommends' &&
  !other.effect &&
  !other.isGoverning &&
  !isSameBody(item, other) &&
  !isSentTo(item, other);

const isSentTo = ({ route }: IndexedItem, { bodyId }: IndexedItem): boolean => !!route?.bodies.includes(bodyId ?? '');

/** The first of the items that its text, its number or the minutes link it with, and that have a say after it. */
function nextAlike(index: ItemIndex, item: IndexedItem): Next | undefined {
  const reasons = new Map(textLinks(index, item.id).map(({ to, reason }) => [to, reason]));
  const number = item.isGoverning ? null : numberOf(item);
  const numbered =
    number === null ? [] : [...index.withKey(key.number + number, around(item.day ?? 0, rules.proposalDays))];
  // One number may be that of a whole year's grants.
  for (const other of numbered)
    if (other.isGoverning && titleMatch(item, other) > 0) reasons.getOrInsert(other.id, 'same case number');
  const named = namedWith(index, item);
  const follows = (other: IndexedItem): boolean => {
    const isAbove = !item.isGoverning && !!other.isGoverning;
    const isAdvice = !item.isGoverning && item.effect === 'recommends';
    const days = (other.day ?? -Infinity) - (item.day ?? Infinity);
    if (days < 0 || (days === 0 && !isAbove) || days > rules.proposalDays) return false;
    const isSure = isAbove || named.includes(other);
    if (!isSure && reasons.get(other.id) !== sameWords) return false;
    if (item.effect === undefined) return !item.isGoverning || isSameBody(item, other);
    if (item.route) return !onlyHearsOf(other, item) && (isAbove || isOnRoute(item, other) || isAdvice);
    // A decision stands if the council is only told of it, and if another committee decides for its own part.
    if (item.isGoverning || isSameBody(item, other) || other.effect === undefined) return false;
    return isSure || other.effect !== 'adopts';
  };
  const found = earliest(item, inOrder([...named, ...itemsOf(index, reasons.keys())]).filter(follows));
  return found && { item: found.id, reason: reasons.get(found.id) ?? namedByMinutes };
}

const namedByMinutes = 'the minutes link them';

/** The items that its referrals or history name, or that name it. Referrals come first, each in the order of their items. */
function namedWith(index: ItemIndex, item: IndexedItem): IndexedItem[] {
  const steps = index.stepsOf(item.id);
  return ['referrals', 'history'].flatMap((kind) => {
    const own = steps.filter((step) => step.kind === kind);
    return inOrder(new Set(own.flatMap(({ from }) => index.get(from) ?? []))).flatMap((source) =>
      source === item ? own.flatMap(({ from, to }) => (from === item.id && index.get(to)) || []) : source,
    );
  });
}

/** Returns a search for the items that deal with an item's measure. */
function measureFinder(index: ItemIndex): (item: IndexedItem) => readonly IndexedItem[] {
  const groupsOf = memoised((measure) => measureGroups(inOrder(index.withKey(key.measure + measure))));
  return (item) => (item.measure === null ? [] : (groupsOf(item.measure).find((group) => group.includes(item)) ?? []));
}

/** True if the body has other items of this title that are no step of the same matter. */
function recurs(index: ItemIndex, item: IndexedItem, day: number): boolean {
  const period: Period = item.route ? [allDays[0], day - 1] : [day - rules.proposalDays, day + rules.proposalDays];
  const isApart = (other: IndexedItem): boolean =>
    item.route ? !other.route && other.reading === 0 : other.meeting !== item.meeting && other.reading === item.reading;
  return index.withTitle(item, period).some((other) => other.bodyId === item.bodyId && isApart(other));
}

/**
 * Those of the `reports` in which a body reports on the item's matter: "Harbour Committee – Mooring fees". The titles
 * must match without that name. If the matter was sent to that body, it is enough that they overlap.
 */
function reportsOn(item: IndexedItem, { wording }: Route, reports: Iterable<IndexedItem>): IndexedItem[] {
  const [own, possible] = [splitAtBody(item), inOrder(reports)];
  if (possible.length === 0 || termsOf(own.title, own.language).length < rules.specificTitle) return [];
  const recipients = bodyKey(wording, item.language);
  return possible.filter((other) => {
    const subject = splitAtBody(other);
    const isRecipient = (): boolean => containsWords(recipients, bodyKey(subject.body, item.language));
    return titleMatch(own, subject) > 0
      ? own.body === '' || isRecipient()
      : overlapsTitle(own, subject) && isRecipient();
  });
}

/** A standing item such as "Other business" recurs with new matters, so its text has to show that one came back. */
function hasSameSubject(
  item: IndexedItem,
  other: IndexedItem,
  stemsOf: (item: IndexedItem) => ReadonlySet<string>,
): boolean {
  const own = stemsOf(item);
  if (own.size < rules.subjectWords) return item.bodyId === other.bodyId;
  const later = stemsOf(other);
  return (
    own.intersection(later).size >= rules.sameSubject * Math.max(rules.subjectWords, Math.min(own.size, later.size))
  );
}

/** Of several items on the first day, the one with the closest title. */
function earliest(item: IndexedItem, candidates: readonly IndexedItem[]): IndexedItem | undefined {
  return candidates.toSorted(
    (one, other) => Number(one.day) - Number(other.day) || titleMatch(item, other) - titleMatch(item, one),
  )[0];
}
