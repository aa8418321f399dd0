// Similarity measures for words and lists of tokens. Repeated tokens count each time.

/** 0..1: twice the shared tokens over all tokens, which is the F1 of the lists. Two empty lists are equal. */
export function diceCoefficient(one: readonly string[], other: readonly string[]): number {
  const total = one.length + other.length;
  return total === 0 ? 1 : (2 * sharedCount(one, other)) / total;
}

/** 0..1: the share of the shorter list that is in the other. */
export function overlapCoefficient(one: readonly string[], other: readonly string[]): number {
  return sharedCount(one, other) / Math.max(1, Math.min(one.length, other.length));
}

/** 0..1: the intersection of two sets over their union. */
export function jaccardIndex(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  let shared = 0;
  const larger = one.size < other.size ? other : one;
  for (const token of larger === one ? other : one) if (larger.has(token)) shared++;
  return shared / Math.max(1, one.size + other.size - shared);
}

/** True if the Levenshtein distance is at most 1. Takes linear time. */
export function withinOneEdit(one: string, other: string): boolean {
  const [short, long] = one.length <= other.length ? [one, other] : [other, one];
  if (long.length - short.length > 1) return false;
  let at = 0;
  while (at < short.length && short[at] === long[at]) at += 1;
  return short.slice(short.length === long.length ? at + 1 : at) === long.slice(at + 1);
}

/** True if each word fits one of `all`, in the same order. */
export function liesWithin(
  words: readonly string[],
  all: readonly string[],
  fits: (word: string, other: string) => boolean,
): boolean {
  let next = 0;
  for (const word of words) {
    while (next < all.length && !fits(word, all[next] ?? '')) next++;
    if (next++ === all.length) return false;
  }
  return true;
}

function sharedCount(one: readonly string[], other: readonly string[]): number {
  const unmatched = new Map<string, number>();
  for (const token of one) unmatched.set(token, (unmatched.get(token) ?? 0) + 1);
  let shared = 0;
  for (const token of other) {
    const count = unmatched.get(token) ?? 0;
    if (count === 0) continue;
    unmatched.set(token, count - 1);
    shared += 1;
  }
  return shared;
}
