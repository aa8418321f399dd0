// Compares lists of members, whether they are printed in full, by initials, by surname or by first name.
import { memoised } from '../../memoised.ts';
import { nameForm } from '../name-forms.ts';
import { rules } from '../rules.ts';

export interface Members {
  readonly keys: ReadonlySet<string>;
  /** The first names and surnames in the keys. */
  readonly words: ReadonlySet<string>;
  /** The words of those keys that are not full names. */
  readonly shortNames: ReadonlySet<string>;
}

/** First and last name in alphabetical order, so that "HOLM Anna" equals "Anna M. Holm". Empty if there is no name. */
export const memberKey = memoised((name): string[] => {
  const form = nameForm(name);
  return form === null ? [] : [[...form.given.slice(0, 1), form.family].sort().join(' ')];
});

const wordsOf = memoised((key) => key.split(' ').filter((word) => word.length > 1));

export function membersOf(keys: Iterable<string>): Members {
  const distinct = new Set(keys);
  const names = Array.from(distinct, (key) => wordsOf(key));
  return {
    keys: distinct,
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
  }
  return { count: full + short, weight: full + rules.shortNameWeight * short };
}
