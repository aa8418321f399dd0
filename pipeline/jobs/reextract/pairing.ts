// Aligns two lists into matching pairs and unmatched entries.

/** Most specific key first. A key returns null if it does not apply. */
export type Keys<Entry> = readonly ((entry: Entry) => string | null)[];

export type Pair<Entry> = readonly [before: Entry | null, after: Entry | null];

/**
 * Pairs entries by the first key, the remainder by the second, and so on. Equal keys pair in order. Two leftover
 * entries are paired if they have the same neighbours. The result follows the order of `after`, with removed entries
 * at their former position.
 */
export function paired<Entry>(before: readonly Entry[], after: readonly Entry[], keys: Keys<Entry>): Pair<Entry>[] {
  const partner = new Map<number, number>();
  const taken = new Set<number>();
  const join = (old: number, now: number): void => {
    partner.set(old, now);
    taken.add(now);
  };
  for (const key of keys) {
    const waiting = Map.groupBy(
      after.keys().filter((now) => !taken.has(now)),
      (now) => key(at(after, now)),
    );
    for (const old of before.keys()) {
      const wanted = partner.has(old) ? null : key(at(before, old));
      const now = wanted === null ? undefined : waiting.get(wanted)?.shift();
      if (now !== undefined) join(old, now);
    }
  }
  for (const old of before.keys()) {
    const now = partner.has(old) ? null : between(old, partner, before.length, after.length);
    if (now !== null && !taken.has(now)) join(old, now);
  }
  return inOrder(before, after, partner);
}

/** The index in `after` of the only entry between both neighbours' partners, or null. */
function between(old: number, partner: ReadonlyMap<number, number>, befores: number, afters: number): number | null {
  const previous = old === 0 ? -1 : partner.get(old - 1);
  const next = old === befores - 1 ? afters : partner.get(old + 1);
  return previous !== undefined && next !== undefined && next - previous === 2 ? previous + 1 : null;
}

function inOrder<Entry>(
  before: readonly Entry[],
  after: readonly Entry[],
  partner: ReadonlyMap<number, number>,
): Pair<Entry>[] {
  const origin = new Map([...partner].map(([old, now]) => [now, old]));
  const pairs: Pair<Entry>[] = [];
  let shown = 0;
  const showGone = (until: number): void => {
    for (; shown < until; shown++) if (!partner.has(shown)) pairs.push([at(before, shown), null]);
  };
  for (const now of after.keys()) {
    const old = origin.get(now);
    if (old !== undefined) showGone(old);
    pairs.push([old === undefined ? null : at(before, old), at(after, now)]);
  }
  showGone(before.length);
  return pairs;
}

function at<Entry>(entries: readonly Entry[], place: number): Entry {
  const entry = entries[place];
  if (entry === undefined) throw new RangeError(`There is no entry ${place} of ${entries.length}.`);
  return entry;
}
