import { expect, it } from 'vitest';
import { lexiconFor, lexicons } from '#extractors/languages/languages.ts';
import { dictionaryOf } from '#extractors/spelling/dictionary.ts';
import { wordListOf } from '#pipeline/readers/ocr/word-lists.ts';

/** Words, with compounds and old spellings, and misreadings of them. */
const samples = [
  ['da', 'køkken sommerhuset kloakudvalgets skolebygningerne aarsregnskab gaarden', 'køkkcn sommorhusot'],
  ['de', 'küche fenster daß thür friedhofsmauer schulhausneubau', 'küchc fonstor'],
  ['en', 'kitchen windows harbour harbor', 'kitchcn vvindows'],
  ['es', 'cocina ventanas mañana', 'cocjna vcntanas'],
  ['fi', 'keittiö ikkunat koulurakennuksen kirjastotalossa', 'kcittiö ikkvnat'],
  ['fr', 'cuisine fenêtres école', 'cuisinc fcnêtres'],
  ['nl', 'keuken vensters schoolgebouwen', 'kcuken vcnsters'],
  ['no', 'kjøkken vinduer skolebygningene', 'kjøkkcn vindvcr'],
  ['pt', 'cozinha janelas coração', 'cozjnha janclas'],
  ['sv', 'köket fönster skolbyggnaderna', 'kökct fönstcr'],
] as const;

it('has a sample of each language', () =>
  expect(samples.map(([code]) => code)).toEqual(lexicons.map(({ language }) => language.code).sort()));

it.each(samples)('tells words from non-words in %s', (code, words, nonWords) => {
  const list = wordListOf(code);
  if (!list) throw new Error(`no word list for ${code}`);
  const { isWord } = dictionaryOf(lexiconFor(code), list);
  expect(`${words} ${nonWords}`.split(' ').filter(isWord)).toEqual(words.split(' '));
});

it('lists neither the beginning of a word nor letters of another alphabet', () => {
  const words = ['kitchen', 'kitchenz', 'kitchene', 'кухня', ''];
  expect(words.filter((word) => wordListOf('en')?.has(word))).toEqual(['kitchen']);
  expect(wordListOf('pl')).toBeNull();
});
