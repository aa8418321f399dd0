// Keeps the cases and counted sums of documents that are written again with the same business, as after the correction
// of an attendee. Finding them anew would take a pass over all items of the organization.
import type { DatabaseSync } from 'node:sqlite';

/** What `writeCases` and `writeCounted` read of each meeting, besides its rows in the tables below. */
const meetingsSql = `SELECT json_array(m.id, m.scope, m.body_id, m.date, m.preferred, m.meeting_key, m.body, m.title,
    m.classification, z.default_currency, d.language,
    (SELECT group_concat(body_id ORDER BY position) FROM meeting_bodies WHERE meeting = m.id)) AS state
  FROM meetings m JOIN documents d ON d.id = m.id LEFT JOIN link_signatures z ON z.meeting = m.id ORDER BY m.id`;

const ofDocuments = 'IN (SELECT id FROM items WHERE meeting IN (SELECT value FROM json_each(?1)))';

interface BusinessTable {
  readonly name: string;
  /** Selects the rows of the documents. */
  readonly own: string;
  /** The columns that they write. They may read all others. */
  readonly written?: readonly string[];
  /** The one of those that refers to an item, and is emptied when that is deleted. */
  readonly link?: string;
}

const own = `item ${ofDocuments}`;
const tables: readonly BusinessTable[] = [
  {
    name: 'items',
    own: `id ${ofDocuments}`,
    written: ['case_id', 'case_reason', 'next_item', 'next_reason'],
    link: 'next_item',
  },
  { name: 'sections', own },
  { name: 'decisions', own },
  { name: 'referrals', own, written: ['next_item', 'link_reason'], link: 'next_item' },
  { name: 'history', own, written: ['earlier_item', 'link_reason'], link: 'earlier_item' },
  {
    name: 'amounts',
    own: `decision IN (SELECT id FROM decisions WHERE ${own})`,
    written: ['currency', 'counted', 'count_reason', 'unknown'],
  },
  { name: 'item_amounts', own, written: ['currency'] },
];

/** They read none of these columns of `items`, which may change with the attendance. */
const unread = ['keywords', 'present', 'confidence'];

/** With more documents, some of them nearly always have other business. */
const maxDocuments = 200;

/**
 * Call it before the documents are deleted, and call its result when bodies and versions are written. That restores
 * the links and returns true if no meeting's business has changed. Otherwise it does nothing.
 */
export function keepBusiness(db: DatabaseSync, documents: readonly string[]): () => boolean {
  if (documents.length === 0 || documents.length > maxDocuments) return () => false;
  const ids = JSON.stringify(documents);
  const before = inputsOf(db, ids);
  const kept = tables.flatMap(({ name, own: condition, written, link }) => {
    if (written === undefined) return [];
    const where = link === undefined ? condition : `${condition} OR ${link} ${ofDocuments}`;
    return {
      update: `UPDATE ${name} SET (${written}) = (${written.map(() => '?')}) WHERE id = ?`,
      rows: db.prepare(`SELECT ${written}, id FROM ${name} WHERE ${where}`).all(ids),
    };
  });
  return () => {
    if (inputsOf(db, ids) !== before) return false;
    for (const { update, rows } of kept) {
      const restore = db.prepare(update);
      for (const row of rows) restore.run(...Object.values(row));
    }
    return true;
  };
}

function inputsOf(db: DatabaseSync, documents: string): string {
  const rows = tables.map(({ name, own: condition, written = [] }) => {
    const ignored = new Set([...written, ...(name === 'items' ? unread : [])]);
    const found = db.prepare(`SELECT * FROM ${name} WHERE ${condition} ORDER BY id`).all(documents);
    return JSON.stringify(found, (column, value) => (ignored.has(column) ? undefined : value));
  });
  return [...rows, ...Array.from(db.prepare(meetingsSql).all(), ({ state }) => state)].join('\n');
}
