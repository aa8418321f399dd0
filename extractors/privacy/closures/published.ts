// Says which items are called closed in a file that is already public. That withholds nothing.
//
//   Resolved that Council proceed into closed session.    ← its end is not printed
//   1. Adoption of minutes                                ← the open meeting, or it would not have been published
import { overlaps } from '#extractors/text/span.ts';
import type { Closure } from '#schemas/closure.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** Clears `public` of the items that only the venue closes, or a session that begins before item 1 and has no end. */
export function asPublished(record: MinutesRecord): MinutesRecord {
  const { items, closures = [], meeting } = record;
  const first = items.find(({ number, level }) => level === 1 && Number(number) === 1) ?? items[0];
  if (!first || closures.length === 0) return record;
  const isEarly = ({ evidence }: Closure): boolean =>
    (evidence[0]?.start ?? Infinity) < (first.evidence[0]?.start ?? 0);
  const sessions = closures.filter(({ scope }) => scope === 'session');
  // An end that is printed may be that of a later session.
  const lastIds = [items.at(-1)?.id, ...sessions.flatMap((each) => (isEarly(each) ? [] : each.items.slice(-1)))];
  const hasNoEnd = (closure: Closure): boolean => isEarly(closure) && lastIds.includes(closure.items.at(-1) ?? '');
  const isVoid = (closure: Closure): boolean =>
    closure.evidence.some((span) => meeting.evidence.location?.some((venue) => overlaps(venue, span))) ||
    (['session', 'part'].includes(closure.scope) && hasNoEnd(closure) && sessions.some(hasNoEnd));
  const idsOf = (some: readonly Closure[]): Set<string> => new Set(some.flatMap((closure) => closure.items));
  const open = idsOf(closures.filter(isVoid)).difference(idsOf(closures.filter((closure) => !isVoid(closure))));
  return {
    ...record,
    items: items.map((item) => (open.has(item.id) && item.order >= first.order ? { ...item, public: null } : item)),
  };
}
