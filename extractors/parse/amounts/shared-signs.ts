// Says which currencies a sign can mean that several of them share.
//
//   $900 is in Canadian dollars if that is the local currency, but never in pounds.
import { sharedSigns } from '#extractors/text/international.ts';

const names = new Intl.DisplayNames('en', { type: 'currency' });

/** Given a sum that names no single currency, returns `assumed`, or null if the sum has a sign that it does not use. */
export function assumedCurrency(verbatim: string, assumed: string | null): string | null {
  const row = sharedSigns.find(([sign]) => sign.test(verbatim));
  if (row === undefined || assumed === null) return assumed;
  return /^[A-Z]{3}$/u.test(assumed) && row[1]?.test(names.of(assumed) ?? '') ? assumed : null;
}
