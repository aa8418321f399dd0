// Reads the rows of one document from a catalogue, as the nested values of a dataset's file.
import { hash } from 'node:crypto';
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { memoised } from '#catalogue/memoised.ts';
import type { Column } from '#catalogue/tables/column.ts';
import type { LastingIds } from './lasting-ids.ts';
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

/** Of the meeting `m`, whose body is `b`. */
export const organizationSql =
  'coalesce(b.organization, (SELECT min(organization) FROM bodies WHERE scope = m.scope AND b.id IS NULL))';
const headingsSql = `SELECT m.*, ${organizationSql} AS organization_name
  FROM meetings m LEFT JOIN bodies b ON b.id = m.body_id`;
const headingSql = `${headingsSql} WHERE m.id = ?`;
const bodiesSql =
  'SELECT b.id, b.name FROM meeting_bodies JOIN bodies b ON b.id = body_id WHERE meeting = ? ORDER BY position';
/** By table, the columns that stand in the place of a link to it. */
const linkColumns: Readonly<Record<string, string>> = { people: 'id, name', cases: 'id, number, title' };
const evidenceColumns = ['page', 'box', 'text_start', 'text_end', 'places'];

/** `text` is the document's whole text, if its audience may see all of it. */
export function factReader(db: DatabaseSync): (id: string, text?: string | null) => DocumentFacts {
  const prepared = memoised((sql) => db.prepare(sql));
  const jsonOf = ({ type, refers }: Column, value: SQLOutputValue = null): unknown => {
    const linked = linkColumns[refers ?? ''];
    if (value === null) return null;
    if (linked) return prepared(`SELECT ${linked} FROM ${refers} WHERE id = ?`).get(value) ?? null;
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
            ...(part === lists.items && { document: id }),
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

const withNested = (part: Part): Part[] => [part, ...Object.values(part.parts ?? {}).flatMap(withNested)];

/** Selects each row of a part as JSON, with all that `factReader` takes from it. */
function rowsSql({ table, columns, owner = '', wording = '' }: Part): string {
  const names = [...columns, owner, wording, ...evidenceColumns].filter((name) => name in table.columns);
  const values = names.map((name) => {
    const { refers } = table.columns[name] as Column;
    const linked = linkColumns[refers ?? ''];
    return linked ? `(SELECT json_array(${linked}) FROM ${refers} WHERE id = t."${name}")` : `t."${name}"`;
  });
  const order = 'position' in table.columns ? 'position, id' : 'id';
  return `SELECT substr(id, 1, 64) AS id, group_concat(json_array(${values}) ORDER BY ${order}) AS json
    FROM ${table.name} t GROUP BY 1`;
}

/** By the id of each document, a digest that changes with its facts. It takes one query for each table, not for each document. */
export function factDigests(db: DatabaseSync, lasting: LastingIds = String): ReadonlyMap<string, string> {
  const queries = [
    ...[heading, source, ...new Set(Object.values(lists).flatMap(withNested))].map(rowsSql),
    `SELECT id, json_array(organization_name) AS json FROM (${headingsSql})`,
    `SELECT meeting AS id, group_concat(json_array(b.id, b.name) ORDER BY position) AS json
      FROM meeting_bodies JOIN bodies b ON b.id = body_id GROUP BY 1`,
  ];
  const digests = new Map<string, string>();
  for (const [at, sql] of queries.entries())
    for (const { id, json } of db.prepare(sql).iterate())
      digests.set(String(id), hash('sha256', `${digests.get(String(id))} ${at} ${lasting(String(json))}`));
  return digests;
}

function evidenceOf(row: Row, wording: SQLOutputValue, text: string | null): Fields[] {
  const first = { page: row.page, box: JSON.parse(String(row.box)), start: row.text_start, end: row.text_end };
  const places: Place[] = row.places ? JSON.parse(String(row.places)) : row.box ? [first] : [];
  return places.map(({ page, box, start, end }, at) => ({
    page,
    box,
    quote: text?.slice(Number(start), Number(end)) ?? (at === 0 ? wording : null),
  }));
}
