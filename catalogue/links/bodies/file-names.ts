// Reduces file names to what the files of one series have in common.
import { memoised } from '#catalogue/memoised.ts';
import { wordList } from '#catalogue/word-lists.ts';
import { nameWords } from '../names.ts';
import type { Signature } from '../signature.ts';
import { namesBody } from './name-similarity.ts';

/** Digits that a name needs before its shape says anything: a year, or a running number. */
const minDigits = 4;

/** The words of the name, without its numbers: `240305_board.pdf` → `# board`. Empty if it has no word. */
export const fileNamePattern = memoised((name) => {
  const pattern = nameWords(withoutExtension(name)).join(' ').replaceAll(/\d+/g, '#');
  return /\p{L}{3}/u.test(pattern) ? pattern : '';
});

/** The places of its digits, words and separators: `240305_board.pdf` → `000000_a`. Empty if it has few digits. */
export const fileNameShape = memoised((name) => {
  const shape = withoutExtension(name)
    .replaceAll(/[\p{L}\p{M}]+/gu, 'a')
    .replaceAll(/\d/g, '0');
  return shape.split('0').length > minDigits ? shape : '';
});

/** True if some files of both groups write their date or number alike: `agm-2019-04.pdf` and `2020-11 board.pdf`. */
export function areNumberedAlike(one: readonly Signature[], other: readonly Signature[]): boolean {
  const formsOf = (meetings: readonly Signature[]): Set<string> =>
    new Set(meetings.flatMap(({ fileName }) => /0.*0/u.exec(fileNameShape(fileName)) ?? []));
  return !formsOf(one).isDisjointFrom(formsOf(other));
}

const commonWords = new Set(
  [...wordList('common'), ...wordList('qualifiers'), ...wordList('neutral')].flatMap(nameWords),
);

/** True if a pattern has a word that not all minutes could have: `# minutes elmwood`, but not `# minutes`. */
export const isDistinctive = (pattern: string): boolean =>
  (pattern.match(/\p{L}{4,}/gu) ?? []).some((word) => !commonWords.has(word) && !namesBody(word));

const withoutExtension = (name: string): string => name.replace(/(?:\.[a-z]{2,5}){1,2}$/i, '');
