// Finds the items whose title matches a given one. Of two titles that match, one has all the content words of the other.
// So only a few titles are analysed: those with the rarest word of the given one, and those whose own rarest word it has.
import { memoised } from '../memoised.ts';
import { wordsOf } from '../search/folding.ts';
import { rules } from './rules.ts';
import { formsOf, roleOf, subjectOf, type Titled, titleMatch, type WordRole } from './titles.ts';

/** One distinct title. */
interface Entry {
  readonly titled: Titled;
  readonly key: string;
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

/** An index of distinct titles. */
interface Titles {
  readonly keys: ReadonlySet<string>;
  /** The keys of those that match. */
  search(item: Titled): readonly string[];
}

const keyOf = ({ title, language }: Titled): string => `${language} ${title}`;

/** The index that was built last, with the results of its searches. An update has nearly the same titles. */
let kept: Titles | undefined;
/** If it lacks a larger share of the titles, it is replaced. */
const maxNewShare = 0.1;

/** Returns a search for the items whose title matches, in their given order. The index is built on first use. */
export function titleIndex<Item extends Titled>(items: readonly Item[]): (item: Titled) => readonly Item[] {
  const positions = new Map<string, number[]>();
  let indices: Titles[] | undefined;
  const build = (): Titles[] => {
    items.forEach((item, at) => {
      const key = keyOf(item);
      if (!positions.get(key)?.push(at)) positions.set(key, [at]);
    });
    return indicesOf(positions, items);
  };
  return cachedByTitle((item) => {
    indices ??= build();
    const found: number[] = [];
    for (const { search } of indices)
      for (const key of search(item)) for (const at of positions.get(key) ?? []) found.push(at);
    return Array.from(Int32Array.from(found).sort(), (at) => items[at] as Item);
  });
}

function cachedByTitle<Result>(search: (item: Titled) => Result): (item: Titled) => Result {
  const searchIn = memoised((language) => memoised((title) => search({ title, language })));
  return ({ title, language }) => searchIn(language)(title);
}

/** Each title is in one of them. They may have other titles too. */
function indicesOf(positions: ReadonlyMap<string, readonly number[]>, items: readonly Titled[]): Titles[] {
  const indexOf = (keys: readonly string[]): Titles =>
    titlesOf(new Map(keys.map((key) => [key, items[positions.get(key)?.[0] ?? 0] as Titled])));
  const added = [...positions.keys()].filter((key) => !kept?.keys.has(key));
  if (kept && added.length <= maxNewShare * positions.size) return added.length > 0 ? [kept, indexOf(added)] : [kept];
  kept = indexOf([...positions.keys()]);
  return [kept];
}

function titlesOf(byKey: ReadonlyMap<string, Titled>): Titles {
  const byForm = wordsByForm(byKey);
  return {
    keys: new Set(byKey.keys()),
    search: cachedByTitle((item) =>
      candidatesFor(item, byForm)
        .filter(({ titled }) => titleMatch(item, titled) > 0)
        .map(({ key }) => key),
    ),
  };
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

function wordsByForm(byKey: ReadonlyMap<string, Titled>): Map<string, IndexedWord[]> {
  const byForm = new Map<string, IndexedWord[]>();
  for (const [language, own] of Map.groupBy(byKey, ([, item]) => item.language)) {
    const indexed = new Map<string, IndexedWord>();
    const add = (text: string): IndexedWord => {
      const forms = formsOf(text, language);
      const word: IndexedWord = { stem: forms[0], role: roleOf(text, language), entries: [], keyOf: [] };
      indexed.set(text, word);
      for (const form of forms) if (!byForm.get(form)?.push(word)) byForm.set(form, [word]);
      return word;
    };
    const entries = own.map(([key, { title, reading }]): Entry => {
      const words = wordsOf(title, language).map((text) => indexed.get(text) ?? add(text));
      const entry = { titled: { title, language, reading }, key, words };
      for (const word of words) word.entries.push(entry);
      return entry;
    });
    for (const entry of entries) for (const word of keyWords(entry)) word.keyOf.push(entry);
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
