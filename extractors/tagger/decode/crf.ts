// Computes the probability of each span from the scores of its tokens, as a conditional random field per role.

/** A run of tokens. */
export interface Range {
  readonly first: number;
  readonly last: number;
}

export interface LikelyRange extends Range {
  readonly probability: number;
}

/** A span scores `start` at its first token, `inside` at each, and `end` at its last. No span scores 0. */
export interface Chain {
  readonly start: Float64Array;
  readonly inside: Float64Array;
  readonly end: Float64Array;
}

/** Log sums over all ways to label the tokens before, and from, each gap; with no span across it, or with one. */
export interface Sums {
  readonly before: Float64Array;
  readonly beforeOpen: Float64Array;
  readonly after: Float64Array;
  readonly afterOpen: Float64Array;
  readonly total: number;
}

/** Less likely spans are not listed. */
const minProbability = 0.002;
const least = Math.log(minProbability);
/** Spans with a lower score are so unlikely that they move another probability by about 10⁻⁷. */
const negligible = -16;

function logAdd(a: number, b: number): number {
  const high = Math.max(a, b);
  const gap = Math.abs(a - b);
  // For a small x, log(1 + x) is x.
  return gap < 10 ? high + Math.log1p(Math.exp(-gap)) : gap < 20 ? high + Math.exp(-gap) : high;
}

/** The forward-backward algorithm. */
export function sumsOf({ start, inside, end }: Chain): Sums {
  const { length } = start;
  const size = length + 1;
  const all = new Float64Array(4 * size);
  const gaps = (i: number): Float64Array => all.subarray(i * size, (i + 1) * size);
  const [before, beforeOpen, after, afterOpen] = [gaps(0), gaps(1), gaps(2), gaps(3)];
  beforeOpen[0] = afterOpen[length] = -Infinity;
  for (let i = 0; i < length; i++) {
    const covered = logAdd(beforeOpen[i] ?? 0, (before[i] ?? 0) + (start[i] ?? 0)) + (inside[i] ?? 0);
    beforeOpen[i + 1] = covered;
    before[i + 1] = logAdd(before[i] ?? 0, covered + (end[i] ?? 0));
  }
  for (let i = length - 1; i >= 0; i--) {
    const covered = logAdd(afterOpen[i + 1] ?? 0, (after[i + 1] ?? 0) + (end[i] ?? 0)) + (inside[i] ?? 0);
    afterOpen[i] = covered;
    after[i] = logAdd(after[i + 1] ?? 0, covered + (start[i] ?? 0));
  }
  return { before, beforeOpen, after, afterOpen, total: after[0] ?? 0 };
}

/**
 * Cuts a chain wherever only negligible spans cross, and returns the parts that may hold a likely span. No span has a
 * higher log probability than its score. Most tokens lie in no such part, and are spared the logarithms.
 */
function partsOf({ start, inside, end }: Chain): Range[] {
  const { length } = start;
  // The best score up to each token, of a span that is open there.
  const opened = new Float64Array(length);
  for (let i = 0, open = -Infinity; i < length; i++) {
    open = Math.max(open, start[i] ?? 0) + (inside[i] ?? 0);
    opened[i] = open;
  }
  const parts: Range[] = [];
  for (let i = length - 1, last = i, rest = -Infinity, isLikely = false; i >= 0; i--) {
    isLikely ||= (opened[i] ?? 0) + (end[i] ?? 0) >= least;
    rest = Math.max(rest, end[i] ?? 0) + (inside[i] ?? 0);
    if (i > 0 && (opened[i - 1] ?? 0) + rest >= negligible) continue;
    if (isLikely) parts.push({ first: i, last });
    last = i - 1;
    isLikely = false;
  }
  return parts.reverse();
}

export function likelyRanges(chain: Chain): LikelyRange[] {
  return partsOf(chain).flatMap((part) => likelyRangesIn(chain, part));
}

function likelyRangesIn(chain: Chain, { first: offset, last: limit }: Range): LikelyRange[] {
  const part = (scores: Float64Array): Float64Array => scores.subarray(offset, limit + 1);
  const [start, inside, end] = [part(chain.start), part(chain.inside), part(chain.end)];
  const { before, after, afterOpen, total } = sumsOf({ start, inside, end });
  const ranges: LikelyRange[] = [];
  for (let first = 0; first < start.length; first++) {
    let score = (before[first] ?? 0) + (start[first] ?? 0) - total;
    for (let last = first; score + (afterOpen[last] ?? -Infinity) >= least; last++) {
      score += inside[last] ?? 0;
      const whole = score + (end[last] ?? 0) + (after[last + 1] ?? 0);
      if (whole >= least) ranges.push({ first: offset + first, last: offset + last, probability: Math.exp(whole) });
    }
  }
  return ranges;
}
