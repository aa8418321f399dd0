import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { type Code, lexiconOf } from '../lexicons.ts';

interface Styles {
  readonly currency: string;
  /** The separators of thousands and of decimals. */
  readonly separators: readonly (readonly [string, string])[];
  /** # is a number, with or without cents; W its whole part and C its cents. */
  readonly plain: readonly string[];
  readonly scaled: Readonly<Record<string, number>>;
}

const [thousand, million, billion] = [1e3, 1e6, 1e9];
const continental = ['.', ' ', '\u00A0', '\u202F', ''].map((thousands) => [thousands, ','] as const);

const styles: Record<Code, Styles> = {
  da: {
    currency: 'DKK',
    separators: continental,
    plain: ['kr. #', '# kr.', 'DKK #', '# kroner', 'kr. W,-', 'W,- kr.', 'W Kr. C Øre'],
    scaled: { '# mio. kr.': million, 'kr. # mill.': million, '# mia. kr.': billion, '# t.kr.': thousand },
  },
  no: {
    currency: 'NOK',
    separators: continental,
    plain: ['kr #', 'kr. #', '# kroner', 'NOK #', 'kr W,-'],
    scaled: { '# mill. kr': million, 'kr # mill.': million, '# MNOK': million, '# mrd. kroner': billion },
  },
  sv: {
    currency: 'SEK',
    separators: continental,
    plain: ['# kr', '# kronor', 'SEK #', 'W:-', 'W:C kr', 'kr W:C', 'W:- kr'],
    scaled: { '# tkr': thousand, '# mnkr': million, '# MSEK': million, '# miljarder kronor': billion },
  },
  fi: {
    currency: 'EUR',
    separators: continental,
    plain: ['# €', '# euroa', '#€', 'EUR #'],
    scaled: { '# milj. euroa': million, '# M€': million, '# t€': thousand, '# miljoonan euron': million },
  },
  de: {
    currency: 'EUR',
    separators: [...continental, ["'", '.'], ['’', '.']],
    plain: ['# €', '# Euro', 'EUR #', '€ #', 'W,-- Euro', 'W,– €', '€ W,--', 'EUR W.—'],
    scaled: { '# Mio. €': million, 'EUR # Mio.': million, '# TEUR': thousand, '# Mrd. Euro': billion },
  },
  nl: {
    currency: 'EUR',
    separators: continental,
    plain: ['€ #', '€#', '# euro', '€ W,-', '€ W,=', '€ W,--'],
    scaled: { '€ # miljoen': million, '€ # mln': million, '# miljard euro': billion, '€ #k': thousand },
  },
  fr: {
    currency: 'EUR',
    separators: continental,
    plain: ['# €', '#€', '# euros', 'W€C', 'W euros C centimes'],
    scaled: { '# k€': thousand, '# M€': million, '# millions d’euros': million, '# Md€': billion },
  },
  es: {
    currency: 'EUR',
    separators: [...continental, [',', '.']],
    plain: ['# €', '# euros', '#€', 'W.- euros'],
    scaled: { '# millones de euros': million, '# M€': million, '# mil euros': thousand },
  },
  pt: {
    currency: 'BRL',
    separators: continental,
    plain: ['R$ #', 'R$#', '# reais'],
    scaled: { 'R$ # mil': thousand, 'R$ # milhões': million, '# milhões de reais': million, 'R$ # bi': billion },
  },
  en: {
    currency: 'GBP',
    separators: [',', ' ', '\u00A0', ''].map((thousands) => [thousands, '.'] as const),
    plain: ['£#', '£ #', 'GBP #', '# pounds'],
    scaled: {
      '£#k': thousand,
      '£#m': million,
      '£#MM': million,
      '£#-million': million,
      '£#B': billion,
      '£#bn': billion,
    },
  },
};

function sums({ separators, plain, scaled }: Styles): fc.Arbitrary<{ printed: string; value: number }> {
  const forms = [...plain.map((form) => [form, 1] as const), ...Object.entries(scaled)];
  const wholes = fc.integer({ min: 1, max: 9 }).chain((digits) => fc.integer({ min: 1, max: 10 ** digits - 1 }));
  return fc
    .tuple(fc.constantFrom(...forms), fc.constantFrom(...separators), wholes, fc.nat(99), fc.boolean())
    .map(([[form, factor], [thousands, decimal], drawn, drawnCents, showsCents]) => {
      const whole = factor > 1 ? (drawn % 999) + 1 : drawn;
      const hasCents = / C |[:€]C/u.test(form) || (showsCents && form.includes('#'));
      const units = whole.toLocaleString('en').replaceAll(',', thousands);
      const cents = String(drawnCents).padStart(2, '0');
      const printed = form
        .replace('#', hasCents ? `${units}${decimal}${cents}` : units)
        .replace('W', units)
        .replace(/(?<=[ :€])C/u, cents);
      return { printed, value: ((whole * 100 + (hasCents ? drawnCents : 0)) * factor) / 100 };
    });
}

it.each(Object.keys(styles) as Code[])('reads back random sums in the styles of %s', async (code) => {
  const { currency } = styles[code];
  await fc.assert(
    fc.property(sums(styles[code]), sums(styles[code]), (one, other) => {
      const found = moneyIn(`Xx 2024: ${one.printed} xx xxxx (${other.printed}).`, lexiconOf(code));
      expect(found).toMatchObject(
        [one, other].map(({ printed, value }) => ({ value, currency, verbatim: printed.replaceAll(/\s/gu, ' ') })),
      );
    }),
    { seed: 40, numRuns: 300 },
  );
});
