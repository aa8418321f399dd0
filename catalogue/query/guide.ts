// Describes the tables and views for the page where users write SQL, and reads its ready questions from the manual.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { tables, views } from '../tables/tables.ts';

export const sqlGuide = z.object({
  tables: z.array(
    z.object({
      name: z.string(),
      kind: z.enum(['table', 'view']),
      note: z.string(),
      columns: z.array(z.object({ name: z.string(), note: z.string().describe('empty in a view') })),
    }),
  ),
  questions: z.array(z.object({ question: z.string(), note: z.string(), sql: z.string() })),
});
export type SqlGuide = z.infer<typeof sqlGuide>;

const withoutLinks = (markdown: string): string => markdown.replaceAll(/\[([^\]]{1,200})\]\([^)]{1,200}\)/g, '$1');

export function describeTables(db: DatabaseSync): SqlGuide['tables'] {
  const columnsOf = db.prepare('SELECT name FROM pragma_table_info(?) ORDER BY cid');
  return [
    ...views.map(({ name, note }) => ({
      name,
      kind: 'view' as const,
      note: withoutLinks(note),
      columns: columnsOf.all(name).map((column) => ({ name: String(column.name), note: '' })),
    })),
    ...tables.map(({ name, note, columns }) => ({
      name,
      kind: 'table' as const,
      note: withoutLinks(note),
      columns: Object.entries(columns).map(([key, column]) => ({ name: key, note: withoutLinks(column.note) })),
    })),
  ];
}

/** The council of the manual's examples. */
const exampleBody = "'Byrådet'";

/** Each heading of docs/questions.md that has a query. They ask about the body with the most meetings. */
export function readyQuestions(db: DatabaseSync, manual: string): SqlGuide['questions'] {
  const largest = db.prepare(
    'SELECT quote(b.name) AS name FROM bodies b JOIN meetings m ON m.body_id = b.id GROUP BY b.id ORDER BY count(*) DESC, b.id',
  );
  const body = String(largest.get()?.name ?? exampleBody);
  return manual
    .replaceAll('\r\n', '\n')
    .split(/^#{2,3} /m)
    .flatMap((section) => {
      const [text = '', code] = section.split('```sql\n');
      if (code === undefined) return [];
      const [question = '', ...note] = text.split('\n');
      const sql = code.slice(0, code.indexOf('\n```')).replaceAll(exampleBody, () => body);
      return { question, note: withoutLinks(note.join(' ').trim()), sql };
    });
}
