// Prepares what the tables of a dataset join to the catalogue's rows, once for all their files.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { rowsIn } from '#catalogue/decisions/extent.ts';
import { type MatterSource, matterColumns, matterFinder } from '#catalogue/decisions/matters.ts';
import { hadTwoSides, voteFinder } from '#catalogue/decisions/votes.ts';
import { shownBodyName } from '#catalogue/tables/meeting-bodies.ts';
import { money, payeeName } from '#catalogue/tables/sums.ts';
import { organizationSql } from './facts.ts';

const headingsSql = `CREATE TEMP TABLE headings AS
  SELECT m.id AS document, l.value AS meeting, ${organizationSql} AS organization, ${shownBodyName('m')} AS body,
    m.body_id, m.date, m.preferred, m.part, d.name AS file, d.source_url
  FROM json_each(?) l JOIN meetings m ON m.id = l.key JOIN documents d ON d.id = m.id LEFT JOIN bodies b ON b.id = m.body_id`;

/** By name: the column that it is joined on, and its rows. */
const derived = {
  counted_sums: [
    'decision',
    `SELECT decision, currency, ${money('sum(value)')} AS total FROM amounts x WHERE counted
      GROUP BY decision HAVING count(DISTINCT coalesce(currency, '')) = 1`,
  ],
  payee_names: [
    'payee_id',
    `SELECT payee_id, ${payeeName('x.payee_id')} AS name FROM (SELECT DISTINCT payee_id FROM amounts WHERE payee_id NOT NULL) x`,
  ],
};

const allAmountsSql = `CREATE TEMP TABLE all_amounts AS
    SELECT a.*, x.item FROM amounts a JOIN decisions x ON x.id = a.decision ORDER BY a.rowid;
  INSERT INTO all_amounts (id, item, position, value, currency, verbatim, kind, counted, spent, unknown, confirmed_by, page, box, text_start, text_end)
    SELECT id, item, position, value, currency, verbatim, kind, counted, counted, 0, 'person', page, box, text_start, text_end FROM item_amounts`;

/** `meetingIds` has the lasting id of each document's meeting, and `repeated` the entries of attendance to leave out. */
export function prepareJoins(
  db: DatabaseSync,
  meetingIds: ReadonlyMap<string, string>,
  repeated: Iterable<string>,
): void {
  db.exec('BEGIN');
  db.prepare(headingsSql).run(JSON.stringify(Object.fromEntries(meetingIds)));
  db.exec('CREATE UNIQUE INDEX headings_key ON headings(document)');
  for (const [name, [key, sql]] of Object.entries(derived))
    db.exec(`CREATE TEMP TABLE ${name} AS ${sql}; CREATE UNIQUE INDEX ${name}_key ON ${name}(${key})`);
  db.exec(allAmountsSql);
  db.prepare('CREATE TEMP TABLE repeated_attendance AS SELECT value FROM json_each(?)').run(
    JSON.stringify([...repeated]),
  );
  addDecidingVotes(db);
  addMatters(db);
  db.exec('COMMIT');
}

function addMatters(db: DatabaseSync): void {
  db.exec('CREATE TEMP TABLE matters (decision TEXT PRIMARY KEY, status, awaits, id, date, body, outcome)');
  const [matterOf, insert] = [matterFinder(db), db.prepare('INSERT INTO matters VALUES (?, ?, ?, ?, ?, ?, ?)')];
  const sql = `SELECT x.id, ${matterColumns} FROM decisions x JOIN items i ON i.id = x.item`;
  for (const row of rowsOf<MatterSource & { id: string }>(db, sql)) {
    const { status = null, awaits = null, later } = matterOf(row) ?? {};
    const { item = null, date = null, body = null, outcome = null } = later ?? {};
    insert.run(row.id, status, awaits, item, date, body, outcome);
  }
}

/** As `minutebook decisions` finds them, consent votes included. */
function addDecidingVotes(db: DatabaseSync): void {
  db.exec(
    'CREATE TEMP TABLE deciding_votes (decision TEXT PRIMARY KEY, yes, no, abstain, result, majority, divided INTEGER)',
  );
  const [votesOf, insert] = [
    voteFinder(rowsIn(db)),
    db.prepare('INSERT INTO deciding_votes VALUES (?, ?, ?, ?, ?, ?, ?)'),
  ];
  type Decision = Record<'id' | 'item' | 'outcome' | 'votes' | 'dissent', string>;
  for (const row of rowsOf<Decision>(db, 'SELECT id, item, outcome, votes, dissent FROM decisions')) {
    const found = votesOf(row);
    const { yes = null, no = null, abstain = null, result = null, majority = null } = found.deciding ?? {};
    insert.run(row.id, yes, no, abstain, result, majority, Number(row.dissent !== '[]' || hadTwoSides(found)));
  }
}
