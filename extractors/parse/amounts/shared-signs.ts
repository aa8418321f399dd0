// Says which currencies a sign can mean that several of them share.
//
//   $900 is in Canadian dollars if that is the local currency, but never in pounds.

const names = new Intl.DisplayNames('en', { type: 'currency' });

/** A printed sign, and the English names of the currencies that use it. */
const sharedSigns: readonly (readonly [sign: RegExp, currencies: RegExp | null])[] = [
  [/d[oó]ll?ar/iu, /dollar/iu],
  [/pesos/iu, /peso/iu],
  [/\$/u, /dollar|peso|escudo|córdoba/iu],
  [/francs/iu, /franc/iu],
  [/mark|mk\./iu, /mark/iu],
  [/gulden|fl\./iu, /guilder|florin/iu],
  // The thalers have no currency code.
  [/[dt]h?aler|(?<!\p{L})(?:rb?d|spd|thlr)/iu, null],
  [/\p{Sc}/u, null],
];

/** Given a sum that names no single currency, returns `assumed`, or null if the sum has a sign that it does not use. */
export function assumedCurrency(verbatim: string, assumed: string | null): string | null {
  const row = sharedSigns.find(([sign]) => sign.test(verbatim));
  if (row === undefined || assumed === null) return assumed;
  return /^[A-Z]{3}$/u.test(assumed) && row[1]?.test(names.of(assumed) ?? '') ? assumed : null;
}
