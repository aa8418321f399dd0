import { describe, expect, it } from 'vitest';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { parseNumber } from '#extractors/parse/amounts/printed-numbers.ts';
import { lexiconOf } from '../lexicons.ts';

describe('amounts of money', () => {
  it.each([
    ['da', 'et underskud på kr. 4.554,50 i 2022', [[4554.5, 'DKK', 'kr. 4.554,50']]],
    ['da', 'kontingentet er 750 kr. pr. medlem', [[750, 'DKK', '750 kr.']]],
    ['da', 'der afsættes 1,2 mio. kr. til formålet', [[1_200_000, 'DKK', '1,2 mio. kr.']]],
    [
      'da',
      'fra kr. 5000,- til kr. 4000,-pr. husstand',
      [
        [5000, 'DKK', 'kr. 5000,-'],
        [4000, 'DKK', 'kr. 4000,-'],
      ],
    ],
    [
      'en',
      'bills of $36,784.86 and £172.14',
      [
        [36_784.86, null, '$36,784.86'],
        [172.14, 'GBP', '£172.14'],
      ],
    ],
    ['en', 'an overspend of £23.3m this year', [[23_300_000, 'GBP', '£23.3m']]],
    ['en', 'US$975,000. The decision', [[975_000, 'USD', 'US$975,000']]],
    ['en', 'a fee of 300 dollars', [[300, null, '300 dollars']]],
    ['en', 'Hall - £40 100 times', [[40, 'GBP', '£40']]],
    ['da', 'Skilte - 600 kr\n2. Broen', [[600, 'DKK', '600 kr']]],
    ['sv', 'ett anslag på 2,5 mkr', [[2_500_000, 'SEK', '2,5 mkr']]],
    ['en', 'By-law 120/2013, section 6(2), 5.75 m high', []],
    ['da', 'den 12. oktober 2022 kl. 16.00 mødtes 15 personer', []],
  ] as const)('%s: %s', (code, text, expected) => {
    const found = moneyIn(text, lexiconOf(code)).map(({ value, currency, verbatim }) => [value, currency, verbatim]);
    expect(found).toEqual(expected);
  });

  it.each([
    ['en', '$2.5MM, $1.5-million and $1.2B.', [2_500_000, 1_500_000, 1_200_000_000]],
    ['en', 'a loan of $2.5 M. The vote', [2_500_000]],
    ['en', 'a total of $ 1, 868,000, for a year', [1_868_000]],
    ['en', '$12, 500 or $1,250, 000', []],
    ['da', 'busser efter Euro 6-standarden', []],
    ['de', 'ein Lkw (EURO 6d), Euro 5,- Pfand und 6 Euro Porto', [5, 6]],
    ['en', 'Wages £20.00 M Smith', [20]],
    ['en', 'a grant of £12 500 be approved', [12_500]],
    ['en', 'Hall\t£40\t100', [40]],
    ['en', 'Cheque 101 £500', [500]],
    ['en', 'Item 2 €40', [40]],
    ['da', 'en bevilling på kr. 2,4 mill. til hallen', [2_400_000]],
    ['da', 'Skilte\t3\t500 kr.', [500]],
    ['da', 'for 2024 kr. 500', [500]],
    ['da', 'der ydes 500 kr. 3 gange', [500]],
    ['da', 'der ydes 1.000 kr. 2024 og 2025', [1000]],
    ['da', '100 kr. 200 kr. 300 kr.', [100, 200, 300]],
    ['da', 'kr. 100 kr. 200', [100, 200]],
    ['da', 'bevilget 12 Kr. 50 Øre til Brændsel', [12.5]],
    ['da', 'et resultat på -1.200 kr. og kr. -300', [-1200, -300]],
    ['sv', 'ett bidrag på 12 500:50 kr', [12_500.5]],
    ['de', 'einen Zuschuss von 3.500,-- Euro', [3500]],
    ['fr', 'Total\t2\n314 560 €\t1\n000,50 €', [2_314_560, 1000.5]],
    ['fr', 'un prêt de 140 000, 00 € et un solde de 2 470 .25 €', [140_000, 2470.25]],
    ['fr', 'article 6574, 50 €', [50]],
    ['da', 'kr. 1.200, 15 personer', [1200]],
    ['fr', 'un devis de 850€40', [850.4]],
    ['fr', "un emprunt de 1,5 million d'euros", [1_500_000]],
    ['es', 'un préstamo de 2 mil millones de pesos', [2_000_000_000]],
  ] as const)('reads the values of %s: %j', (code, text, values) =>
    expect(moneyIn(text, lexiconOf(code)).map(({ value }) => value)).toEqual(values),
  );

  it.each([
    ['en', 'between $2-3 million'],
    ['en', 'about $1 1/2 million'],
    ['en', 'fuel at $3.459'],
    ['en', 'a sum of $1,00,000'],
    ['en', 'paid £3 10s. 6d. for coal'],
    ['en', 'Clerk £120 345'],
    ['en', 'Wages £20 M Smith'],
    ['da', 'konto 410 kr. 500'],
    ['fr', 'un devis de 850 € 40 pour la salle'],
    ['fr', 'Total\t104\n250,60 €'],
    ['fr', '2 millions 500 000 euros'],
  ] as const)('gives no value for the ambiguous %s: %s', (code, text) =>
    expect(moneyIn(text, lexiconOf(code))).toEqual([]),
  );

  it.each([
    ['1.234.567,89', ',', 1_234_567.89],
    ['1,234,567.89', '.', 1_234_567.89],
    ['5.000', ',', 5000],
    ['5.000', '.', 5000],
    ['12,5', ',', 12.5],
    ["1'000", '.', 1000],
  ] as const)('reads %s with %s before decimals', (printed, decimal, value) =>
    expect(parseNumber(printed, decimal)).toBe(value),
  );
});
