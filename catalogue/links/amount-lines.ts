// Finds the paragraph or table row in which an amount is printed, and the report that leads to it.
import type { DatabaseSync } from 'node:sqlite';
import { excerpt } from '../search/texts.ts';

/** Characters. A longer line is prose. */
const maxCell = 160;
/** Characters of a report that say why the matter is before the meeting. */
const openingLength = 2000;

/** Takes the id of an item. */
export function openingReader(db: DatabaseSync): (item: string) => string {
  const opening = db.prepare(
    `SELECT substr(group_concat(text, char(10) ORDER BY position), 1, ${openingLength}) AS text FROM sections WHERE item = ?`,
  );
  return (item) => String(opening.get(item)?.text ?? '');
}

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
    const [text, at] = [String(row?.text ?? ''), Number(row?.at)];
    const above = text.slice(0, at).split('\n');
    const [before = '', after = ''] = [above.pop(), text.slice(at).split('\n', 1)[0]];
    const line = before + after;
    if (after === '' || !line.replaceAll('\t', ' ').includes(String(row?.verbatim))) return '';
    if (!/\p{L}{4}/u.test(line)) return [...wrappedCells(above, line), line].join('\t');
    const lead = before.length > reach ? before.slice(-reach).replace(/^\S*/u, '…') : before;
    return lead + excerpt(after, reach);
  };
}

const hasSum = /(?:\p{Sc} ?\d[\d.,]{0,15}|\d[.,]\d\d|\d ?\p{Sc}|\d kr\.?)(?![.,/]?\d)/u;
const endsWithSum = /(?:\p{Sc} ?[\d.,]{1,15}|\d[.,]\d\d|\d ?\p{Sc}|\d kr\.?)$/u;

/**
 * A sum in a line of its own follows its payee and purpose, but only in a list whose entries end with their sums.
 * Otherwise the lines above it are the rest of another entry.
 */
function wrappedCells(above: readonly string[], line: string): string[] {
  const list = above.slice(above.findLastIndex((text) => text.length > maxCell || text.endsWith(':')) + 1);
  const previous = list.findLastIndex((text) => hasSum.test(text));
  if (opensWithSum(list) || [line, list[previous] ?? ''].some(hasCellAfterSum)) return [];
  const cells = list.slice(previous + 1);
  return cells.slice(cells.at(-1)?.includes('\t') ? -1 : -2);
}

function hasCellAfterSum(row: string): boolean {
  const last = row.split('\t').slice(1).at(-1) ?? '';
  return /\p{L}{2}/u.test(last) && !endsWithSum.test(last);
}

/** The first sum stands alone, with nothing above it but a sentence that leads to the list. */
function opensWithSum(list: readonly string[]): boolean {
  const at = list.findIndex((text) => hasSum.test(text));
  if (at < 0 || /\p{L}{4}/u.test(list[at] ?? '')) return false;
  return at === 0 || (Boolean(list[at - 1]?.endsWith('.')) && !list.at(-1)?.endsWith('.'));
}
