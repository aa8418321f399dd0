// The internal table of the sums that an item prints outside its decisions. It is empty in a public catalogue.

export const outsideSumsDefinition = `CREATE TABLE outside_sums (item TEXT PRIMARY KEY REFERENCES items(id) ON DELETE CASCADE,
  value REAL NOT NULL, currency TEXT, verbatim TEXT NOT NULL, line TEXT NOT NULL, page INTEGER NOT NULL,
  text_start INTEGER NOT NULL, text_end INTEGER NOT NULL) STRICT`;
