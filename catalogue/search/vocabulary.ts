// Maintains the vocabulary: each word with its stem and item count.
import type { DatabaseSync } from 'node:sqlite';
import { stemOf } from './stems.ts';

export interface Vocabulary {
  /** Notes that an item with these words was added (1) or removed (-1). */
  count(language: string, words: ReadonlySet<string>, change: 1 | -1): void;
  /** Flushes the counts, writing each word once. */
  write(): void;
}

export function openVocabulary(db: DatabaseSync): Vocabulary {
  const changes = new Map<string, Map<string, number>>();
  return {
    count(language, words, change) {
      const known = changes.get(language) ?? new Map<string, number>();
      changes.set(language, known);
      for (const word of words) known.set(word, (known.get(word) ?? 0) + change);
    },
    write() {
      writeChanges(db, changes);
      changes.clear();
    },
  };
}

function writeChanges(db: DatabaseSync, changes: ReadonlyMap<string, ReadonlyMap<string, number>>): void {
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
    for (const [word, by] of words) {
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
