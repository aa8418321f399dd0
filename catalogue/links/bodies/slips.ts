// Tells a slip of the pen in the name of a body from another name.
import { withinOneEdit } from '#extractors/text/similarity.ts';
import { hasSwappedLetters } from '../name-forms.ts';
import { nameWords } from '../names.ts';
import { rules } from '../rules.ts';
import { isLabel, namesBody } from './name-similarity.ts';

/** True if two names differ by a slip in one word. "Board" and "Boards" are both right, but "Committe" names no body. */
export function differBySlip(one: string, other: string): boolean {
  const [words, others] = [nameWords(one), nameWords(other)];
  const [pair, second] = words.flatMap((word, at) => (word === others[at] ? [] : [[word, others[at] ?? '']]));
  const [short = '', long = ''] = pair?.toSorted((left, right) => left.length - right.length) ?? [];
  if (words.length !== others.length || !pair || second || [short, long].some(isLabel)) return false;
  if (long.startsWith(short) && namesBody(short) === namesBody(long)) return false;
  return long.length >= rules.minFuzzyWord - 1 && (withinOneEdit(short, long) || hasSwappedLetters(short, long));
}
