// Keeps the links of the items that a document has again when it is written again, as after a correction.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';

type Row = Record<string, SQLOutputValue>;

interface ItemTable {
  readonly name: string;
  /** Its key, and the item of its row `x`. By default, the columns `id` and `item`. */
  readonly id?: string;
  readonly item?: string;
  /** The columns that the linking writes. It is taken to read all others but `unread`. */
  readonly written?: readonly string[];
  readonly unread?: readonly string[];
  /** The written column that refers to another item, and is emptied when that one is deleted. */
  readonly link?: string;
}

const tables: readonly ItemTable[] = [
  {
    name: 'items',
    item: 'x.id',
    written: ['case_id', 'case_reason', 'next_item', 'next_reason'],
    unread: ['keywords', 'present', 'confidence'],
    link: 'next_item',
  },
  { name: 'sections' },
  { name: 'decisions', written: ['kind', 'earlier_readings'], unread: ['topic'] },
  { name: 'referrals', written: ['next_item', 'link_reason'], link: 'next_item' },
  { name: 'history', written: ['earlier_item', 'link_reason'], link: 'earlier_item' },
  {
    name: 'amounts',
    item: '(SELECT item FROM decisions WHERE id = x.decision)',
    written: ['currency', 'counted', 'count_reason', 'unknown', 'covered_by', 'same_money', 'payee_id'],
  },
  {
    name: 'link_claims',
    id: 'amount',
    item: '(SELECT item FROM amounts a JOIN decisions y ON y.id = a.decision WHERE a.id = x.amount)',
  },
];

/** The rows whose `column` is an id in one of the documents, each with its item as `owner`. */
function rowsOf(
  db: DatabaseSync,
  { name, item = 'x.item' }: ItemTable,
  column: string,
  documents: readonly string[],
): Row[] {
  return db
    .prepare(
      `SELECT x.*, ${item} AS owner FROM json_each(?) d CROSS JOIN ${name} x ON x.${column} > d.value || '.' AND x.${column} < d.value || '/'
        ORDER BY 1`,
    )
    .all(JSON.stringify(documents));
}

/** By item, all that the linking reads of its rows. */
function contentsOf(db: DatabaseSync, documents: readonly string[]): Map<string, string> {
  const contents = new Map<string, string>();
  for (const table of tables) {
    const { id = 'id', written = [], unread = [] } = table;
    const ignored = new Set([...written, ...unread]);
    for (const row of rowsOf(db, table, id, documents)) {
      const content = JSON.stringify(row, (column, value) => (ignored.has(column) ? undefined : value));
      contents.set(String(row.owner), (contents.get(String(row.owner)) ?? '') + content);
    }
  }
  return contents;
}

/** Call it before the documents are deleted, and its result when they are written. */
export function keepBusiness(db: DatabaseSync, documents: readonly string[]): () => void {
  const before = contentsOf(db, documents);
  const kept = tables.flatMap((table) => {
    const { name, written, link } = table;
    if (written === undefined) return [];
    const referring = link ? rowsOf(db, table, link, documents) : [];
    return { name, written, link, own: rowsOf(db, table, 'id', documents), referring };
  });
  return () => {
    const now = contentsOf(db, documents);
    const intact = new Set([...now.keys()].filter((item) => now.get(item) === before.get(item)));
    for (const { name, written, link, own, referring } of kept) {
      const restore = db.prepare(`UPDATE ${name} SET (${written}) = (${written.map(() => '?')}) WHERE id = ?`);
      const rows = [
        ...own.filter(({ owner }) => intact.has(String(owner))),
        ...referring.filter((row) => intact.has(String(row[link ?? '']))),
      ];
      for (const row of rows) restore.run(...[...written, 'id'].map((column) => row[column] ?? null));
    }
    const note = db.prepare('UPDATE link_changes SET intact = ? WHERE meeting = ?');
    for (const id of documents) note.run(JSON.stringify([...intact].filter((item) => item.startsWith(id))), id);
  };
}
