import { expect, it } from 'vitest';
import { lexicons } from '#extractors/languages/languages.ts';
import { assumedCurrency } from '#extractors/parse/amounts/shared-signs.ts';

it.each([
  ['$900', 'CAD'],
  ['900 dollars', 'NZD'],
  ['900 dólares', 'USD'],
  ['$900', 'MXN'],
  ['900 pesos', 'ARS'],
  ['900 francs', 'CHF'],
  ['900 Mark', 'DEM'],
  ['900.00', 'GBP'],
  ['1,2 Mrd.', 'EUR'],
  ['2 milliarder', 'DKK'],
])('takes %s to be in %s', (verbatim, currency) => {
  expect(assumedCurrency(verbatim, currency)).toBe(currency);
});

it.each([
  ['$900', 'GBP'],
  ['900 $', 'CHF'],
  ['900 dollars', 'MXN'],
  ['900 pesos', 'USD'],
  ['900 francs', 'CAD'],
  ['900 rdl.', 'DKK'],
  ['£900', 'USD'],
])('does not take %s to be in %s', (verbatim, currency) => {
  expect(assumedCurrency(verbatim, currency)).toBeNull();
});

it('takes no shared sign of any language for the euro', () => {
  const signs = lexicons.flatMap(({ language }) => language.details.sharedSigns);
  expect(signs.filter((sign) => assumedCurrency(`900 ${sign}`, 'EUR') !== null)).toEqual([]);
});
