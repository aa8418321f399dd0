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
  const [words, others] = [subjectOf(one), subjectOf(other)];
  const [shorter, longer] = words.size <= others.size ? [words, others] : [others, words];
  const share = shorter.size / longer.size;
  return share >= rules.sameTitle && shorter.isSubsetOf(longer) ? share : 0;
}

/** Returns a search for the items whose title matches, in their given order. The index is built on first use. */
export function titleIndex<Item extends Titled>(items: readonly Item[]): (item: Titled) => Item[] {
  let byWord: Map<string, number[]> | undefined;
  return (item) => {
    const index = byWord ?? wordIndex(items);
    byWord = index;
    const lists = Array.from(subjectOf(item), (word) => index.get(word) ?? []);
    // A match has most of the words, so it has one of the rarest.
    const rarest = lists
      .sort((one, other) => one.length - other.length)
      .slice(0, lists.length - Math.ceil(lists.length * rules.sameTitle) + 1);
    return [...new Set(rarest.flat())]
      .filter((at) => titleMatch(item, items[at] ?? item) > 0)
      .sort((one, other) => one - other)
      .flatMap((at) => items[at] ?? []);
  };
}

function wordIndex(items: readonly Titled[]): Map<string, number[]> {
  const index = new Map<string, number[]>();
  for (const [at, item] of items.entries())
    for (const word of subjectOf(item)) if (!index.get(word)?.push(at)) index.set(word, [at]);
  return index;
}
