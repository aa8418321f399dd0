import { expect, it } from 'vitest';
import { matchesIn, searchable } from '#extractors/privacy/masks/matches.ts';
import { merged, wholeWords } from '#extractors/privacy/masks/occurrences.ts';

const found = (quote: string, text: string, language = 'da') =>
  merged(matchesIn(searchable(text), quote, language)).map(({ start, end }) => text.slice(start, end));

it.each([
  ['Ida Brink', 'IDA BRINK'],
  ['Ida Brink', 'Ida\nBrink'],
  ['Ida Brink', 'Ida Brinks'],
  ['Ida Brinks', 'Ida Brink'],
  ['Ida Brink', 'Brink, Ida'],
  ['Brink, Ida', 'Ida Brink'],
  ['Anne Jensen', 'Anna Jensen'],
  ['Fiktiv', 'Fik-\ntiv'],
  ['Fiktivsen', 'Fiktiv- sen'],
  ['Fiktivsen', 'F i k t i v s e n'],
  ['René Møller', 'Rene Mol1er'],
  ['Solsortevænget 12', 'Solsortevenget 12'],
  ['Kornelia Fiktivsen', 'Komelia Fiktivsen'],
  ['20 12 34 56', '20123456'],
  ['20123456', '2012 3456'],
  ['ida@example.org', 'Ida@Example.org'],
])('finds %j as %j', (quote, printed) => {
  expect(found(quote, `Brev fra ${printed}, som klager.`)).toEqual([printed]);
});

it.each([
  ['Ida', 'Florida og Idaho'],
  ['Ida', 'i da'],
  ['Hans', 'han'],
  ['Holm', 'Holmegård i Stockholm'],
  ['Solsortevænget 12', 'Solsortevænget 13'],
  ['Solsortevænget 12', 'Solsortevænget 120'],
  ['20123456', '20123457 og 120123456'],
])('does not find %j in %j', (quote, text) => {
  expect(found(quote, text)).toEqual([]);
});

it.each([
  ['fi', 'Aino Virtanen', 'Aino Virtasen'],
  ['fi', 'Aalto', 'Aalton'],
  ['de', 'Fritz', 'Fritzens'],
])('finds the genitive in %s', (language, quote, printed) => {
  expect(found(quote, `ja ${printed} ja`, language)).toEqual([printed]);
});

const hidden = (quote: string, text: string, language = 'en') =>
  merged(matchesIn(searchable(text), quote, language).filter(({ isHidden }) => isHidden)).map(({ start, end }) =>
    text.slice(start, end),
  );

it.each([
  ['Julian Trimble', 'Julian Trimbleabout'],
  ['Julian Trimble', 'fromJulian Trimble'],
  ['Julian Trimble', 'fromJulianTrimbleabout'],
  ['Julian Trimble', 'Julian Trimblecomplained'],
  ['Julian Trimble', 'Julian TrimbleThe'],
  ['Julian Trimble', 'Julian Trimblea'],
  ['Julian Trimble', 'Julian A. Trimblewrote'],
  ['Julian Trimble', 'J. Trimblewrote'],
  ['Julian Trimble', 'Trimble, Julianwrote'],
  ['Julian Trimble', 'Julian Trimbleswere'],
  ['Julian Trimble', 'MrJulian Trimble'],
  ['Julian Trimble', 'ThankedJulian Trimble'],
  ['Julian Trimble', 'BYJULIAN TRIMBLEABOUT'],
  ['Ann Lee', 'byAnnLeeon'],
  ['Søren Møller', 'afSøren Møllerom'],
  ['Søren Møller', 'Soren Mollerklager'],
  ['Trimble', 'byTrimble'],
  ['Trimble', 'Trimblewas'],
  ['14 Mill Lane', '14 Mill Lanewhich'],
  ['14 Mill Lane', '14 Mill Lanevs'],
  ['has a weak heart', 'shehas a weak heartand'],
])('hides %j where a space is lost: %j', (quote, printed) => {
  expect(hidden(quote, `A letter: ${printed} the pond.`)).toEqual([printed]);
});

it('hides a name that has run into a word of one letter, but not a longer given name', () => {
  expect(hidden('Jens Hansen', 'Vi hørte Jens Hanseni sagen.', 'da')).toEqual(['Jens Hanseni']);
  expect(hidden('Ann Lee', 'We heard Anna Lee.')).toEqual([]);
});

it.each([
  ['da', 'Jens Hansen', 'Jens Hansensbrev'],
  ['fi', 'Aino Virtanen', 'Aino Virtasenkirje'],
  ['fi', 'Aino Virtanen', 'Aino Virtaselleon'],
  ['fi', 'Eero Lahti', 'Eero Lahdenhakemus'],
])('hides an inflected name that has lost a space, in %s: %j as %j', (language, quote, printed) => {
  expect(hidden(quote, `ja ${printed} ja`, language)).toEqual([printed]);
});

it('hides no other word that begins like an inflected surname', () => {
  expect(hidden('Eero Lahti', 'Eero Lahti asuu osoitteessa Lahdentie 4.', 'fi')).toEqual(['Eero Lahti']);
});

it('hides the surname alone if the only full name has lost a space', () => {
  expect(hidden('Julian Trimble', 'Julian Trimbleobjects. We wrote to MrTrimble, and Trimble replied.')).toEqual([
    'Julian Trimbleobjects',
    'MrTrimble',
    'Trimble',
  ]);
});

it.each([
  ['Anne Holm', 'Marianne Holm'],
  ['Anne Holm', 'MARIANNE HOLM'],
  ['Anne Holm', 'Annette Holm'],
  ['Anne Holm', 'Anne Holmgaard'],
  ['Ann Lee', 'Ann Leeson'],
  ['Donald', 'McDonald'],
  ['Wood', 'Woodland and other land'],
])('does not hide %j in the longer name %j', (quote, printed) => {
  expect(hidden(quote, `A letter from ${printed} was read.`)).toEqual([]);
});

it('asks once about a name that has lost a space', () => {
  expect(matchesIn(searchable('Ann Leewrote.'), 'Ann Lee', 'en')).toEqual([
    { start: 0, end: 12, reason: 'other-form', isHidden: true },
  ]);
});

it('asks about a longer surname', () => {
  expect(matchesIn(searchable('Ann Leeson wrote.'), 'Ann Lee', 'en')).toContainEqual({
    start: 0,
    end: 10,
    reason: 'similar-spelling',
    isHidden: false,
  });
});

it('extends a selection to whole words', () => {
  expect(wholeWords('fra Ida Brink.', { start: 5, end: 10 })).toEqual({ start: 4, end: 13 });
});
