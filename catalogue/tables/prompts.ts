// The internal table of the privacy prompts that may recur. It is empty in a public catalogue.

export const promptsDefinition = `CREATE TABLE privacy_prompts (
  document TEXT NOT NULL REFERENCES documents(id) ON DELETE CASCADE, id TEXT NOT NULL, prompt TEXT NOT NULL,
  kind TEXT NOT NULL, words TEXT NOT NULL, text_start INTEGER NOT NULL, text_end INTEGER NOT NULL,
  PRIMARY KEY (document, id)) STRICT, WITHOUT ROWID`;
