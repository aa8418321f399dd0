// Finds the items whose title matches a given one. Only titles that have most of its words are analysed and compared.
import { memoised } from '../memoised.ts';
import { wordsOf } from '../search/folding.ts';
import { rules } from './rules.ts';
import { formsOf, subjectOf, type Titled, titleMatch } from './titles.ts';

/** One distinct title. */
interface Entry {
  readonly titled: Titled;
  /** Of the items that have it. */
  readonly positions: number[];
  readonly words: readonly IndexedWord[];
  /** The number of the last search that has looked at it. */
  seenIn: number;
}

/** One distinct word, as printed apart from case and diacritics. */
interface IndexedWord {
  readonly entries: Entry[];
  /** How many words of the title that is being searched have a form in common with it. */
  hits: number;
}

/** Returns a search for the items whose title matches, in their given order. The index is built on first use. */
export function titleIndex<Item extends Titled>(items: readonly Item[]): (item: Titled) => readonly Item[] {
  let byForm: Map<string, IndexedWord[]> | undefined;
  let searches = 0;
  const search = (item: Titled): Item[] => {
    const index = byForm ?? wordsByForm(items);
    byForm = index;
    searches += 1;
    return candidatesFor(item, index, searches)
      .flatMap(({ titled, positions }) => (titleMatch(item, titled) > 0 ? positions : []))
      .sort((one, other) => one - other)
      .flatMap((at) => items[at] ?? []);
  };
  const searchIn = memoised((language) => memoised((title) => search({ title, language })));
  return ({ title, language }) => searchIn(language)(title);
}

function candidatesFor(item: Titled, byForm: ReadonlyMap<string, readonly IndexedWord[]>, search: number): Entry[] {
  const { words, core } = subjectOf(item);
  const needed = Math.ceil(core * rules.sameTitle);
  const lists = words.map((forms) => [...new Set(forms.flatMap((form) => byForm.get(form) ?? []))]);
  const sizeOf = (list: readonly IndexedWord[]): number => list.reduce((sum, { entries }) => sum + entries.length, 0);
  // A match has most of the words, so it has one of the rarest.
  const rarest = lists.sort((one, other) => sizeOf(one) - sizeOf(other)).slice(0, lists.length - needed + 1);
  const candidates: Entry[] = [];
  for (const word of lists.flat()) word.hits += 1;
  for (const { entries } of rarest.flat())
    for (const entry of entries) {
      if (entry.seenIn !== search && entry.words.reduce((sum, { hits }) => sum + hits, 0) >= needed)
        candidates.push(entry);
      entry.seenIn = search;
    }
  for (const word of lists.flat()) word.hits = 0;
  return candidates;
}

function wordsByForm(items: readonly Titled[]): Map<string, IndexedWord[]> {
  const byForm = new Map<string, IndexedWord[]>();
  for (const [language, own] of Map.groupBy(items.entries(), ([, item]) => item.language)) {
    const [entries, indexed] = [new Map<string, Entry>(), new Map<string, IndexedWord>()];
    const add = (text: string): IndexedWord => {
      const word: IndexedWord = { entries: [], hits: 0 };
      indexed.set(text, word);
      for (const form of formsOf(text, language)) if (!byForm.get(form)?.push(word)) byForm.set(form, [word]);
      return word;
    };
    for (const [at, titled] of own) {
      if (entries.get(titled.title)?.positions.push(at)) continue;
      const words = wordsOf(titled.title, language).map((text) => indexed.get(text) ?? add(text));
      const entry: Entry = { titled, positions: [at], words, seenIn: 0 };
      entries.set(titled.title, entry);
      for (const word of words) word.entries.push(entry);
    }
  }
  return byForm;
}
