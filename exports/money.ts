// Formats a sum of money for the CLI, the website and the review app.

/** "330.10 GBP". A whole sum has no decimals, unless it is to line up with others in a column. */
export function moneyText(value: number, currency: string | null, locale: string, inColumn = false): string {
  const minimumFractionDigits = Number.isInteger(value) && !inColumn ? 0 : 2;
  return `${value.toLocaleString(locale, { minimumFractionDigits })} ${currency ?? ''}`.trim();
}
