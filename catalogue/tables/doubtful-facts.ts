// Defines the internal table of the facts that are in doubt, with their wording. See look-alikes/doubts.ts.

/** `read_values` is JSON. */
export const doubtfulFactsDefinition = `CREATE TABLE doubtful_facts (document TEXT NOT NULL REFERENCES documents(id) ON DELETE CASCADE,
  role TEXT NOT NULL, wording TEXT NOT NULL, read_values TEXT NOT NULL, fact TEXT NOT NULL, text TEXT NOT NULL,
  text_start INTEGER NOT NULL, text_end INTEGER) STRICT`;
