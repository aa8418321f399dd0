// Parses days of the month as ordinals in words, whether their parts are joined, hyphenated or apart.
//
//   vigésimo terceiro   ·   twenty-third   ·   drei und zwanzigsten   ·   vingt et unième

import type { OrdinalDays } from '#extractors/text/dates.ts';
import { withoutAccents } from '#extractors/text/folding.ts';
import type { Language } from '../language.ts';

type Numerals = readonly (readonly [string, number])[];

const joint = String.raw`[\s-]{0,3}`;

export function ordinalDaysOf({ general, historical }: Language): OrdinalDays {
  const ordinals = historical.days
    .split(', ')
    .flatMap((forms, i) => forms.split('|').map((form) => [form, i < 20 ? i + 1 : 30] as const));
  const cardinals = Object.entries({ ...general.numberWords, ...historical.numbers });
  const and = `(?:${general.and[0]}|ën)${joint}`;
  const pattern = [
    `${among(ordinals, 10, 30, 10)}${joint}${among(ordinals, 1, 9)}`,
    `${among(cardinals, 20, 30, 10)}${joint}(?:${and})?${among(ordinals, 1, 9)}`,
    `${among(cardinals, 1, 9)}${joint}${and}${among(ordinals, 20, 30, 10)}`,
    among(ordinals, 1, 30),
  ].join('|');
  const keyOf = (word: string): string => withoutAccents(word).replaceAll(/[\s-]/gu, '');
  const numerals = [...cardinals, ...ordinals];
  const values = new Map(numerals.map(([word, value]) => [keyOf(word), value]));
  const [whole, parts] = [new RegExp(`^(?:${pattern})$`, 'u'), new RegExp(among(numerals, 1, 30), 'gu')];
  return {
    pattern: `(?:${pattern})`,
    parse: (printed) =>
      whole.test(printed)
        ? [...printed.matchAll(parts)].reduce((sum, [part]) => sum + (values.get(keyOf(part)) ?? 0), 0)
        : null,
  };
}

/** An alternation of the numerals in a range, longest first, with and without accents. */
function among(numerals: Numerals, min: number, max: number, step = 1): string {
  const words = numerals
    .filter(([, value]) => value >= min && value <= max && value % step === 0)
    .flatMap(([word]) => [word, withoutAccents(word)])
    .sort((a, b) => b.length - a.length);
  return `(?:${[...new Set(words)].join('|').replaceAll(' ', joint) || '(?!)'})`;
}
