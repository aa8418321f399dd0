// Adds up sums, within the tolerances of real minutes.
interface Valued {
  readonly value: number;
}

/** By which a total may differ from the sum of its parts, for rounding. */
export const tolerance = 0.011;
/** Characters on either side of a sum in which a word labels it. */
export const labelReach = 30;

export function totalOf(sums: readonly Valued[]): number {
  return sums.reduce((total, { value }) => total + value, 0);
}

/** How many of the last sums add up to the total; 0 unless two or more do. */
export function partsOf(total: number, sums: readonly Valued[]): number {
  let sum = 0;
  const index = sums.findLastIndex(({ value }, i) => {
    sum += value;
    return i < sums.length - 1 && Math.abs(sum - total) < tolerance;
  });
  return index < 0 ? 0 : sums.length - index;
}
