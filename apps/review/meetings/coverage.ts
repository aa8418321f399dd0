// Chooses the columns of the coverage chart and finds the gaps in each row.

type Years = Readonly<Record<string, number>>;

export interface YearColumn {
  readonly year: string;
  /** The year, or the range of empty years that starts with it. */
  readonly label: string;
}

/** `outside` is before the body's first meeting or after its last. */
export type Coverage = 'outside' | 'gap' | 'sparse' | 'covered';

/** Longer runs of years without any meeting share a column, so that one misread date cannot stretch the chart. */
const maxEmptyColumns = 4;
/** A year with less than this share of the usual number of meetings probably lacks minutes. */
const sparseShare = 0.5;

function datedYears(years: Years): number[] {
  return Object.keys(years).map(Number).filter(Number.isInteger);
}

export function yearColumns(rows: readonly Years[]): YearColumn[] {
  const years = [...new Set(rows.flatMap(datedYears))].sort((one, other) => one - other);
  const column = (year: number, label = String(year)): YearColumn => ({ year: String(year), label });
  return years.flatMap((year, index) => {
    const empty = (years[index + 1] ?? year + 1) - year - 1;
    if (empty > maxEmptyColumns) return [column(year), column(year + 1, `${year + 1}–${year + empty}`)];
    return Array.from({ length: empty + 1 }, (_, offset) => column(year + offset));
  });
}

/** The first and the last year are usually incomplete, so they are never sparse. */
export function coverageOf(years: Years): (year: string) => Coverage {
  const dated = datedYears(years);
  const [first, last] = [Math.min(...dated), Math.max(...dated)];
  const counts = dated.map((year) => years[year] ?? 0).sort((one, other) => one - other);
  const median = counts[Math.floor(counts.length / 2)] ?? 0;
  return (year) => {
    const isInside = Number(year) > first && Number(year) < last;
    const count = years[year];
    if (count === undefined) return isInside ? 'gap' : 'outside';
    return isInside && count < median * sparseShare ? 'sparse' : 'covered';
  };
}
