// Adds items to the search index and removes them.

import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { standingDecisions } from '#extractors/parse/decisions/main-motions.ts';
import { textOrNull } from '../links/values.ts';
import { entriesOfMeetings, isPassages, passagesSuffix } from './definitions.ts';
import { type IndexedItem, indexedItem, type SearchedItem } from './indexed-item.ts';
import { openVocabulary } from './vocabulary.ts';

/** Filter columns other than language and outcomes. */
export interface FilterColumns {
  readonly meeting: string;
  readonly date: string | null;
  readonly closed: 0 | 1;
}

export interface SearchIndex {
  add(item: SearchedItem, filterColumns: FilterColumns): void;
  /** Adds all items of a document that is in the catalogue already, and linked. */
  addDocument(document: string): void;
  /** Removes all items of a document that is still in the catalogue. */
  removeDocument(document: string): void;
  /** Flushes the vocabulary. The index is incomplete until then. */
  finish(): void;
}

/** Opens the index for changes. Call `finish` before the end of the transaction. */
export function openSearchIndex(db: DatabaseSync): SearchIndex {
  const vocabulary = openVocabulary(db);
  const statements = {
    key: db.prepare(
      'INSERT INTO search_items (item, meeting, date, language, outcomes, closed) VALUES (?, ?, ?, ?, ?, ?)',
    ),
    add: db.prepare('INSERT INTO search_index (rowid, title, decisions, text) VALUES (?, ?, ?, ?)'),
    remove: db.prepare(
      `INSERT INTO search_index (search_index, rowid, title, decisions, text) VALUES ('delete', ?, ?, ?, ?)`,
    ),
    forget: db.prepare('DELETE FROM search_items WHERE key = ?'),
    indexed: db.prepare(
      `SELECT s.key, s.item, s.language, i.title FROM search_items s LEFT JOIN items i ON i.id = s.item
        WHERE s.item IN (${entriesOfMeetings('m.id = ?1')})`,
    ),
    entries: db.prepare(
      `SELECT e.*, coalesce(d.language, 'und') AS language, m.date, m.superseded_by IS NULL AS preferred
        FROM meetings m JOIN documents d USING (id), (SELECT id AS item, title, closed, position FROM items WHERE meeting = ?1
          UNION ALL SELECT DISTINCT meeting || '${passagesSuffix}', '', 0, NULL FROM passages WHERE meeting = ?1) e
        WHERE m.id = ?1 ORDER BY e.position NULLS LAST`,
    ),
    supersede: db.prepare('UPDATE search_items SET preferred = 0 WHERE item = ?'),
  };
  const textsOf = itemReader(db);
  const index: SearchIndex = {
    addDocument(meeting) {
      for (const { item, date, closed, preferred, ...row } of statements.entries.all(meeting)) {
        index.add(textsOf(meeting, { ...row, item: String(item) }), {
          meeting,
          date: textOrNull(date),
          closed: closed ? 1 : 0,
        });
        if (!preferred) statements.supersede.run(String(item));
      }
    },
    add(item, { meeting, date, closed }) {
      const indexed = indexedItem(item);
      const outcomes = outcomesOf(item);
      const key = statements.key.run(item.id, meeting, date, item.language, outcomes, closed).lastInsertRowid;
      statements.add.run(key, ...columnsOf(indexed));
      vocabulary.count(item.language, indexed, 1);
    },
    removeDocument(document) {
      for (const row of statements.indexed.all(document)) {
        const [key, item] = [Number(row.key), textsOf(document, row)];
        const indexed = indexedItem(item);
        statements.remove.run(key, ...columnsOf(indexed));
        statements.forget.run(key);
        vocabulary.count(item.language, indexed, -1);
      }
    },
    finish: vocabulary.write,
  };
  return index;
}

/** ` adopted rejected `: each between spaces. */
function outcomesOf({ decisions, language }: SearchedItem): string {
  return ['', ...new Set(standingDecisions(decisions, language).map(({ outcome }) => outcome)), ''].join(' ');
}

function columnsOf({ title, decisions, text }: IndexedItem): [string, string, string] {
  return [title.join(' '), decisions.join(' '), text.join(' ')];
}

/** Reads the texts of an entry from the tables, as they are indexed. */
function itemReader(db: DatabaseSync) {
  const decisions = db.prepare('SELECT text, operative, outcome FROM decisions WHERE item = ? ORDER BY position');
  const sections = db.prepare('SELECT heading, text FROM sections WHERE item = ? ORDER BY position');
  const passages = db.prepare('SELECT text FROM passages WHERE meeting = ? ORDER BY position');
  return (document: string, row: Record<string, SQLOutputValue>): SearchedItem => {
    const id = String(row.item);
    return {
      id,
      title: textOrNull(row.title) ?? '',
      language: String(row.language),
      decisions: decisions.all(id).map(({ text, operative, outcome }) => ({
        text: String(text),
        operative: textOrNull(operative),
        outcome: String(outcome),
      })),
      sections: (isPassages(id) ? passages.all(document) : sections.all(id)).map(({ heading, text }) => ({
        heading: textOrNull(heading),
        text: String(text),
      })),
    };
  };
}

/** The language in which a document is searched. */
export function languageOf(language: unknown): string {
  return typeof language === 'string' ? language : 'und';
}
