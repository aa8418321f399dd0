// Decides whether two names in a scan may be one person's.
//
//   Mre Ao Te Lindblooh      Anna T. Lindbloch
import { looksAlike } from './look-alikes.ts';
import { mayBeMisread } from './misreadings.ts';
import { liesWithin } from './similarity.ts';

/** Letters of a word. Anything shorter is an initial, whose full stop may have been read as a letter. */
const minWord = 3;

/** Takes the words of each name in lowercase. OCR repeats its look-alikes, so other errors count only if a name `isRare`. */
export function mayBeMisreadName(one: readonly string[], other: readonly string[], isRare: boolean): boolean {
  const [name, second] = [partsOf(one), partsOf(other)];
  if (!name || !second) return false;
  // Whom a correctly read surname stands for is decided with the other short names.
  if (name.given.length === 0 || second.given.length === 0)
    return name.surname !== second.surname && mayBeMisread(name.surname, second.surname, false);
  const isSupported = isRare && [name, second].every(({ given }) => given.join('').length > 1);
  return mayBeMisread(name.surname, second.surname, isSupported) && givenNamesFit(name.given, second.given, isRare);
}

/** Without the misread title before the name and the specks after it. Null if it has no surname. */
function partsOf(all: readonly string[]): { given: string[]; surname: string } | null {
  const words = all.filter((word, at) => at > 0 || all.length === 1 || !isMisreadTitle(word));
  const last = words.findLastIndex((word) => !isInitial(word));
  // The word of "Ann H." is a given name.
  if (last < 0 || (last === 0 && words.length > 1)) return null;
  return { given: words.slice(0, last), surname: words[last] ?? '' };
}

const isInitial = ({ length }: string): boolean => length < minWord;

/** Either may have lost a name or an initial. Of two initials, one may be misread. */
function givenNamesFit(one: readonly string[], other: readonly string[], isRare: boolean): boolean {
  const [few = [], many = []] = [one, other].sort((left, right) => left.length - right.length);
  const isSame = (word: string, part: string): boolean => {
    if (isInitial(word) || isInitial(part)) return word[0] === part[0];
    return word === part || (isRare && !differInEnding(word, part) && mayBeMisread(word, part, true));
  };
  const [first = ''] = few;
  const at = many.findIndex((part) => isSame(first, part));
  // "A. Holm" may be "B. A. Holm", but "Ann Holm" is not.
  const mayFollow = many.slice(0, at).every(isInitial) && isInitial(first) === isInitial(many[at] ?? '');
  if (at >= 0 && (at === 0 || mayFollow) && liesWithin(few, many, isSame)) return true;
  if (!isRare || few.length < 2 || few.length !== many.length) return false;
  const [[word = '', part = ''] = [], second] = few
    .map((each, i) => [each, many[i] ?? ''] as const)
    .filter((pair) => !isSame(...pair));
  return !second && (isInitial(word) || isInitial(part)) && looksAlike(word.charAt(0), part.charAt(0));
}

/** "Maria" and "Mario", or "Daniel" and "Daniela", are two people more often than a misreading. */
function differInEnding(one: string, other: string): boolean {
  return one.replace(/[aeio]$/u, '') === other.replace(/[aeio]$/u, '');
}

/** "Mre", "Ire", "Dro": an abbreviation such as "Mr." or "Hr.", whose full stop was read as a letter. */
const isMisreadTitle = (word: string): boolean => /^[^aeou]{1,2}rs?[eos]?$/u.test(word);
