// Keeps the sums that a person or a model has read apart from those that only the offline reader has found.

interface Totals {
  readonly total: number;
  readonly confirmedTotal: number;
  readonly unknownTotal: number;
}

/** The part of `total` that nobody has confirmed. */
export const uncheckedOf = ({ total, confirmedTotal }: Omit<Totals, 'unknownTotal'>): number =>
  Math.round(100 * (total - confirmedTotal)) / 100;

/** The rows with a confirmed sum, ranked by that alone, and the others, ranked among themselves. Takes one currency. */
export function ranked<Row extends Totals>(rows: readonly Row[]): Record<'confirmed' | 'unchecked', Row[]> {
  const { confirmed = [], unchecked = [] } = Object.groupBy(rows, ({ confirmedTotal }) =>
    confirmedTotal === 0 ? 'unchecked' : 'confirmed',
  );
  return {
    confirmed: confirmed.sort((one, other) => other.confirmedTotal - one.confirmedTotal),
    unchecked: unchecked.sort((one, other) => other.total - one.total),
  };
}
