// Finds the meetings whose links may change when an edit of people is saved or undone.
import { hash } from 'node:crypto';
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { digestOf, type LinkEdit } from './repository.ts';

/** Begins the keys in `catalogue_info` of the edits that the links were last made with. They hold only digests. */
const keyPrefix = 'edit ';

interface AppliedEdit {
  readonly subject: LinkEdit['subject'];
  /** Empty for papers, payees, bodies and organizations. The rows of `bodies` and `meetings` show what the last two change. */
  readonly targets: readonly Target[];
}

interface Target {
  readonly documents: readonly string[];
  readonly spellings: readonly string[];
}

/** With its `id`, `scope` and `body_id`. */
type Meeting = Record<string, SQLOutputValue>;

export const isOfBodies = ({ subject }: Pick<AppliedEdit, 'subject'>): boolean =>
  subject === 'body' || subject === 'organization';

/** Stores the edits, and returns those that were saved or undone since the last call. */
export function changedEdits(db: DatabaseSync, edits: readonly LinkEdit[]): AppliedEdit[] {
  const rows = db.prepare('SELECT key FROM catalogue_info WHERE key GLOB ?').all(`${keyPrefix}*`);
  const applied = new Set(rows.map(({ key }) => String(key)));
  const add = db.prepare('INSERT INTO catalogue_info VALUES (?, ?)');
  const remove = db.prepare('DELETE FROM catalogue_info WHERE key = ? RETURNING value');
  const changed: AppliedEdit[] = [];
  for (const edit of edits) {
    const key = keyPrefix + hash('sha256', JSON.stringify(edit));
    if (applied.delete(key)) continue;
    const targets = (isOfBodies(edit) || edit.subject === 'paper' || edit.subject === 'payee' ? [] : edit.targets).map(
      (target) => ({
        documents: target.documents,
        spellings: (target as Partial<Target>).spellings ?? [],
      }),
    );
    changed.push({ subject: edit.subject, targets });
    add.run(key, JSON.stringify(changed.at(-1)));
  }
  for (const key of applied) changed.push(JSON.parse(String(remove.get(key)?.value)));
  return changed;
}

/** Call it when the meetings have their bodies. */
export function reachOf(db: DatabaseSync, changed: readonly AppliedEdit[]): Meeting[] {
  const ofPeople = changed.flatMap(({ subject, targets }) =>
    subject === 'matter' || subject === 'copy' ? [] : targets,
  );
  return meetingsOfPeople(db, ofPeople);
}

/** The documents that a user has called copies, or no longer does. */
export const changedCopies = (db: DatabaseSync, changed: readonly AppliedEdit[]): Meeting[] =>
  changed.flatMap(({ subject, targets }) =>
    subject === 'copy' ? targets.flatMap((each) => meetingsOf(db, each)) : [],
  );

const columns = 'm.id, m.scope, m.body_id, m.date';

function meetingsOf(db: DatabaseSync, { documents }: Target): Meeting[] {
  return db
    .prepare(`SELECT ${columns} FROM json_each(?) a CROSS JOIN meetings m ON m.id >= a.value AND m.id < a.value || '~'`)
    .all(JSON.stringify(documents));
}

/** Each place that prints a name: its table `x`, the column, and the way from there to the meeting `m`. */
const inItem = (owner: string): string =>
  `CROSS JOIN items i ON i.id = ${owner}.item CROSS JOIN meetings m ON m.id = i.meeting`;
const namePlaces = [
  ['attendance', 'name', 'CROSS JOIN meetings m ON m.id = x.meeting'],
  ['votes', 'mover', inItem('x')],
  ['votes', 'seconder', inItem('x')],
  ['ballots', 'name', `CROSS JOIN votes o ON o.id = x.vote ${inItem('o')}`],
  ['dissent', 'name', `CROSS JOIN decisions o ON o.id = x.decision ${inItem('o')}`],
  ['elections', 'name', `CROSS JOIN decisions o ON o.id = x.decision ${inItem('o')}`],
] as const;

/** What a user says about a spelling also counts in other bodies. One meeting stands for each of them. */
function meetingsOfPeople(db: DatabaseSync, targets: readonly Target[]): Meeting[] {
  if (targets.length === 0) return [];
  const anchored = targets.map((target) => meetingsOf(db, target));
  // A person whose documents are gone is found by id, which may be in any body.
  if (anchored.some(({ length }) => length === 0)) return db.prepare(`SELECT ${columns} FROM meetings m`).all();
  const spellings = new Set(targets.flatMap((target) => target.spellings));
  const spelled = namePlaces.flatMap(([table, column, joins]) => {
    const names = db.prepare(`SELECT DISTINCT ${column} AS name FROM ${table} WHERE ${column} NOT NULL`).all();
    const edited = names.map(({ name }) => String(name)).filter((name) => spellings.has(digestOf(name)));
    if (edited.length === 0) return [];
    return db
      .prepare(
        `SELECT ${columns} FROM ${table} x ${joins}
          WHERE x.${column} IN (SELECT value FROM json_each(?)) GROUP BY coalesce(m.body_id, m.id)`,
      )
      .all(JSON.stringify(edited));
  });
  return [...anchored.flat(), ...spelled];
}
