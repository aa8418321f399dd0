// Gives the paragraph or table row in which an amount is printed, to show beside it.
import type { DatabaseSync } from 'node:sqlite';
import { lineAround } from '#extractors/assemble/same/lines.ts';
import { excerpt } from '../search/texts.ts';

/** Takes the id of an amount, and keeps `reach` characters on either side. Empty if its offset does not lead to it. */
export function lineReader(db: DatabaseSync, reach = Infinity): (amount: string) => string {
  const sections = db.prepare(
    `SELECT s.text, a.text_start - s.text_start AS at, a.verbatim FROM (
        SELECT a.id, x.item, a.text_start, a.verbatim FROM amounts a JOIN decisions x ON x.id = a.decision
        UNION ALL SELECT id, item, text_start, verbatim FROM item_amounts) a
      JOIN items own ON own.id = a.item CROSS JOIN items i ON i.meeting = own.meeting CROSS JOIN sections s ON s.item = i.id
      WHERE a.id = ? AND s.text_start <= a.text_start ORDER BY at LIMIT 1`,
  );
  return (amount) => {
    const row = sections.get(amount);
    const [before = '', after = ''] = (row && lineAround(String(row.text), Number(row.at), String(row.verbatim))) ?? [];
    const lead = before.length > reach ? before.slice(-reach).replace(/^\S*/u, '…') : before;
    return lead + excerpt(after, reach);
  };
}
