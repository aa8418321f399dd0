// Indices that make a page of the document list equally fast in any size of archive.

/** See text-filter.ts. */
export const filterTextTable = `CREATE TABLE filter_texts (date TEXT NOT NULL,
  id TEXT NOT NULL UNIQUE REFERENCES documents(id) ON DELETE CASCADE, text TEXT NOT NULL,
  PRIMARY KEY (date, id)) STRICT, WITHOUT ROWID`;

export const browseIndices: readonly string[] = [
  "CREATE INDEX meetings_by_date ON meetings(coalesce(date, ''), id)",
  "CREATE INDEX meetings_by_body_and_date ON meetings(body_id, coalesce(date, ''), id)",
  'CREATE INDEX meetings_by_body_and_year ON meetings(body_id, substr(date, 1, 4)) WHERE part = 1',
  'CREATE INDEX search_items_by_date ON search_items(date)',
  'CREATE INDEX doubtful_facts_by_document ON doubtful_facts(document)',
  'CREATE INDEX doubtful_facts_by_wording ON doubtful_facts(wording)',
];
