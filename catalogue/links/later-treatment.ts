// Finds the item in which a postponed, referred or recommended matter is taken up again.
import { termsOf } from '../facets/terms.ts';
import { type ItemLink, numberKey } from './cases.ts';
import type { Found } from './item-references.ts';
import { rules } from './rules.ts';
import { type Titled, titleIndex, titleMatch } from './titles.ts';

export interface Treatment extends Titled {
  readonly id: string;
  /** Shared by the extracts of one meeting. */
  readonly meeting: string;
  readonly day: number | null;
  readonly bodyId: string | null;
  readonly caseNumber: string | null;
}

/** Where the minutes send a matter. */
export interface Route {
  /** Postponed matters stay with their body. */
  readonly isPostponed: boolean;
  /** Ids of the bodies that the item names as recipients. */
  readonly bodies: readonly string[];
}

export interface Minutes {
  isPending(item: Treatment): boolean;
  textOf(item: Treatment): string;
}

/** Takes the items of one organization, oldest first, and the links that their minutes print. */
export function treatmentFinder(
  items: readonly Treatment[],
  links: readonly ItemLink[],
  minutes: Minutes,
): (item: Treatment, route: Route) => Found {
  const dated = items.filter(({ day }) => day !== null);
  const positions = new Map(dated.map(({ id }, index) => [id, index]));
  const keys = new Map(dated.map((item) => [item, item.caseNumber === null ? null : numberKey(item.caseNumber)]));
  const byNumber = Map.groupBy(dated, (item) => keys.get(item));
  const linked = Map.groupBy(
    links.flatMap(({ from, to }) => [[from, to] as const, [to, from] as const]),
    ([from]) => from,
  );
  const withTitle = titleIndex(dated);
  return (item, route) => {
    const { day } = item;
    if (day === null) return { item: null, reason: 'the meeting has no date' };
    const key = keys.get(item) ?? null;
    // Two meetings of one day have no known order, but a matter goes from the one that passes it on to the other.
    const isLater = (other: Treatment): boolean =>
      Number(other.day) > day ||
      (other.day === day && route.bodies.includes(other.bodyId ?? '') && other.meeting !== item.meeting);
    const numbered = key === null ? [] : (byNumber.get(key) ?? []);
    const named = (linked.get(item.id) ?? []).flatMap(([, id]) => dated[positions.get(id) ?? -1] ?? []);
    const certain = earliest(item, [...named, ...numbered].filter(isLater));
    if (certain)
      return { item: certain.id, reason: numbered.includes(certain) ? 'same case number' : 'the minutes link them' };
    const titled = withTitle(item);
    const isStanding =
      termsOf(item.title, item.language).length === 0 ||
      titled.some((other) => Number(other.day) < day && other.bodyId === item.bodyId && !minutes.isPending(other));
    const candidates = titled.filter(
      (other) =>
        isLater(other) &&
        Number(other.day) - day <= rules.returnDays &&
        (key === null || keys.get(other) === null) &&
        isOnRoute(item, other, route) &&
        (!isStanding || hasSameSubject(item, other, minutes)),
    );
    const found = earliest(item, candidates);
    if (found === undefined) return { item: null, reason: 'no later item has its case number or title' };
    return { item: found.id, reason: `same title, ${found.bodyId === item.bodyId ? 'same' : 'receiving'} body` };
  };
}

/** A matter comes back to its own body, or appears in the one it was sent to. If none is named, any other may get it. */
function isOnRoute(item: Treatment, { bodyId }: Treatment, { isPostponed, bodies }: Route): boolean {
  return bodyId === item.bodyId || bodies.includes(bodyId ?? '') || (!isPostponed && bodies.length === 0);
}

/** A standing item such as "Other business" recurs with new matters, so its text has to show that one came back. */
function hasSameSubject(item: Treatment, other: Treatment, { textOf }: Minutes): boolean {
  const stemsOf = (one: Treatment): Set<string> => new Set(termsOf(textOf(one), one.language).map(({ stem }) => stem));
  const [own, later] = [stemsOf(item), stemsOf(other)];
  if (own.size < rules.subjectWords) return item.bodyId === other.bodyId;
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
