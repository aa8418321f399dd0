// Maintains the vocabulary: each word with its stem and item count.
import type { DatabaseSync } from 'node:sqlite';
import type { IndexedItem } from './indexed-item.ts';
import { stemOf } from './stems.ts';

export interface Vocabulary {
  /** Notes that an item with these words was added (1) or removed (-1). */
  count(language: string, words: IndexedItem, change: 1 | -1): void;
  /** Flushes the counts, writing each word once. */
  write(): void;
}

interface Tally {
  by: number;
  /** The number of the last item that had the word, so that an item counts once. */
  lastItem: number;
}

export function openVocabulary(db: DatabaseSync): Vocabulary {
  const changes = new Map<string, Map<string, Tally>>();
  let item = 0;
  return {
    count(language, { title, decisions, text }, change) {
      const known = changes.getOrInsertComputed(language, () => new Map<string, Tally>());
      item += 1;
      for (const word of title.concat(decisions, text)) {
        const tally = known.get(word);
        if (tally === undefined) known.set(word, { by: change, lastItem: item });
        else if (tally.lastItem !== item) {
          tally.by += change;
          tally.lastItem = item;
        }
      }
    },
    write() {
      writeChanges(db, changes);
      changes.clear();
    },
  };
}

function writeChanges(db: DatabaseSync, changes: ReadonlyMap<string, ReadonlyMap<string, Tally>>): void {
  const change = db.prepare(
    `INSERT INTO search_words (language, word, stem, items) VALUES (?, ?, ?, ?)
      ON CONFLICT (language, word) DO UPDATE SET items = items + excluded.items RETURNING key, items`,
  );
  const remove = db.prepare('DELETE FROM search_words WHERE key = ?');
  const addFragments = db.prepare('INSERT INTO search_fragments (rowid, word) VALUES (?, ?)');
  const removeFragments = db.prepare(
    `INSERT INTO search_fragments (search_fragments, rowid, word) VALUES ('delete', ?, ?)`,
  );
  const [added, removed]: [[number, string][], [number, string][]] = [[], []];
  for (const [language, words] of changes) {
    for (const [word, { by }] of words) {
      if (by === 0) continue;
      const { key, items } = change.get(language, word, stemOf(word, language), by) ?? {};
      if (items === by) added.push([Number(key), word]);
      if (items === 0) removed.push([Number(key), word]);
    }
  }
  // The trigram index is written apart, because FTS5 flushes its buffer before each statement with RETURNING.
  for (const [key, word] of removed) removeFragments.run(key, word);
  for (const [key, word] of added) addFragments.run(key, word);
  for (const [key] of removed) remove.run(key);
}

/** One index lookup for each language, where DISTINCT would read every word. */
export function languagesIn(db: DatabaseSync): string[] {
  const next = db.prepare('SELECT min(language) AS language FROM search_words WHERE language > ?');
  const languages = [''];
  for (const language of languages) {
    const found = next.get(language)?.language;
    if (typeof found === 'string') languages.push(found);
  }
  return languages.slice(1);
}
