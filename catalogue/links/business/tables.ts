// Defines the index by which an update finds the items that share a key with a change.
// Its rows do not go with their documents: the next linking compares them with the new ones, and then replaces them.

/** Notes the meetings that a query selects. Their items still have the links that were last written. */
export const noteMeetings = (select: string): string =>
  `INSERT INTO link_changes (meeting) ${select} ON CONFLICT DO NOTHING`;

const noteRewritten = (id: string): string =>
  `INSERT INTO link_changes VALUES (${id}, '[]') ON CONFLICT DO UPDATE SET intact = '[]'`;

export const businessDefinitions: readonly string[] = [
  // The meetings that have changed since the last linking. If their rows were written again, `intact` lists the items
  // that have the same content and links as before.
  'CREATE TABLE link_changes (meeting TEXT PRIMARY KEY, intact TEXT) STRICT, WITHOUT ROWID',
  `CREATE TRIGGER meeting_added AFTER INSERT ON meetings BEGIN ${noteRewritten('new.id')}; END`,
  `CREATE TRIGGER meeting_deleted AFTER DELETE ON meetings BEGIN ${noteRewritten('old.id')};
    ${noteMeetings('SELECT id FROM meetings WHERE meeting_key = old.meeting_key')}; END`,
  `CREATE TRIGGER meeting_moved AFTER UPDATE OF scope, body_id, date, preferred, meeting_key, part ON meetings BEGIN
    ${noteMeetings('SELECT id FROM meetings WHERE id = new.id OR meeting_key IN (old.meeting_key, new.meeting_key)')}; END`,
  `CREATE TRIGGER currency_given AFTER UPDATE OF default_currency ON link_signatures
    WHEN old.default_currency IS NOT new.default_currency BEGIN ${noteMeetings('VALUES (new.meeting)')}; END`,
  `CREATE TRIGGER payee_merged AFTER UPDATE OF payee_id ON amounts WHEN old.payee_id IS NOT new.payee_id BEGIN
    ${noteMeetings('VALUES (substr(new.id, 1, 64))')}; END`,
  // The items of the preferred meetings that have a scope, each as an `IndexedItem`.
  'CREATE TABLE link_items (id TEXT PRIMARY KEY, item TEXT NOT NULL) STRICT',
  `CREATE TABLE link_keys (scope TEXT NOT NULL, key TEXT NOT NULL, day INTEGER NOT NULL, item TEXT NOT NULL,
    PRIMARY KEY (scope, key, day, item)) STRICT, WITHOUT ROWID`,
  // As `Step` describes them.
  `CREATE TABLE link_steps (item TEXT NOT NULL, kind TEXT NOT NULL, position INTEGER NOT NULL, target TEXT NOT NULL,
    reason TEXT NOT NULL, joins_cases INTEGER NOT NULL, PRIMARY KEY (item, kind, position)) STRICT, WITHOUT ROWID`,
  'CREATE INDEX link_steps_target ON link_steps(target)',
  // As `Tie` describes them.
  `CREATE TABLE link_ties (scope TEXT NOT NULL, item TEXT NOT NULL, amount TEXT NOT NULL, kind TEXT NOT NULL,
    finding TEXT NOT NULL, target TEXT, target_item TEXT, PRIMARY KEY (scope, item, amount, kind)) STRICT, WITHOUT ROWID`,
  'CREATE INDEX link_ties_target ON link_ties(scope, target_item)',
  // The currencies that each meeting prints.
  `CREATE TABLE link_currencies (meeting TEXT NOT NULL, code TEXT NOT NULL, scope TEXT NOT NULL,
    PRIMARY KEY (meeting, code)) STRICT, WITHOUT ROWID`,
  'CREATE INDEX link_currencies_scope ON link_currencies(scope, code)',
];
