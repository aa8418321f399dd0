// Decides whether two titles name the same matter.

import { memoised } from '../memoised.ts';
import { foldWord, wordsOf } from '../search/folding.ts';
import { stemOf, stopWordsOf } from '../search/stems.ts';
import { wordList } from '../word-lists.ts';
import { rules } from './rules.ts';

export interface Titled {
  readonly title: string;
  readonly language: string;
}

const subjectsIn = memoised((language) => {
  const listed = [...stopWordsOf(language), ...wordList('resumed', language)];
  const ignored = new Set(listed.map((word) => foldWord(word, language)));
  const stem = memoised((word) => stemOf(word, language));
  // A single letter may be all that tells two titles apart: "Hall A", "Hall B".
  return (title: string): ReadonlySet<string> =>
    new Set(
      wordsOf(title, language).flatMap((word, at, all) =>
        ignored.has(word) && (word.length > 1 || at < all.length - 1) ? [] : stem(word),
      ),
    );
});

const subjects = new WeakMap<Titled, ReadonlySet<string>>();

function subjectOf(item: Titled): ReadonlySet<string> {
  const subject = subjects.get(item) ?? subjectsIn(item.language)(item.title);
  subjects.set(item, subject);
  return subject;
}

/**
 * The share of the longer title's content words that the shorter one has, or 0 if they are different matters. A title
 * may gain or lose words, but not exchange one: "Sale of a plot in Elm Road" is not "Sale of a plot in Oak Road".
 */
export function titleMatch(one: Titled, other: Titled): number {
  return subjectMatch(subjectOf(one), subjectOf(other));
}

function subjectMatch(words: ReadonlySet<string>, others: ReadonlySet<string>): number {
  const [shorter, longer] = words.size <= others.size ? [words, others] : [others, words];
  const share = shorter.size / longer.size;
  return share >= rules.sameTitle && shorter.isSubsetOf(longer) ? share : 0;
}

/** Returns a search for the items whose title matches, in their given order. The index is built on first use. */
export function titleIndex<Item extends Titled>(items: readonly Item[]): (item: Titled) => Item[] {
  let byWord: Map<string, Entry<Item>[]> | undefined;
  return (item) => {
    const index = byWord ?? wordIndex(items);
    byWord = index;
    const own = subjectOf(item);
    const lists = Array.from(own, (word) => index.get(word) ?? []);
    // A match has most of the words, so it has one of the rarest.
    const rarest = lists
      .sort((one, other) => one.length - other.length)
      .slice(0, lists.length - Math.ceil(lists.length * rules.sameTitle) + 1);
    const matches = rarest.flatMap((list) => list.filter(({ subject }) => subjectMatch(own, subject) > 0));
    return [...new Set(matches)].sort((one, other) => one.at - other.at).map((entry) => entry.item);
  };
}

interface Entry<Item> {
  readonly at: number;
  readonly item: Item;
  readonly subject: ReadonlySet<string>;
}

function wordIndex<Item extends Titled>(items: readonly Item[]): Map<string, Entry<Item>[]> {
  const index = new Map<string, Entry<Item>[]>();
  for (const [at, item] of items.entries()) {
    const entry = { at, item, subject: subjectOf(item) };
    for (const word of entry.subject) if (!index.get(word)?.push(entry)) index.set(word, [entry]);
  }
  return index;
}
