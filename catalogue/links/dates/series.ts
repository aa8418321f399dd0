// What the other files with the same pattern of name say about the date of one of them.
import { covers, type NamedDate } from './file-names.ts';

/** A document of the series, with the dates in its record. */
export interface Member {
  readonly id: string;
  readonly path: string;
  readonly date: string | null;
  readonly previous: string | null;
  readonly next: string | null;
  /** The ways to read its name that fit its date. Null if either has no date. */
  readonly agreedOrders: readonly string[] | null;
}

export interface Series {
  /** Those readings that are written like the names which agree with their documents. */
  trusted(readings: readonly NamedDate[]): NamedDate[];
  /** Whether another document calls the day that of the previous or the next meeting. */
  mentions(iso: string, id: string): boolean;
  /** The days in a period that are called that of the previous meeting, and have no document. */
  missingIn(period: NamedDate): string[];
  /** The dates of the files next to this one in the order of their names. */
  neighbours(id: string): string[];
}

/** Names that must agree with their documents, and at least half of all must. Otherwise they may give the day of scanning. */
const minAgreeing = 2;
/** Files on either side whose dates show the year. */
const reach = 3;

const byName = new Intl.Collator('en', { numeric: true });

function neighbourFinder(documents: readonly Member[]): Series['neighbours'] {
  const members = documents.toSorted(
    (one, other) => byName.compare(one.path, other.path) || (one.id < other.id ? -1 : 1),
  );
  const positions = new Map(members.map(({ id }, index) => [id, index]));
  return (id) => {
    const at = positions.get(id) ?? 0;
    return members
      .slice(Math.max(0, at - reach), at + reach + 1)
      .flatMap((each) => (each.id !== id && each.date) || []);
  };
}

export function seriesOf(members: readonly Member[]): Series {
  let neighboursOf: Series['neighbours'] | undefined;
  const named = members.filter(({ agreedOrders }) => agreedOrders !== null);
  const agreeing = Map.groupBy(
    named.flatMap(({ agreedOrders }) => [...new Set(agreedOrders)]),
    (order) => order,
  );
  const mentions = Map.groupBy(
    members.flatMap(({ id, previous, next }) => [previous, next].flatMap((iso) => (iso ? { iso, id } : []))),
    ({ iso }) => iso,
  );
  const held = new Set(members.map(({ date }) => date));
  const missing = Map.groupBy(
    new Set(members.flatMap(({ previous }) => (previous && !held.has(previous) ? previous : []))),
    (iso) => Number(iso.slice(0, 4)),
  );
  return {
    trusted: (readings) =>
      readings.filter(({ order }) => (agreeing.get(order)?.length ?? 0) >= Math.max(minAgreeing, named.length / 2)),
    mentions: (iso, id) => mentions.get(iso)?.some((mention) => mention.id !== id) ?? false,
    missingIn: (period) => missing.get(period.year)?.filter((iso) => covers(period, iso)) ?? [],
    neighbours(id) {
      neighboursOf ??= neighbourFinder(members);
      return neighboursOf(id);
    },
  };
}
