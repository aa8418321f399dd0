// Keeps the cases and counted sums of documents that are written again with the same business, as after the correction
// of an attendee. Finding them anew would take a pass over all items of the organization.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import type { DocumentRows } from '../rows/record-rows.ts';

/** Covers all that `writeCases` and `writeCounted` read of one document. */
export function businessDigest(rows: DocumentRows): string {
  const items = rows.items.map(({ keywords: _keywords, present: _present, ...item }) => item);
  const { documents, sections, decisions, amounts, item_amounts, referrals, history } = rows;
  const inputs = [documents[0]?.language, items, sections, decisions, amounts, item_amounts, referrals, history];
  return hash('sha256', JSON.stringify(inputs), 'base64');
}

/** All else that they read of each meeting. */
const statesSql = `SELECT json_array(m.id, m.scope, m.body_id, m.date, m.preferred, m.meeting_key, m.body, m.title,
    m.classification, z.default_currency, d.business,
    (SELECT group_concat(body_id ORDER BY position) FROM meeting_bodies WHERE meeting = m.id)) AS state
  FROM meetings m JOIN document_inputs d ON d.document = m.id LEFT JOIN link_signatures z ON z.meeting = m.id`;

const ofDocuments = 'IN (SELECT id FROM items WHERE meeting IN (SELECT value FROM json_each(?1)))';

/** What they write, and the rows that lose it when the documents are deleted. */
const outputs = [
  ['items', 'case_id, case_reason, next_item, next_reason', `id ${ofDocuments} OR next_item ${ofDocuments}`],
  ['referrals', 'next_item, link_reason', `item ${ofDocuments} OR next_item ${ofDocuments}`],
  ['history', 'earlier_item, link_reason', `item ${ofDocuments} OR earlier_item ${ofDocuments}`],
  [
    'amounts',
    'currency, counted, count_reason, unknown',
    `decision IN (SELECT id FROM decisions WHERE item ${ofDocuments})`,
  ],
  ['item_amounts', 'currency', `item ${ofDocuments}`],
] as const;

/** With more documents, some of them nearly always have other business. */
const maxDocuments = 200;

/**
 * Call it before the documents are deleted, and call its result when bodies and versions are written. That restores
 * the links and returns true if no meeting's business has changed. Otherwise it does nothing.
 */
export function keepBusiness(db: DatabaseSync, documents: readonly string[]): () => boolean {
  if (documents.length === 0 || documents.length > maxDocuments) return () => false;
  const states = (): Set<unknown> => new Set(Array.from(db.prepare(statesSql).all(), ({ state }) => state));
  const before = states();
  const kept = outputs.map(([table, columns, condition]) => ({
    update: `UPDATE ${table} SET (${columns}) = (${columns.replaceAll(/\w+/g, '?')}) WHERE id = ?`,
    rows: db.prepare(`SELECT ${columns}, id FROM ${table} WHERE ${condition}`).all(JSON.stringify(documents)),
  }));
  return () => {
    if (states().symmetricDifference(before).size > 0) return false;
    for (const { update, rows } of kept) {
      const restore = db.prepare(update);
      for (const row of rows) restore.run(...Object.values(row));
    }
    return true;
  };
}
