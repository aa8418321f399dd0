// Finds the items whose title matches a given one. Of two titles that match, one has all the content words of the other.
// So only a few titles are analysed: those with the rarest word of the given one, and those whose own rarest word it has.
import { memoised } from '../memoised.ts';
import { wordsOf } from '../search/folding.ts';
import { rules } from './rules.ts';
import { formsOf, roleOf, subjectOf, type Titled, titleMatch, type WordRole } from './titles.ts';

/** One distinct title. */
interface Entry {
  readonly titled: Titled;
  /** Of the items that have it. */
  readonly positions: number[];
  readonly words: readonly IndexedWord[];
}

/** One distinct folded word. */
interface IndexedWord {
  readonly stem: string | undefined;
  readonly role: WordRole;
  readonly entries: Entry[];
  /** Those of them that cannot match a longer title without this word. */
  readonly keyOf: Entry[];
}

/** Returns a search for the items whose title matches, in their given order. The index is built on first use. */
export function titleIndex<Item extends Titled>(items: readonly Item[]): (item: Titled) => readonly Item[] {
  let byForm: Map<string, IndexedWord[]> | undefined;
  const search = (item: Titled): Item[] => {
    byForm ??= wordsByForm(items);
    const matches = candidatesFor(item, byForm).filter(({ titled }) => titleMatch(item, titled) > 0);
    return Array.from(Int32Array.from(matches.flatMap(({ positions }) => positions)).sort(), (at) => items[at] as Item);
  };
  const searchIn = memoised((language) => memoised((title) => search({ title, language })));
  return ({ title, language }) => searchIn(language)(title);
}

function candidatesFor(item: Titled, byForm: ReadonlyMap<string, readonly IndexedWord[]>): Entry[] {
  const { words, core } = subjectOf(item);
  const lists = words.map((forms) => [...new Set(forms.flatMap((form) => byForm.get(form) ?? []))]);
  const sizeOf = (list: readonly IndexedWord[]): number => list.reduce((sum, { entries }) => sum + entries.length, 0);
  const [rarest = []] = lists.sort((one, other) => sizeOf(one) - sizeOf(other));
  const found = new Set<Entry>();
  const hits = new Map<IndexedWord, number>();
  for (const word of lists.flat()) hits.set(word, (hits.get(word) ?? 0) + 1);
  const addWith = (entries: readonly Entry[], needed: number): void => {
    for (const entry of entries)
      if (entry.words.length >= needed && entry.words.reduce((sum, word) => sum + (hits.get(word) ?? 0), 0) >= needed)
        found.add(entry);
  };
  for (const { entries } of rarest) addWith(entries, words.length);
  for (const { keyOf } of hits.keys()) addWith(keyOf, core * rules.sameTitle);
  return [...found];
}

function wordsByForm(items: readonly Titled[]): Map<string, IndexedWord[]> {
  const byForm = new Map<string, IndexedWord[]>();
  for (const [language, own] of Map.groupBy(items.entries(), ([, item]) => item.language)) {
    const [entries, indexed] = [new Map<string, Entry>(), new Map<string, IndexedWord>()];
    const add = (text: string): IndexedWord => {
      const forms = formsOf(text, language);
      const word: IndexedWord = { stem: forms[0], role: roleOf(text, language), entries: [], keyOf: [] };
      indexed.set(text, word);
      for (const form of forms) if (!byForm.get(form)?.push(word)) byForm.set(form, [word]);
      return word;
    };
    for (const [at, titled] of own) {
      if (entries.get(titled.title)?.positions.push(at)) continue;
      const words = wordsOf(titled.title, language).map((text) => indexed.get(text) ?? add(text));
      const entry: Entry = { titled, positions: [at], words };
      entries.set(titled.title, entry);
      for (const word of words) word.entries.push(entry);
    }
    for (const entry of entries.values()) for (const word of keyWords(entry)) word.keyOf.push(entry);
  }
  return byForm;
}

/** The rarest content word, in each of its forms. All words if there is none. */
function keyWords({ titled, words }: Entry): readonly IndexedWord[] {
  const content = words.filter(({ role }) => role === 'content');
  // The words of a note or of a reading do not count.
  const isPlain = titled.reading === 0 && words.every(({ role }) => role !== 'note');
  const counted = isPlain
    ? content
    : content.filter(({ stem }) => subjectOf(titled).words.some((forms) => forms[0] === stem));
  if (counted.length === 0) return words;
  const rarest = counted.reduce((one, other) => (other.entries.length < one.entries.length ? other : one));
  return words.filter(({ stem }) => stem === rarest.stem);
}
