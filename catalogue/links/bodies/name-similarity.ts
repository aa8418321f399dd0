// Normalises and compares the names of organizations and bodies.

import { memoised } from '#catalogue/memoised.ts';
import { stemOf } from '#catalogue/search/stems.ts';
import { wordList } from '#catalogue/word-lists.ts';
import { withinOneEdit } from '#extractors/text/similarity.ts';
import { nameWords } from '../names.ts';
import { rules } from '../rules.ts';

// Lists of all languages apply, because the language of a short or scanned document is often undetermined.
const listOf = (name: Parameters<typeof wordList>[0]): string[] => wordList(name).flatMap(nameWords);
const ending = (words: readonly string[]): RegExp => new RegExp(`(?:${words.join('|')})(?:e?[nt])?$`);

const fillers = new Set(listOf('fillers'));
const qualifiers = new Set(listOf('qualifiers'));
const neutral = new Set([...listOf('neutral'), ...qualifiers]);
const genericOrganizations = new Set(listOf('organizations').flatMap((word) => [word, `${word}en`, `${word}n`]));
const placeholders = new Set(listOf('placeholders'));
const besidePlaceholders = new Set([...listOf('drafts'), ...qualifiers, ...listOf('meetings')]);
const annual = new Set(listOf('annual'));
const boards = new Set(listOf('boards'));
const councils = new Set(listOf('councils'));
const joint = new Set(listOf('joint'));
const areas = new Set(wordList('areas').map((name) => nameWords(name).join(' ')));
const municipalities = listOf('municipalities');
const jurisdictions = listOf('jurisdictions');
const meetingEnding = ending(listOf('meetings'));
const assemblyEnding = ending(listOf('assemblies'));
const bodyEnding = ending(listOf('bodies'));

const wholeBodyNoun = new RegExp(`^${bodyEnding.source}`);

const legalForm = /\s(?:\p{L}[./] ?\p{L}|aps|a[bs]|oy|gmbh|inc|ltd|llc|limited)\.?$/iu;

/** The abbreviated words in "Aldorf a. d. Isar". */
const abbreviatedLinks = /(?<=[ .])\p{Ll}\.(?= ?\p{L})/gu;

const numerals = 'I II III IV V VI VII VIII IX X XI XII'.split(' ');

/** Without articles, legal form and genitive: "The Elm Club's" → elm, club. A final letter is a label, as in "Ward I". */
const significantWords = memoised((name) =>
  nameWords(
    name
      .replace(legalForm, '')
      .replaceAll(abbreviatedLinks, '')
      .replaceAll(/\b[IVX]{2,4}\b/gu, (numeral) => String(numerals.indexOf(numeral) + 1 || numeral))
      .replaceAll(/['’]s\b|:n\b|\b[ld]['’]/gi, ' '),
  ).filter((word, index, words) => !fillers.has(word) || (word.length === 1 && index === words.length - 1)),
);

/** True for an unfilled field of a template, and for the title of a document: "MONTH YEAR", "FINAL AGENDA". */
export const isTemplateText = memoised((name) => {
  const words = significantWords(name).filter((word) => !/^\d/u.test(word));
  const isOther = (word: string): boolean => besidePlaceholders.has(word) && !annual.has(word);
  return words.some((word) => placeholders.has(word)) && words.every((word) => placeholders.has(word) || isOther(word));
});

/** Equal for names that differ only in case, spacing and punctuation. Empty if the name identifies nobody. */
export const organizationKey = memoised((name) =>
  isTemplateText(name) || significantWords(name).every((word) => genericOrganizations.has(word))
    ? ''
    : nameWords(name).join(''),
);

/** "Elm Rowing Club" → erc. Empty for a shorter name, whose initials could be any. */
export function initialsOf(name: string): string {
  const words = nameWords(name);
  return words.length > 2 ? words.map((word) => word[0]).join('') : '';
}

/** The name without generic nouns, if two words remain: "Elm Creek Association, Inc." → elm creek. Otherwise empty. */
export function distinctiveName(name: string): string {
  const words = significantWords(name).filter((word) => !genericOrganizations.has(word));
  return words.length >= 2 ? words.join(' ') : '';
}

/** The lowest level of government in a letterhead: "State of Ohio County of Elm" → "County of Elm". */
export const withoutJurisdictions = memoised((name) => {
  const printed = name.split(' ');
  const words = printed.map((word) => nameWords(word)[0] ?? '');
  const levels = words.flatMap((word, at) => {
    const isLevel = jurisdictions.includes(word) && words.slice(at + 1, at + 3).some((next) => fillers.has(next));
    return isLevel ? [{ at, rank: jurisdictions.indexOf(word) }] : [];
  });
  const parts = levels.map(({ at, rank }, index) => ({
    rank,
    text: printed.slice(at, levels[index + 1]?.at).join(' '),
  }));
  if (levels[0]?.at !== 0 || parts.some(({ text }) => significantWords(text).length < 2)) return name;
  return parts.toSorted((one, other) => other.rank - one.rank)[0]?.text.replace(/[ ,–-]+$/u, '') ?? name;
});

/** `related` names share a word but not all, like those of neighbours and sister companies. */
export function compareOrganizations(one: string, other: string): 'similar' | 'related' | 'unrelated' {
  if (organizationKey(one) === organizationKey(other)) return 'similar';
  const [words, others] = [significantWords(one), significantWords(other)];
  const extra = extraWords(words, others, isSameNamePart);
  // Two complete company names: "Elm Water Ltd" and "Elm Water Holding Ltd" often have the same board.
  const areComplete = legalForm.test(one) && legalForm.test(other);
  if (extra !== null && !extra.some((word) => areComplete || isLabel(word))) return 'similar';
  return words.some((word) => others.some((part) => isSameNamePart(word, part))) ? 'related' : 'unrelated';
}

/** How two names differ. `distinct` ones are never of one organization: "Ward 1" and "Ward 2". */
export function compareSpellings(one: string, other: string): 'distinct' | 'abbreviated' | 'extended' | 'other' {
  if (addsAddress(one, other) || addsAddress(other, one)) return 'extended';
  const [short = [], long = []] = [one, other]
    .map((name) => significantWords(name.replace(/(?<=\p{L})(?=\d+$)/u, ' ')))
    .sort((left, right) => left.join('').length - right.join('').length);
  const isNumber = (word: string): boolean => isLabel(word) || /^[ivx]{2,4}$/u.test(word);
  const labels = extraWords(short.filter(isNumber), long.filter(isNumber), Object.is);
  const extra = extraWords(short, long, isSameNamePart);
  if (labels === null || (legalForm.test(one) && legalForm.test(other) && extra?.length !== 0)) return 'distinct';
  if (labels.length > 0) return 'other';
  if (extra !== null) return 'extended';
  const spelledOut = long.filter((word) => !short.includes(word)).join(' ');
  const abbreviates = (word: string): boolean =>
    word.length <= maxAbbreviation &&
    (`${one} ${other}`.includes(word.toUpperCase()) || `${one} ${other}`.toLowerCase().includes(`${word}.`)) &&
    2 * word.length <= spelledOut.length &&
    new RegExp(`\\b${[...word].reduce((all, letter) => `${all}[^${letter}]*${letter}`)}`, 'u').test(spelledOut);
  // The long name may be cut short: "ERCY" and "Elm Rowing Club [for Youth]".
  const hasInitials =
    short.length === 1 && long.length > 2 && short[0]?.startsWith(long.map(([first]) => first).join(''));
  return hasInitials || short.every((word) => long.includes(word) || abbreviates(word)) ? 'abbreviated' : 'other';
}

const maxAbbreviation = 5;

/** Words of their own that two names must share for another word to differ. Neighbours often share two. */
const minShared = 3;

/** One name has all words of the other, or they begin alike and differ in one word of many: "Elm Quay II Owners Assn". */
export function areVariants(one: string, other: string): boolean {
  if (compareSpellings(one, other) === 'distinct') return false;
  const [short = [], long = []] = [one, other].map(ownWords).sort((left, right) => left.length - right.length);
  const shared = short.filter((word) => long.some((part) => isSameNamePart(word, part)));
  const hasLabels = short.filter(isLabel).join() === long.filter(isLabel).join();
  const differsInOne = shared.length >= Math.max(minShared, short.length - 1) && short[0] === long[0] && hasLabels;
  return differsInOne || (shared.length > 0 && compareOrganizations(one, other) === 'similar');
}

/** A house number or postcode with the words after it, and a street between a comma and them. */
const address = /(?:, [\p{L}. ]{3,40} \d{1,3},(?= \d{4})|,)? \d{2,5},? \p{L}.{3,80}$/u;

/** True for "City of Elm 100 E. Main" and "City of Elm". */
export const addsAddress = (long: string, short: string): boolean =>
  address.test(long) && organizationKey(long.replace(address, '')) === organizationKey(short);

/** Without a year and the kind of meeting: "Special Board Meeting" → board, but "Special Education Board" stays. */
const bodyWords = memoised((name) => {
  const all = significantWords(name);
  const words = all.filter((word, at) => at > 0 || all.length === 1 || !/^(?:19|20)\d\d$/u.test(word));
  if (!words.some((word) => meetingEnding.test(word) || assemblyEnding.test(word))) return words;
  const rest = words.map((word) => word.replace(meetingEnding, '')).filter((word) => word !== '');
  const core = rest.filter((word, index) => !qualifiers.has(word) || isTopic(rest.slice(index + 1)));
  return [core, rest].find((kept) => kept.length > 0) ?? words;
});

/** True for "Special Meeting" and "The Meeting", which any body may hold. */
export const isKindOfMeeting = memoised((name) =>
  significantWords(name).every(
    (word) => word.replace(meetingEnding, '') === '' || (qualifiers.has(word) && !annual.has(word)),
  ),
);

/** True for a meeting of all members, such as "Annual Meeting". Its minutes often list only the board. */
export const isAssembly = (name: string): boolean =>
  significantWords(name).some((word) => annual.has(word) || assemblyEnding.test(word) || word === 'general');

/** True for the body that manages an association or company: "Board of Directors", but not "Planning Board". */
export function isBoard(name: string, organization: string | null): boolean {
  const words = bodyName(name, organization).filter((word) => !neutral.has(word) && !genericOrganizations.has(word));
  return !isAssembly(name) && words.length > 0 && words.every((word) => boards.has(word));
}

/** True for a body of which an organization has only one: its board or its council. */
export function isGoverning(name: string, organization: string | null): boolean {
  const words = coreWords(name, organization);
  return (
    isBoard(name, organization) || (words.length > 0 && words.every((word) => councils.has(word) || boards.has(word)))
  );
}

/** The words that tell a body from the others of its organization: "Regular Elm Town Council Meeting" → council. */
export const coreWords = (name: string, organization: string | null): string[] =>
  bodyName(name, organization).filter((word) => !neutral.has(word));

/** What a body deals with: "Library Board" → library. */
export const topicWords = (words: readonly string[]): string[] =>
  words.filter((word) => !neutral.has(word) && !fillers.has(word) && !wholeBodyNoun.test(word));

/** "Library Board" → board, and "Finanzausschuss" → ausschuss. */
export const bodyNouns = (words: readonly string[]): string[] => words.flatMap((word) => bodyEnding.exec(word) ?? []);

const isKindOfOrganization = (word: string): boolean => genericOrganizations.has(word) || jurisdictions.includes(word);

/** The words that identify an organization: "Town of Elm" → elm. */
export const ownWords = (name: string): string[] =>
  significantWords(name).filter((word) => !isKindOfOrganization(word) && !joint.has(word));

/** All words for a municipality count as one. A "Historic District" is no kind of organization. */
export const kindWords = (name: string): string[] =>
  significantWords(name)
    .filter((word, at, words) => isKindOfOrganization(word) && !areas.has(`${words[at - 1]} ${word}`))
    .map((word) => (municipalities.includes(word) ? 'municipality' : word));

/** True if the name says what kind of organization it is: "Town of Elm", "Elm Water Ltd". */
export const statesKind = (name: string): boolean => legalForm.test(name) || kindWords(name).length > 0;

export const hasBodyNoun = (name: string): boolean => bodyWords(name).some((word) => bodyEnding.test(word));

/** True if a word of the name is a noun for a body or a meeting. */
export const namesBody = (name: string): boolean =>
  significantWords(name).some((word) => [bodyEnding, meetingEnding, assemblyEnding].some((noun) => noun.test(word)));

/** Two to four words, of which none says what kind of organization or body it is. */
export const mayBePerson = (name: string): boolean =>
  /^[\p{L}.'’-]+(?: [\p{L}.'’-]+){1,3}$/u.test(name) && !statesKind(name) && !namesBody(name);

/** Without a kind of meeting that some of the `printed` names lack: "Annual General Meeting" → "General Meeting". */
export function withoutVaryingKind(name: string, printed: readonly string[]): string {
  const isKind = (word: string): boolean => qualifiers.has(word) && !bodyWords(name).includes(word);
  const varies = (word: string): boolean => isKind(word) && printed.some((other) => !nameWords(other).includes(word));
  const kept = name.split(' ').filter((part) => !nameWords(part).some(varies));
  return kept.join(' ') || name;
}

/** In "Special Education Board Meeting", the qualifier may belong to the next word. */
const isTopic = ([next = '', ...rest]: readonly string[]): boolean =>
  !neutral.has(next) && !bodyEnding.test(next) && rest.some((word) => bodyEnding.test(word));

/** The words of a body's name, without a leading or trailing name of its organization: "Klitby Byråd" → byraad. */
export function bodyName(body: string, organization: string | null): readonly string[] {
  const words = bodyWords(body);
  const own = significantWords(organization ?? '').filter((word) => !genericOrganizations.has(word));
  const rest = words.filter((word) => !own.includes(word));
  return rest.length > 0 && own.every((word) => words.includes(word)) ? rest : words;
}

export function stemmed(words: readonly string[], language: string): string {
  return words.map((word) => stemOf(word, language)).join('');
}

/**
 * A `variant` is misspelled or omits a neutral word ("Board", "Board of Directors"). A `shortened` name omits a topic
 * ("Board", "Library Board"), and may well be another body.
 */
export function compareBodies(
  one: readonly string[],
  other: readonly string[],
  language: string,
): 'variant' | 'shortened' | 'different' {
  const extra = extraWords(
    one,
    other,
    (left, right) => stemOf(left, language) === stemOf(right, language) || isMisspelled(left, right),
  );
  if (extra === null || extra.some((word) => bodyEnding.test(word) || isLabel(word))) return 'different';
  return extra.every((word) => neutral.has(word)) ? 'variant' : 'shortened';
}

/** The words that the longer name adds, or null if it lacks a word of the shorter. */
export function extraWords(
  one: readonly string[],
  other: readonly string[],
  isSame: (one: string, other: string) => boolean,
): string[] | null {
  const without = (words: readonly string[], others: readonly string[]): string[] =>
    words.filter((word) => !others.some((candidate) => isSame(word, candidate)));
  const [left, right] = [without(one, other), without(other, one)];
  return left.length > 0 && right.length > 0 ? null : [...left, ...right];
}

export const isLabel = (word: string): boolean => word.length === 1 || /^\d|\d$/.test(word);

export function isMisspelled(one: string, other: string): boolean {
  if (Math.min(one.length, other.length) < rules.minFuzzyWord || isLabel(one) || isLabel(other)) return false;
  return withinOneEdit(one, other);
}

/** Also matches an inflection or a compound: "Elmpark", "Elmparken". */
function isSameNamePart(one: string, other: string): boolean {
  const [short, long] = one.length < other.length ? [one, other] : [other, one];
  return (
    one === other ||
    (short.length >= rules.minFuzzyWord && !isLabel(long) && long.startsWith(short)) ||
    isMisspelled(one, other)
  );
}
