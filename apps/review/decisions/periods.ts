// The years, quarters and months of the chart, written as `2024`, `2024-Q2` and `2024-05`.
import type { Count } from '#catalogue/decisions/schema.ts';

export const periodKinds = ['year', 'quarter', 'month'] as const;
export type PeriodKind = (typeof periodKinds)[number];

export interface Period {
  readonly key: string;
  readonly from: string;
  readonly until: string;
  readonly count: number;
}

const monthsIn: Readonly<Record<PeriodKind, number>> = { year: 12, quarter: 3, month: 1 };

/** Months since the year 0. */
function firstMonth(key: string): number {
  const [year, part = '1'] = key.split('-');
  return 12 * Number(year) + (part.startsWith('Q') ? 3 * (Number(part.slice(1)) - 1) : Number(part) - 1);
}

/** Day 0 is the last one of the month before. */
const dayOf = (month: number, day: number): string =>
  new Date(Date.UTC(2000, month - 24_000, day)).toISOString().slice(0, 10);

/** From the first to the last that has a count, with the empty ones between them. */
export function periodsOf(kind: PeriodKind, counts: readonly Count[]): Period[] {
  const byMonth = new Map(
    counts.flatMap(({ value, count }) => (value === null ? [] : [[firstMonth(value), count] as const])),
  );
  const periods: Period[] = [];
  const last = Math.max(...byMonth.keys());
  for (let month = Math.min(...byMonth.keys()); month <= last; month += monthsIn[kind]) {
    const from = dayOf(month, 1);
    const key = {
      year: from.slice(0, 4),
      quarter: `${from.slice(0, 4)}-Q${(month % 12) / 3 + 1}`,
      month: from.slice(0, 7),
    }[kind];
    periods.push({ key, from, until: dayOf(month + monthsIn[kind], 0), count: byMonth.get(month) ?? 0 });
  }
  return periods;
}
