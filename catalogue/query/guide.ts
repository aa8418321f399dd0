// Describes the tables and views for the page where users write SQL, and reads its ready questions from the manual.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { memoised } from '../memoised.ts';
import { tables, views } from '../tables/tables.ts';
import { isMeeting } from '../tables/views.ts';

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

const largestBody = `(SELECT b.name FROM bodies b JOIN meetings m ON m.body_id = b.id AND ${isMeeting('m')}
  GROUP BY b.id ORDER BY count(*) DESC, b.id)`;

/** For each sample value of the manual's queries, one that this archive has. */
const samples: Readonly<Record<string, string>> = {
  "'Byrådet'": `SELECT ${largestBody}`,
  "'%cykelsti%'": `SELECT '%' || substr(title, 1, 40) || '%' FROM decisions_with_meeting
    WHERE body_name = ${largestBody} AND kind = 'business' AND NOT closed ORDER BY date DESC, decision`,
  "'23/1101'": `SELECT coalesce(c.number, c.id) FROM cases c JOIN items i ON i.case_id = c.id
    GROUP BY c.id ORDER BY c.number IS NULL, count(*) DESC, c.id`,
  "'2023%'": "SELECT substr(max(date), 1, 4) || '%' FROM decision_amounts",
};

/** Each heading of docs/questions.md that has a query. */
export function readyQuestions(db: DatabaseSync, manual: string): SqlGuide['questions'] {
  const ownValue = memoised((sample) => {
    const found = db.prepare(
      `SELECT quote(value) AS literal FROM (SELECT (${samples[sample]}) AS value) WHERE value NOT NULL`,
    );
    return String(found.get()?.literal ?? sample);
  });
  return manual
    .replaceAll('\r\n', '\n')
    .split(/^#{2,3} /m)
    .flatMap((section) => {
      const [text = '', code] = section.split('```sql\n');
      if (code === undefined) return [];
      const [question = '', ...note] = text.split('\n');
      const sql = code
        .slice(0, code.indexOf('\n```'))
        .replaceAll(/'[^']{1,40}'/g, (value) => (value in samples ? ownValue(value) : value));
      return { question, note: withoutLinks(note.join(' ').trim()), sql };
    });
}
