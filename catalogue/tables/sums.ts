// The SQL and words that the views and queries on sums of money share.

/** The one name of a payee: its most frequent spelling, and not one in capitals if there is another. A merge keeps that of the first. */
export const payeeName = (id: string): string => `(SELECT o.payee FROM amounts o WHERE o.payee_id = ${id}
  GROUP BY o.payee ORDER BY min(o.printed_payee_id <> o.payee_id), o.payee = upper(o.payee), count(*) DESC, length(o.payee) DESC, o.payee LIMIT 1)`;

/** Rounds a sum to the smallest unit of `x.currency` by ISO 4217. A whole number stays an integer. */
export function money(sum: string): string {
  const rounded = `round(${sum}, iif(x.currency IN ('CLP', 'ISK', 'JPY', 'PYG', 'XOF', 'XPF'), 0, 2))`;
  return `iif(${rounded} = CAST(${rounded} AS INTEGER), CAST(${rounded} AS INTEGER), ${rounded})`;
}

export const totalsCover = 'Adopted expenditure and approved payments. No transfers, income, fees or rates.';
