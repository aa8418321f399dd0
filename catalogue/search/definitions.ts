// Defines the full-text search tables.

/**
 * `search_items` holds the filter columns by item key, so a match costs one lookup. The passages of a document
 * are indexed like one more item. `search_index` is contentless,
 * with one row of folded words per item. `search_words` is the vocabulary with stems, and
 * `search_fragments` its trigram index.
 */
export const searchDefinitions: readonly string[] = [
  `CREATE TABLE search_items (key INTEGER PRIMARY KEY, item TEXT NOT NULL UNIQUE, meeting TEXT NOT NULL,
    date TEXT, language TEXT NOT NULL, outcomes TEXT NOT NULL, closed INTEGER NOT NULL,
    preferred INTEGER NOT NULL DEFAULT 1) STRICT`,
  `CREATE VIRTUAL TABLE search_index USING fts5(title, decisions, text, content='', tokenize='unicode61 remove_diacritics 0')`,
  `CREATE TABLE search_words (key INTEGER PRIMARY KEY, language TEXT NOT NULL, word TEXT NOT NULL, stem TEXT NOT NULL,
    items INTEGER NOT NULL, UNIQUE (language, word)) STRICT`,
  'CREATE INDEX search_words_stem ON search_words(language, stem)',
  `CREATE VIRTUAL TABLE search_fragments USING fts5(word, content='', columnsize=0, tokenize='trigram')`,
];

/** Follows the document id in the `item` that stands for its passages. */
export const passagesSuffix = '.text';

export const isPassages = (item: string): boolean => item.endsWith(passagesSuffix);

/** Selects the `item` of all search entries of the meetings `m` that meet a condition. */
export const entriesOfMeetings = (condition: string): string =>
  `SELECT i.id FROM meetings m CROSS JOIN items i ON i.meeting = m.id WHERE ${condition}
    UNION ALL SELECT m.id || '${passagesSuffix}' FROM meetings m WHERE ${condition}`;
