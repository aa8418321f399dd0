// Finds documents that may be of the wrong kind, and agendas that hold the only copy of some minutes.
import type { DatabaseSync } from 'node:sqlite';
import { isPaperKind } from '#schemas/papers.ts';
import { type Document, documentOf, heldMeetings, rowsOf } from './rows.ts';
import type { Finding } from './schema.ts';

const from = 'FROM link_kinds k JOIN documents d ON d.id = k.document JOIN meetings p ON p.id = d.id';

export function kindDoubts(db: DatabaseSync): Finding[] {
  const doubtful = rowsOf<Document & { kind: string }>(
    db,
    `SELECT d.id, d.name, p.date, d.kind ${from} WHERE k.doubt NOT NULL AND p.preferred ORDER BY p.date, d.id`,
  );
  const packets = rowsOf<Document & { missing: string }>(
    db,
    `SELECT d.id, d.name, p.date, (SELECT json_group_array(enclosed.value)
        FROM json_each(k.evidence, '$.encloses.dates') enclosed WHERE NOT EXISTS (SELECT 1 FROM ${heldMeetings}
        WHERE m.date = enclosed.value AND coalesce(m.scope = p.scope, 1) AND coalesce(m.body_id = p.body_id, 1))) AS missing
      ${from} WHERE k.evidence ->> '$.encloses' NOT NULL
        AND (missing <> '[]' OR json_array_length(k.evidence, '$.encloses.dates') = 0)
      ORDER BY p.date, d.id`,
  );
  const about = (document: Document) => ({ key: document.id, meetings: 1, documents: [documentOf(document)] });
  return [
    ...packets.map((one): Finding => {
      return { ...about(one), kind: 'enclosed-minutes', dates: JSON.parse(one.missing), action: null };
    }),
    ...doubtful.map((one): Finding => {
      return { ...about(one), kind: isPaperKind(one.kind) ? 'doubtful-paper' : 'doubtful-minutes', action: 'kind' };
    }),
  ];
}
