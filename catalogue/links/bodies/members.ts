// Compares lists of members, whether they are printed in full, by initials, by surname or by first name.

import { memoised } from '#catalogue/memoised.ts';
import { mayBeMisread } from '#extractors/text/misreadings.ts';
import { nameForm } from '../name-forms.ts';
import { rules } from '../rules.ts';

export interface Members {
  readonly keys: ReadonlySet<string>;
  /** The first names and surnames in the keys. */
  readonly words: ReadonlySet<string>;
  /** The words of those keys that are not full names. */
  readonly shortNames: ReadonlySet<string>;
  /** They are those of one meeting, and OCR may have misread them. */
  readonly isScanned: boolean;
}

/** First and last name in alphabetical order, so that "HOLM Anna" equals "Anna M. Holm". Empty if there is no name. */
export const memberKey = memoised((name): string[] => {
  const form = nameForm(name);
  return form === null ? [] : [[...form.given.slice(0, 1), form.family].sort().join(' ')];
});

const wordsOf = memoised((key) => key.split(' ').filter((word) => word.length > 1));

export function membersOf(keys: Iterable<string>, isScanned = false): Members {
  const distinct = new Set(keys);
  const names = Array.from(distinct, (key) => wordsOf(key));
  return {
    keys: distinct,
    isScanned,
    words: new Set(names.flat()),
    shortNames: new Set(names.filter((words) => words.length === 1).flat()),
  };
}

export interface Shared {
  readonly count: number;
  /** The count, in which a match by one word weighs less, because strangers also share first names and surnames. */
  readonly weight: number;
}

export function sharedMembers(one: Members, other: Members): Shared {
  const [forward, backward] = [membersIn(one, other), membersIn(other, one)];
  return forward.weight <= backward.weight ? forward : backward;
}

/** Those of `members` who are in `list`. */
export function membersIn(members: Members, list: Members): Shared {
  let [full, short] = [0, 0];
  for (const key of members.keys) {
    const words = wordsOf(key);
    if (key.includes(' ') && list.keys.has(key)) full += 1;
    else if (words.some((word) => (words.length === 1 ? list.words : list.shortNames).has(word))) short += 1;
    else if (members.isScanned && list.isScanned && list.keys.values().some((other) => isMisread(key, other)))
      short += 1;
  }
  return { count: full + short, weight: full + rules.shortNameWeight * short };
}

/** A misread first letter changes the order of the words in a key. */
function isMisread(key: string, other: string): boolean {
  const [words, others] = [key.split(' '), other.split(' ')];
  const matches = (order: readonly string[]): boolean =>
    words.every((word, at) => mayBeMisread(word, order[at] ?? '', false));
  return words.length === others.length && (matches(others) || matches(others.toReversed()));
}
