// Finds where a masked quote occurs in a text, and how certain each place is.

import { overlap } from '#extractors/annotations/spans.ts';
import { withinOneEdit } from '#extractors/text/similarity.ts';
import type { Span } from '#extractors/text/span.ts';
import { addressVariants } from './address-variants.ts';
import { addressesIn } from './contacts.ts';
import { withLostSpaces } from './lost-spaces.ts';
import { type Letters, lettersOf, occurrencesIn } from './occurrences.ts';
import {
  addressMatch,
  joinsTwoPeople,
  type Match,
  nameMatchesIn,
  type PersonName,
  personNameOf,
  type WordedText,
} from './person-names.ts';
import { inflectionTest, isSameStreetWord, isSameWord, type NameWord, nameWordsIn } from './spellings.ts';

/** A text that is prepared for several quotes. */
export interface Searchable extends WordedText {
  readonly letters: Letters;
  readonly addresses: readonly Span[];
}

export function searchable(text: string): Searchable {
  return { text, words: nameWordsIn(text), letters: lettersOf(text), addresses: addressesIn(text) };
}

export function covers(outer: Span, inner: Span): boolean {
  return outer.start <= inner.start && inner.end <= outer.end;
}

/** Matches may overlap. A surname alone is hidden only if the text names the person in full, or `isNamed` says so. */
export function matchesIn(source: Searchable, quote: string, language: string, isNamed = false): Match[] {
  const printed = spacedMatchesIn(source, quote, language, isNamed);
  const respaced = withLostSpaces(source, quote, language);
  if (respaced === null) return printed;
  const isFound = (match: Match): boolean =>
    printed.some((other) => covers(other, match) && (other.isHidden || !match.isHidden));
  const glued = spacedMatchesIn(searchable(respaced.text), quote, language, isNamed)
    .flatMap(respaced.printedMatch)
    .filter((match) => !isFound(match))
    // Several searches find the same place, and a person is asked about it once.
    .filter((match, at, all) => at === all.findIndex((other) => isSameMatch(other, match)));
  const isReplaced = (match: Match): boolean =>
    !match.isHidden && glued.some((other) => other.isHidden && overlap(other, match) > 0);
  return [...printed.filter((match) => !isReplaced(match)), ...glued];
}

/** The places that have a person's given name alone. They are doubtful, and public until a reviewer decides. */
export function givenNamesIn(source: WordedText, quote: string, language: string): Match[] {
  const name = personNameOf(quote, language);
  const given = name?.given;
  if (!name || !given) return [];
  const isGiven = ({ start, end }: Span): boolean =>
    source.words.some((word) => word.start === start && word.end === end && isSameWord(given, word));
  return nameMatchesIn(source, name).filter((match) => match.isRemote && !match.isHidden && isGiven(match));
}

function isSameMatch(one: Match, other: Match): boolean {
  return (
    one.start === other.start && one.end === other.end && one.isHidden === other.isHidden && one.reason === other.reason
  );
}

function spacedMatchesIn(source: Searchable, quote: string, language: string, isNamed: boolean): Match[] {
  const name = personNameOf(quote, language);
  const occurrences = occurrencesIn(source.letters, quote, language);
  const ofName = name ? nameMatchesIn(source, name) : [];
  const whole = [
    ...[...occurrences.filter(({ isExact }) => isExact), ...respellings(source, quote, language)].map(
      ({ start, end }): Match => ({ start, end, isHidden: true }),
    ),
    ...ofName.filter(({ reason }) => reason !== 'partial-name'),
    ...(name ? source.addresses.flatMap((address) => addressMatch(source.text, address, name)) : []),
  ].map((match): Match => {
    const isTwo = name && joinsTwoPeople(source, match, name);
    return isTwo ? { ...match, reason: 'other-form', isHidden: false } : match;
  });
  // One letter makes another name, but hardly another sentence.
  const inexact = occurrences.filter(({ isExact }) => !isExact);
  const misspelled = (name ? misspellings(source, name) : []).filter(
    (span) => !inexact.some((other) => covers(other, span)),
  );
  const similar = [...inexact, ...misspelled]
    .filter((span) => !whole.some((match) => (match.reason ? covers : overlap)(match, span)))
    .map(({ start, end }): Match => ({ start, end, reason: 'similar-spelling', isHidden: !name }));
  const isAbout = isNamed || whole.some(({ isHidden, reason }) => isHidden && reason !== 'email');
  const partial = ofName
    .filter(({ reason, isRemote }) => reason === 'partial-name' && (isAbout || !isRemote))
    .filter((span) => ![...whole, ...similar].some((match) => (match.reason ? covers : overlap)(match, span)))
    .map((match) => ({ ...match, isHidden: match.isHidden && isAbout }));
  const reworded = addressVariants(source, quote, language).filter(
    (span) => ![...whole, ...similar].some((match) => overlap(match, span)),
  );
  return [...whole, ...similar, ...partial, ...reworded].filter(
    (match) => !match.reason || !whole.some((other) => !other.reason && covers(other, match)),
  );
}

/** A name of one word that is shorter than this differs by one letter from too many other words. */
const minMisspelledLength = 4;

/** The forms of a name in which one letter is added, left out or changed: "Birk, Alan" for "Allan Birk". */
function misspellings(source: WordedText, name: PersonName): Span[] {
  const { parts, given, surname } = name;
  if (!given && surname.key.length < minMisspelledLength) return [];
  const words = new Map(
    source.words.flatMap((word) => (word.isCapitalised && word.key.length > 1 ? [[word.key, word]] : [])),
  );
  const isNear = (part: NameWord, word: NameWord): boolean =>
    withinOneEdit(part.key, word.key) ||
    withinOneEdit(part.printed.toLowerCase(), word.printed.toLowerCase()) ||
    (part === surname && withinOneEdit(`${part.key}s`, word.key));
  return [...new Set([given ?? surname, surname])].flatMap((part) =>
    [...words.values()]
      .filter((word) => part.key.length > 1 && isNear(part, word) && !inflectionTest(part, name.language)(word))
      .flatMap((word) => {
        const swap = (each: NameWord): NameWord => (each === part ? word : each);
        const variant = { ...name, parts: parts.map(swap), given: given && swap(given), surname: swap(surname) };
        // With an initial in place of the given name, two things would differ.
        const hasAll = (span: Span): boolean =>
          [variant.given ?? word, word].every((wanted) =>
            source.words.some((each) => covers(span, each) && inflectionTest(wanted, name.language)(each)),
          );
        return nameMatchesIn(source, variant).filter(
          (match) => (!given || match.reason !== 'partial-name') && hasAll(match),
        );
      }),
  );
}

/** The words of the quote in their order, the last one in any case. An address may have "Rd" for "Road". */
function respellings({ words }: WordedText, quote: string, language: string): Span[] {
  const isAddress = /\d/u.test(quote);
  const tests = nameWordsIn(quote).map((part, i, { length }): ReturnType<typeof inflectionTest> => {
    const isSame = i < length - 1 ? (word: NameWord) => isSameWord(part, word) : inflectionTest(part, language);
    return (word) => isSame(word) || (isAddress && isSameStreetWord(part, word, language));
  });
  return words.flatMap(({ start }, at) => {
    const last = words[at + tests.length - 1];
    return tests.length > 0 && last && tests.every((test, i) => test(words[at + i] ?? last))
      ? { start, end: last.end }
      : [];
  });
}
