// Pairs the words of two readings of a page by their positions.
//
//   first:    Mre   Holm   mo ved    that
//   second:   Mr.Holm      moved     that   the
//   pairs:    └────────┘   └────┘    └──┘   └─┘
import type { HocrLine, HocrWord, PixelBounds } from '../engine/hocr.ts';

/** What each engine read at one place, from left to right. `first` is empty where only the second engine found a word. */
export interface Pair {
  readonly first: readonly HocrWord[];
  readonly second: readonly HocrWord[];
}

export interface AlignedLine {
  /** Of the second reading. */
  readonly line: HocrLine;
  readonly pairs: readonly Pair[];
}

/** Share of the smaller of two boxes that must lie within the other, along each axis. */
const minOverlap = 0.4;

/** A word of the first reading is in one pair at most. */
export function aligned(first: readonly HocrLine[], second: readonly HocrLine[]): AlignedLine[] {
  const byLine = Map.groupBy(
    first.flatMap(({ words }) => words),
    (word) => lineAt(word.bounds, second),
  );
  return second.map((line) => ({ line, pairs: pairsOf(byLine.get(line) ?? [], line.words) }));
}

/** A box can be too tall and reach into two lines. */
function lineAt(bounds: PixelBounds, lines: readonly HocrLine[]): HocrLine | undefined {
  const distance = (line: HocrLine): number => Math.abs(line.bounds[1] + line.bounds[3] - bounds[1] - bounds[3]);
  return lines
    .filter((line) => overlaps(line.bounds, bounds, 1) && line.words.some((word) => coincide(word.bounds, bounds)))
    .sort((one, other) => distance(one) - distance(other))[0];
}

function pairsOf(first: readonly HocrWord[], second: readonly HocrWord[]): Pair[] {
  const pairs: { first: HocrWord[]; second: HocrWord[] }[] = [];
  for (const word of second) {
    const rivals = first.filter(({ bounds }) => overlaps(bounds, word.bounds, 0));
    const last = pairs.at(-1);
    if (last?.first.some((rival) => rivals.includes(rival))) {
      last.first.push(...rivals.filter((rival) => !last.first.includes(rival)));
      last.second.push(word);
    } else pairs.push({ first: rivals, second: [word] });
  }
  return pairs.map((pair) => ({ ...pair, first: pair.first.toSorted(byLeftEdge) }));
}

const coincide = (one: PixelBounds, other: PixelBounds): boolean => overlaps(one, other, 0) && overlaps(one, other, 1);

/** Axis 0 is x, and 1 is y. */
function overlaps(one: PixelBounds, other: PixelBounds, axis: 0 | 1): boolean {
  const end = axis === 0 ? 2 : 3;
  const shared = Math.min(one[end], other[end]) - Math.max(one[axis], other[axis]);
  return shared > minOverlap * Math.min(one[end] - one[axis], other[end] - other[axis]);
}

export const byLeftEdge = (one: HocrWord, other: HocrWord): number => one.bounds[0] - other.bounds[0];
