// Keeps the links of documents that are written again with the same business or the same people, as after a correction.
// Finding them anew would take a pass over all items of the organization, or all attendance of the body.
// If the step for people or cases starts to read another column, add it here. For papers, add it to the digest in
// papers/evidence.ts.
import type { DatabaseSync } from 'node:sqlite';

/** What the steps read of the whole archive. The people of a meeting without a body are deleted with it. */
const archiveSql = `SELECT json_array(m.id, m.scope, m.body_id, m.body_reason, m.date, m.preferred, m.meeting_key, m.organization,
    m.body, m.title, m.classification, z.default_currency, z.scanned_pages, d.language, d.review = 'reviewed',
    (SELECT group_concat(body_id ORDER BY position) FROM meeting_bodies WHERE meeting = m.id),
    (SELECT count(*) FROM people)) AS state
  FROM meetings m JOIN documents d ON d.id = m.id LEFT JOIN link_signatures z ON z.meeting = m.id ORDER BY m.id`;

interface StepTable {
  readonly name: string;
  /** Selects the rows of the documents, if they have any. */
  readonly own?: string;
  /** The columns that the step writes. */
  readonly written?: readonly string[];
  /** The columns that it reads. By default, all but `written` and `unread`. */
  readonly read?: string;
  readonly unread?: readonly string[];
  /** Selects other rows whose written columns refer to the documents, and are emptied when those are deleted. */
  readonly referring?: string;
}

const documents = 'IN (SELECT value FROM json_each(?1))';
const items = `IN (SELECT id FROM items WHERE meeting ${documents})`;
const own = `item ${items}`;
const ofDecisions = `decision IN (SELECT id FROM decisions WHERE ${own})`;

/** Of `writeCases`, `writePassages` and `writeCounted`. */
const businessTables: readonly StepTable[] = [
  {
    name: 'items',
    own: `id ${items}`,
    written: ['case_id', 'case_reason', 'next_item', 'next_reason'],
    unread: ['keywords', 'present', 'confidence'],
    referring: `next_item ${items}`,
  },
  { name: 'sections', own },
  { name: 'decisions', own, written: ['kind', 'earlier_readings'], unread: ['topic'] },
  { name: 'referrals', own, written: ['next_item', 'link_reason'], referring: `next_item ${items}` },
  { name: 'history', own, written: ['earlier_item', 'link_reason'], referring: `earlier_item ${items}` },
  {
    name: 'amounts',
    own: ofDecisions,
    written: ['currency', 'counted', 'count_reason', 'unknown', 'covered_by', 'same_money', 'payee_id'],
  },
  { name: 'item_amounts', own, written: ['currency'] },
];

/** Of `writePeople`, `writeOffices` and `linkAcrossBodies`. */
const peopleTables: readonly StepTable[] = [
  { name: 'attendance', own: `meeting ${documents}`, written: ['person', 'person_reason', 'confirmed'] },
  { name: 'link_presiding', own: `attendance IN (SELECT id FROM attendance WHERE meeting ${documents})` },
  { name: 'items', own: `id ${items}`, read: 'id, position' },
  {
    name: 'decisions',
    own: `${own} AND (EXISTS (SELECT 1 FROM elections WHERE decision = decisions.id)
      OR EXISTS (SELECT 1 FROM dissent WHERE decision = decisions.id))`,
    unread: ['kind', 'earlier_readings', 'topic'],
  },
  { name: 'votes', own, written: ['mover_person', 'seconder_person'], read: 'id, mover, seconder, page' },
  { name: 'ballots', own: `vote IN (SELECT id FROM votes WHERE ${own})`, written: ['person'] },
  { name: 'dissent', own: ofDecisions, written: ['person'] },
  { name: 'elections', own: ofDecisions, written: ['person'] },
  { name: 'office_terms', written: ['meeting', 'item'], referring: `meeting ${documents}` },
];

/** With more documents, some of them nearly always have other business and people. */
const maxDocuments = 200;

/** True for each step whose links were put back, because nothing that it reads has changed. */
export interface Restored {
  readonly business: boolean;
  readonly people: boolean;
}

export const nothingRestored: Restored = { business: false, people: false };

/** Call it before the documents are deleted, and call its result when bodies and versions are written. */
export function keepLinks(db: DatabaseSync, ids: readonly string[]): () => Restored {
  if (ids.length === 0 || ids.length > maxDocuments) return () => nothingRestored;
  const archive = (): string => Array.from(db.prepare(archiveSql).all(), ({ state }) => state).join('\n');
  const before = archive();
  const restoreBusiness = keepStep(db, businessTables, JSON.stringify(ids));
  const restorePeople = keepStep(db, peopleTables, JSON.stringify(ids));
  return () => (archive() === before ? { business: restoreBusiness(), people: restorePeople() } : nothingRestored);
}

function keepStep(db: DatabaseSync, tables: readonly StepTable[], ids: string): () => boolean {
  const before = inputsOf(db, tables, ids);
  const kept = tables.flatMap(({ name, own: condition, written, referring }) => {
    if (written === undefined) return [];
    const where = [condition, referring].filter((each) => each !== undefined).join(' OR ');
    return {
      update: `UPDATE ${name} SET (${written}) = (${written.map(() => '?')}) WHERE id = ?`,
      rows: db.prepare(`SELECT ${written}, id FROM ${name} WHERE ${where}`).all(ids),
    };
  });
  return () => {
    if (inputsOf(db, tables, ids) !== before) return false;
    for (const { update, rows } of kept) {
      const restore = db.prepare(update);
      for (const row of rows) restore.run(...Object.values(row));
    }
    return true;
  };
}

function inputsOf(db: DatabaseSync, tables: readonly StepTable[], ids: string): string {
  const rows = tables.map(({ name, own: condition, written = [], read = '*', unread = [] }) => {
    if (condition === undefined) return '';
    const ignored = new Set([...written, ...unread]);
    const found = db.prepare(`SELECT ${read} FROM ${name} WHERE ${condition} ORDER BY 1`).all(ids);
    return JSON.stringify(found, (column, value) => (ignored.has(column) ? undefined : value));
  });
  return rows.join('\n');
}
