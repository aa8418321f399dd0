// Reads the rows of one document from a catalogue, as the nested values of a dataset's file.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { memoised } from '#catalogue/memoised.ts';
import type { Column } from '#catalogue/tables/column.ts';
import { fieldOf, heading, lists, type Part, source } from './parts.ts';

type Row = Record<string, SQLOutputValue>;
export type Fields = Record<string, unknown>;

export interface DocumentFacts {
  readonly heading: Fields;
  readonly source: Fields;
  readonly lists: Record<keyof typeof lists, Fields[]>;
}

interface Place {
  readonly page: SQLOutputValue | undefined;
  readonly box: unknown;
  readonly start: SQLOutputValue | undefined;
  readonly end: SQLOutputValue | undefined;
}

const headingSql = `SELECT m.*, coalesce(b.organization,
    (SELECT min(organization) FROM bodies WHERE scope = m.scope AND b.id IS NULL)) AS organization_name
  FROM meetings m LEFT JOIN bodies b ON b.id = m.body_id WHERE m.id = ?`;
const bodiesSql =
  'SELECT b.id, b.name FROM meeting_bodies JOIN bodies b ON b.id = body_id WHERE meeting = ? ORDER BY position';
const linkSql: Readonly<Record<string, string>> = {
  people: 'SELECT id, name FROM people WHERE id = ?',
  cases: 'SELECT id, number, title FROM cases WHERE id = ?',
};

/** `text` is the document's whole text, if its audience may see all of it. */
export function factReader(db: DatabaseSync): (id: string, text?: string | null) => DocumentFacts {
  const prepared = memoised((sql) => db.prepare(sql));
  const jsonOf = ({ type, refers }: Column, value: SQLOutputValue = null): unknown => {
    const sql = linkSql[refers ?? ''];
    if (value === null) return null;
    if (sql) return prepared(sql).get(value) ?? null;
    return type === 'flag' ? value === 1 : type === 'json' ? JSON.parse(String(value)) : value;
  };
  const fieldsOf = ({ table, columns }: Part, row: Row = {}): Fields =>
    Object.fromEntries(columns.map((name) => [fieldNames(name), jsonOf(table.columns[name] as Column, row[name])]));

  return (id, text = null) => {
    // The id of a fact is that of its document, a dot and more.
    const rowsOf = memoised((table) =>
      prepared(`SELECT * FROM ${table} WHERE id > ?1 || '.' AND id < ?1 || '/' ORDER BY position, id`).all(id),
    );
    const byOwner = memoised((tableAndColumn) => {
      const [table = '', column = ''] = tableAndColumn.split(' ');
      return Map.groupBy(rowsOf(table), (row) => row[column] ?? id);
    });
    const listsIn = (parts: Part['parts'] = {}, owner: SQLOutputValue = null): Record<string, Fields[]> =>
      Object.fromEntries(
        Object.entries(parts).map(([name, part]) => [
          name,
          (byOwner(`${part.table.name} ${part.owner}`).get(owner ?? id) ?? []).map((row) => ({
            ...fieldsOf(part, row),
            ...listsIn(part.parts, row.id),
            evidence: evidenceOf(row, row[part.wording ?? ''] ?? null, text),
          })),
        ]),
      );
    const [own, bodies] = [prepared(headingSql).get(id), prepared(bodiesSql).all(id)];
    return {
      heading: {
        organization: own?.organization_name ?? null,
        body: bodies[0] ?? null,
        bodies,
        ...fieldsOf(heading, own),
      },
      source: fieldsOf(source, prepared('SELECT * FROM documents WHERE id = ?').get(id)),
      lists: listsIn(lists) as DocumentFacts['lists'],
    };
  };
}

const fieldNames = memoised(fieldOf);

function evidenceOf(row: Row, wording: SQLOutputValue, text: string | null): Fields[] {
  const first = { page: row.page, box: JSON.parse(String(row.box)), start: row.text_start, end: row.text_end };
  const places: Place[] = row.places ? JSON.parse(String(row.places)) : row.box ? [first] : [];
  return places.map(({ page, box, start, end }, at) => ({
    page,
    box,
    quote: text?.slice(Number(start), Number(end)) ?? (at === 0 ? wording : null),
  }));
}
