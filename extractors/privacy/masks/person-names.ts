// Finds the ways in which minutes name a person: "Amy J. Cole", "Cole, Amy", "Mrs Cole", "a.cole@example.org".

import { nameWordsOf } from '#extractors/languages/names/name-words.ts';
import { fold } from '#extractors/text/folding.ts';
import { nameParticles } from '#extractors/text/international.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import type { DoubtfulMatch } from '#schemas/edits/masks.ts';
import { contracted, inflectionTest, isSameWord, lexiconsFor, type NameWord, nameWordsIn } from './spellings.ts';

export interface Match extends Span {
  /** Unset if the match is certain. */
  readonly reason?: DoubtfulMatch['reason'] | undefined;
  /** Until a reviewer decides. */
  readonly isHidden: boolean;
  /** Unless the text gives the full name, it names someone else more likely than not. */
  readonly isRemote?: boolean;
}

export interface WordedText {
  readonly text: string;
  readonly words: readonly NameWord[];
}

export interface PersonName {
  /** Without titles and particles, the surname last. */
  readonly parts: readonly NameWord[];
  readonly particles: readonly NameWord[];
  readonly given: NameWord | undefined;
  readonly surname: NameWord;
  readonly language: string;
}

/** Of a name, with its titles and particles. */
const maxWords = 8;
/** Unknown names between the given name and the surname. With more, they are several people. */
const maxMiddleNames = 2;
/** A shorter surname is found by chance at the end of an address. */
const minEmbeddedLength = 4;
/** Characters of one name in a list. */
const maxEntryLength = 80;

const isParticle = ({ key }: NameWord): boolean => nameParticles.has(key) || ['d', 'l', 't'].includes(key);
const isInitial = ({ key, isCapitalised }: NameWord): boolean => isCapitalised && key.length === 1;

/** Null unless the quote has the shape of a name. */
export function personNameOf(quote: string, language: string): PersonName | null {
  const words = nameWordsIn(quote);
  if (words.length > maxWords || /[\d@]/u.test(quote)) return null;
  if (!words.every((word) => word.isCapitalised || isParticle(word) || isTitle(word, language))) return null;
  while (words[0] && words.length > 1 && !isInitial(words[0]) && isTitle(words[0], language)) words.shift();
  const afterComma = words.findIndex(({ start }) => quote.slice(0, start).includes(','));
  if (afterComma > 0) words.push(...words.splice(0, afterComma));
  // A capitalised particle at either end is a name: "Ben Cole", "Amy Le".
  const isEnd = (i: number): boolean => i === 0 || i === words.length - 1;
  const parts = words.filter((word, i) => word.isCapitalised && (!isParticle(word) || isEnd(i)));
  const surname = parts.at(-1);
  if (!surname || isInitial(surname)) return null;
  return { parts, particles: words.filter(isParticle), given: parts.at(-2) && parts[0], surname, language };
}

export function isTitle({ printed }: NameWord, language: string): boolean {
  return lexiconsFor(language).some((lexicon) => findPhrases(nameWordsOf(lexicon).prefixes, fold(printed)).length > 0);
}

/** The words that follow or precede a word without anything between them that ends a name. */
function runFrom({ text, words }: WordedText, index: number, step: 1 | -1, gaps = /^[\s'’-]{1,2}$/u): NameWord[] {
  const run: NameWord[] = [];
  for (let i = index; run.length < maxWords; i += step) {
    const [left, right, next] = [words[Math.min(i, i + step)], words[Math.max(i, i + step)], words[i + step]];
    if (!left || !right || !next || !(next.isCapitalised || isParticle(next))) break;
    const gap = text.slice(left.end, right.start).replace(isInitial(left) ? /^\. ?/u : /^$/u, ' ');
    if (gap.includes('\f') || !(run.length === 0 ? gaps : /^[ \n'’-]{1,2}$/u).test(gap)) break;
    run.push(next);
  }
  return run;
}

/** The next word of a name on the same line, past any particles. */
function neighbour(source: WordedText, index: number, step: 1 | -1, gaps = /^[ -]$/u): NameWord | undefined {
  return runFrom(source, index, step, gaps).find((word, i) => (i === 0 || !isParticle(word)) && word.isCapitalised);
}

/** Not a title, nor an ordinary word that a heading has capitalised. */
function isOtherName(word: NameWord | undefined, { words }: WordedText, language: string): word is NameWord {
  if (!word || isTitle(word, language)) return false;
  if (isInitial(word)) return true;
  const lower = fold(word.printed);
  const isFunctionWord = lexiconsFor(language).some((lexicon) => nameWordsOf(lexicon).functionWords.has(lower));
  return !isFunctionWord && !words.some(({ printed }) => printed === lower);
}

/** A capital says nothing at the start of a sentence. An ordinary word is a name if it has this surname twice. */
function isGivenName(word: NameWord, surname: NameWord, source: WordedText, language: string): boolean {
  const { text, words } = source;
  const pairs = words.flatMap(({ key, start, isCapitalised }, i) =>
    isCapitalised && key === word.key && words[i + 1]?.key === surname.key
      ? { start, end: words[i + 1]?.end ?? 0 }
      : [],
  );
  const opensSentence = ({ start, end }: Span): boolean =>
    /(?:^|[.:!?] |\n)$/u.test(text.slice(Math.max(0, start - 2), start)) && /^ \p{Ll}/u.test(text.slice(end, end + 2));
  if (isTitle(word, language) || (!isInitial(word) && pairs.length > 0 && pairs.every(opensSentence))) return false;
  return pairs.length > 1 || isOtherName(word, source, language);
}

/** "Karen Cole, Amy Rao" has the words of "Cole, Amy". */
export function joinsTwoPeople(source: WordedText, { start, end }: Span, name: PersonName): boolean {
  const first = source.words.findIndex((word) => word.end > start);
  const last = source.words.findLastIndex((word) => word.start < end);
  const [word, after] = [source.words[first], neighbour(source, last, 1)];
  if (!word || !name.given || isSameWord(word, name.given) || !/[,;\n\t]/u.test(source.text.slice(start, end)))
    return false;
  return [after, neighbour(source, first, -1)].every((each) => isOtherName(each, source, name.language));
}

export function nameMatchesIn(source: WordedText, name: PersonName): Match[] {
  const { given, surname, language } = name;
  const isSurname = inflectionTest(surname, language);
  // The first of two surnames can stand for both.
  const isMiddle = (word: NameWord): boolean => name.parts.slice(1, -1).some((part) => isSameWord(part, word));
  return source.words.flatMap((word, index): Match[] => {
    if (!word.isCapitalised) return [];
    if (isSurname(word)) return [fullMatch(source, index, name) ?? partialMatch(source, index, name)];
    const isUninflected = word.key.slice(0, 2) === surname.key.slice(0, 2) && inflectionTest(word, language)(surname);
    if (!(isUninflected || isMiddle(word) || (given && isSameWord(given, word)))) return [];
    if (isInitial(word) || neighbour(source, index, 1)) return [];
    if (sharesSurname(source, index, name))
      return [{ start: word.start, end: word.end, reason: 'other-form', isHidden: true }];
    const full = given && isSameWord(given, word) ? null : fullMatch(source, index, name);
    const alone = {
      start: word.start,
      end: word.end,
      reason: 'partial-name',
      isHidden: false,
      isRemote: true,
    } as const;
    return full ? [full] : neighbour(source, index, -1) && !isMiddle(word) ? [] : [alone];
  });
}

/** "~Amy~ and Ben Cole" */
function sharesSurname(source: WordedText, index: number, { surname, language }: PersonName): boolean {
  const { text, words } = source;
  const and = words[index + 1];
  const hasWord = and !== undefined && lexiconsFor(language).some((each) => nameWordsOf(each).and.has(and.key));
  const partner = index + (hasWord ? 2 : 1);
  const isJoined = hasWord || text.slice(words[index]?.end, and?.start).trim() === '&';
  return isJoined && runFrom(source, partner, 1).some((word) => isSameWord(surname, word));
}

/** The surname at `index`, with the given name or its initial before or after it. */
function fullMatch(source: WordedText, index: number, name: PersonName): Match | null {
  const { given, parts, particles, language } = name;
  const anchor = source.words[index];
  if (!given || !anchor) return null;
  const isOwn = (word: NameWord): boolean => [...parts, ...particles].some((part) => isSameWord(part, word));
  const isShort = (word: NameWord): boolean => (isInitial(word) || isInitial(given)) && word.key[0] === given.key[0];
  const [before, after] = [runFrom(source, index, -1), runFrom(source, index, 1, /^,?\s$|^,$/u)];
  const matchOf = (words: readonly NameWord[], found: NameWord): Match | null => {
    const extra = words.filter((word) => word !== anchor && word !== found && !isOwn(word));
    const middle = extra.filter((word) => !isInitial(word) && !isParticle(word)).length;
    const [start, end] = [Math.min(...words.map(({ start }) => start)), Math.max(...words.map(({ end }) => end))];
    // One name above another looks like one name with two middle names.
    if (middle > (/[\n\t]/u.test(source.text.slice(start, end)) ? 1 : maxMiddleNames)) return null;
    const isWhole =
      !isShort(found) &&
      extra.length === 0 &&
      parts.slice(1, -1).every((part) => words.some((word) => isSameWord(part, word)));
    return { start, end, isHidden: true, reason: isWhole && !isOwnMiddle ? undefined : 'other-form' };
  };
  const isOwnMiddle = parts.slice(1, -1).some((part) => isSameWord(part, anchor));
  const named = before.findIndex((word) => isSameWord(given, word));
  // Past another given name, an initial is more likely a title: "M. Paul Cole".
  const initial = takeWhile(before, (word) => isInitial(word) || isOwn(word) || isShort(word)).findLastIndex(isShort);
  const first = before[named < 0 ? initial : named];
  if (first) return matchOf([anchor, ...before.slice(0, before.indexOf(first) + 1)], first);
  const isGiven = inflectionTest(given, language);
  const rest = takeWhile(after, (word) => isGiven(word) || isOwn(word) || isInitial(word));
  const found = rest.find(isGiven) ?? rest.slice(0, 1).find(isShort);
  return found ? matchOf([...takeWhile(before, isOwn), anchor, ...rest], found) : null;
}

function partialMatch(source: WordedText, index: number, name: PersonName): Match {
  const { parts, particles, language } = name;
  const isOwn = (word: NameWord): boolean => [...parts, ...particles].some((part) => isSameWord(part, word));
  const first = index - takeWhile(runFrom(source, index, -1, /^[ '’-]$/u), isOwn).length;
  const before = neighbour(source, first, -1, /^[ -]$|^ {2}$/u);
  const after = before && isTitle(before, language) ? undefined : neighbour(source, index, 1, /^,? $|^-$/u);
  const surname = source.words[first];
  const hasGivenName = before && surname && isGivenName(before, surname, source, language);
  const other = hasGivenName ? before : isOtherName(after, source, language) ? after : undefined;
  const end = source.words[index]?.end ?? 0;
  if (surname && other && other === after && source.text[end] === ',' && !isInvertedName(source, surname, other))
    return { start: surname.start, end, reason: 'partial-name', isHidden: true, isRemote: true };
  const start = Math.min(surname?.start ?? 0, other?.start ?? Infinity);
  return { start, end: Math.max(end, other?.end ?? 0), reason: 'partial-name', isHidden: !other, isRemote: !!other };
}

/** "Cole, Reed" may be two surnames. It is one person if the text has "Reed Cole", or lists it as an entry by itself. */
function isInvertedName(source: WordedText, surname: NameWord, other: NameWord): boolean {
  const { text, words } = source;
  const places = words.flatMap(({ key, isCapitalised }, at) => (isCapitalised && key === other.key ? at : []));
  if (places.some((at) => neighbour(source, at, 1)?.key === surname.key)) return true;
  if (places.some((at) => neighbour(source, at, -1) && !neighbour(source, at, 1))) return false;
  const { end } = runFrom(source, words.indexOf(other), 1, /^ $/u).at(-1) ?? other;
  const [before, after] = [text.slice(Math.max(0, surname.start - 2), surname.start), text.slice(end, end + 2)];
  const opensEntry = /(?:^|[\n\f\t;–]) ?$/u.test(before);
  // After a label, the next entry must have the same form: "Present: Cole, Amy; Reed, Ben".
  return after.startsWith(';')
    ? opensEntry ||
        (/: ?$/u.test(before) &&
          /^; \p{Lu}[^,;:\n]{1,80}, [^,;:\n]{1,80}(?:[;.\n]|$)/u.test(text.slice(end, end + maxEntryLength)))
    : opensEntry && /^ ?(?:[(–\t\n\f]|$)/u.test(after);
}

/** Whether an e-mail address has the whole name, the surname, or neither. */
export function addressMatch(text: string, address: Span, { given, surname, parts, particles }: PersonName): Match[] {
  const printed = text.slice(address.start, address.end);
  const keysIn = (part: string): string[] => nameWordsIn(part).flatMap(({ key }) => (key < 'a' ? [] : contracted(key)));
  const [local, last] = [keysIn(printed.split('@')[0] ?? '').join(''), contracted(surname.key)];
  const rest = local.endsWith(last) ? local.slice(0, -last.length) : local.startsWith(last) && local.slice(last.length);
  const hasGiven = !!given && !!rest && rest.startsWith(contracted(given.key));
  const hasInitial = !!rest && (!given || [...parts, ...particles].some(({ key }) => key[0] === rest[0]));
  if (!hasGiven && !keysIn(printed).includes(last) && !(hasInitial && last.length >= minEmbeddedLength)) return [];
  return [{ start: address.start, end: address.end, isHidden: true, reason: hasGiven ? undefined : 'email' }];
}

function takeWhile(words: readonly NameWord[], test: (word: NameWord) => boolean): NameWord[] {
  const end = words.findIndex((word) => !test(word));
  return words.slice(0, end < 0 ? undefined : end);
}
