// Puts back the spaces that a text may have lost beside the words of a masked quote.
//
//   A complaint byMiriamYardley, and a letter from Julian Trimbleabout the pond.
//                 ^     ^                                        ^
import { nameWordsOf } from '#extractors/languages/names/name-words.ts';
import { nameParticles, surnameEndings } from '#extractors/text/international.ts';
import { normaliseName } from '#extractors/text/normalisation.ts';
import { wholeWords } from './occurrences.ts';
import { isTitle, type Match, type PersonName, personNameOf, type WordedText } from './person-names.ts';
import { contracted, inflectedKeys, lexiconsFor, type NameWord, nameWordsIn } from './spellings.ts';

/** A shorter function word is also an ending: "Hansen" is not "Hans en". */
const minSureLength = 3;
/** A shorter word of a quote lies inside too many others. */
const minPartLength = 2;

/** `sure`: two words. `likely`: two words, or an unusual name. `unlikely`: probably a longer name. */
type Certainty = 'sure' | 'likely' | 'unlikely';

interface LostSpace {
  /** The offset in the printed text. */
  readonly at: number;
  readonly certainty: Certainty;
}

export interface RespacedText {
  readonly text: string;
  /** A match in this text as one of whole words in the printed text, if the lost spaces are certain enough for it. */
  printedMatch(match: Match): Match[];
}

/** Null if no word of the text has a word of the quote inside it. */
export function withLostSpaces(source: WordedText, quote: string, language: string): RespacedText | null {
  const name = personNameOf(quote, language);
  const words = name ? name.parts : nameWordsIn(quote);
  const parts = words.filter(
    ({ key }, i) => key >= 'a' && key.length >= minPartLength && (name || i === 0 || i === words.length - 1),
  );
  const stems = name ? changedStems(name.surname, language) : [];
  const found = source.words.flatMap((word) => {
    const stem = stems.find(({ key }) => word.key.includes(key));
    return (stem ? [...parts, stem] : parts).flatMap((part) => spacesAround(part, word, name, language));
  });
  const spaces = [...Map.groupBy(found, ({ at }) => at).values()]
    .flatMap((same) => same.find(({ certainty }) => certainty === 'sure') ?? same.slice(0, 1))
    .sort((a, b) => a.at - b.at);
  if (spaces.length === 0) return null;
  const cuts = [0, ...spaces.map(({ at }) => at)];
  const printedOffset = (offset: number): number => offset - spaces.filter(({ at }, i) => at + i < offset).length;
  return {
    text: cuts.map((from, i) => source.text.slice(from, cuts[i + 1])).join(' '),
    printedMatch(match) {
      const span = { start: printedOffset(match.start), end: printedOffset(match.end) };
      const ends = spaces.filter(({ at }) => at === span.start || at === span.end);
      const has = (certainty: Certainty): boolean => ends.some((space) => space.certainty === certainty);
      const printed = { ...match, ...wholeWords(source.text, span) };
      if (!has('likely') && !has('unlikely')) return [printed];
      // One word alone begins or ends too many others: "Holm" in "Holmegård".
      if (words.length < 2 || match.reason === 'partial-name' || match.reason === 'similar-spelling') return [];
      if (has('unlikely')) return [{ ...printed, reason: 'similar-spelling', isHidden: false }];
      return [{ ...printed, reason: match.reason ?? 'other-form' }];
    },
  };
}

/** The cases of a surname that do not contain it, the longest first: "Virtasen" for "Virtanen". */
function changedStems(surname: NameWord, language: string): NameWord[] {
  return inflectedKeys(surname, language)
    .filter((key) => key.length >= minPartLength && !key.startsWith(surname.key))
    .sort((one, other) => other.length - one.length)
    .map((key) => ({ ...surname, key }));
}

/** The spaces that would make a word of its own of `part`, where it lies inside `word`. */
function spacesAround(part: NameWord, word: NameWord, name: PersonName | null, language: string): LostSpace[] {
  if (word.key.length <= part.key.length) return [];
  if (!word.key.includes(part.key) && !(part.isSpecial && contracted(word.key).includes(contracted(part.key))))
    return [];
  const { printed, start } = word;
  const place = placeOf(part, printed);
  if (place === null) return [];
  const [before, after] = [printed.slice(0, place.from), printed.slice(place.to)];
  const first = before === '' ? null : certaintyBefore(before, printed.slice(place.from, place.to), name, language);
  if (before !== '' && first === null) return [];
  const last = after === '' ? null : certaintyAfter(after, part, name, language);
  return [
    ...(first ? [{ at: start + place.from, certainty: first }] : []),
    ...(last ? [{ at: start + place.to, certainty: last }] : []),
  ];
}

/** Where the letters of `part` are in a printed word. A word with a capital keeps it. */
function placeOf(part: NameWord, printed: string): { from: number; to: number } | null {
  const comparable = (key: string): string => (part.isSpecial ? contracted(key) : key);
  const wanted = comparable(part.key);
  for (let from = 0; from < printed.length; from++) {
    if (part.isCapitalised && !/\p{Lu}/u.test(printed.charAt(from))) continue;
    for (let to = from + 1; to <= printed.length; to++) {
      const key = comparable(keyOf(printed.slice(from, to)));
      if (key === wanted) return { from, to };
      if (!wanted.startsWith(key)) break;
    }
  }
  return null;
}

function certaintyBefore(before: string, inner: string, name: PersonName | null, language: string): Certainty | null {
  const key = keyOf(before);
  // "McDonald", "DeWitt"
  if (/^(?:ma?c|fitz)$/u.test(key) || (/^\p{Lu}/u.test(before) && nameParticles.has(key))) return null;
  if (/\p{Ll}$/u.test(before) && /^\p{Lu}/u.test(inner)) return 'sure';
  // In capitals or in lowercase, only the word itself tells "BYANNE" from "MARIANNE".
  const isKnown = nameWordsIn(before).some((word) => isTitle(word, language)) || isFunctionWord(before, language);
  if (isKnown || name?.parts.some((part) => key.endsWith(part.key))) return 'likely';
  return name ? 'unlikely' : 'likely';
}

function certaintyAfter(after: string, part: NameWord, name: PersonName | null, language: string): Certainty | null {
  const key = keyOf(after);
  if (/^\p{Lu}\p{Ll}/u.test(after)) return 'sure';
  // One more letter is an ending or a misspelling, which the quote's own search finds, unless it is a word: "a".
  if (key.length < minPartLength) return part === name?.surname && isFunctionWord(after, language) ? 'likely' : null;
  // So is one more letter before a genitive: "Damms" for "Dam".
  if (name && /^.s$/u.test(key) && !isFunctionWord(after, language)) return null;
  const isEnding = name !== null && surnameEndings.has(key);
  if (!isFunctionWord(after, language)) return isEnding ? 'unlikely' : 'likely';
  if (key.length < minSureLength) return 'likely';
  return isEnding ? 'unlikely' : 'sure';
}

const keyOf = (printed: string): string => normaliseName(printed).replaceAll(/\s/gu, '');

function isFunctionWord(printed: string, language: string): boolean {
  const word = printed.toLowerCase();
  return lexiconsFor(language).some(
    (lexicon) => nameWordsOf(lexicon).functionWords.has(word) || lexicon.language.details.prepositions.includes(word),
  );
}
