// Stores the opening lines of each document, which may be its title, and what it withholds of its items and attachments.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import { closuresOf } from '#extractors/privacy/closures/closures.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import type { Attachment, MinutesRecord } from '#schemas/record.ts';

/** `digest` covers all that `links/papers` and `protection` read of the record. It comes first, because each update reads it. */
export const paperEvidenceDefinition = `CREATE TABLE link_openings (document TEXT PRIMARY KEY REFERENCES documents(id) ON DELETE CASCADE,
  digest TEXT NOT NULL, withheld_items TEXT NOT NULL, closed_names TEXT NOT NULL, is_closed INTEGER NOT NULL,
  is_attended INTEGER NOT NULL, has_redactions INTEGER NOT NULL, lines TEXT NOT NULL, people TEXT NOT NULL,
  other_names TEXT NOT NULL) STRICT`;

const opening = { characters: 500, lines: 8 } as const;
const minAttendees = 2;

/** `record` still has the people that the other tables leave out of a paper. */
export function paperEvidenceWriter(
  db: DatabaseSync,
): (record: MinutesRecord, text: string | null, isPaper: boolean, otherNames: readonly string[]) => void {
  const insert = db.prepare('INSERT INTO link_openings VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)');
  return (record, text, isPaper, otherNames) => {
    const { id, file, language, meeting, attendance, items, attachments, issues } = record;
    const closures = closuresOf(record, text);
    const withheld = withheldItems(record, closures);
    const isClosed = record.supplied?.restricted === true || closures.some(({ scope }) => scope === 'document');
    const lines = text?.slice(0, opening.characters).match(/[^\n\f]+/gu) ?? [];
    const values = [
      JSON.stringify(Array.from(withheld.keys(), (item) => `${id}.${item}`)),
      JSON.stringify(record.review?.closedNames ?? []),
      Number(isClosed),
      Number(attendance.length >= minAttendees || items.some(({ votes }) => votes.length > 0)),
      Number(issues.some(({ code }) => code === 'HIDDEN_TEXT')),
      lines.slice(0, opening.lines).join('\n').toWellFormed(),
    ];
    const business = items.map((item) => [
      [item.id, item.number, item.title, item.public],
      item.attachments.map(listed),
      (isClosed || withheld.has(item.id)) && item.sections.map((section) => section.text),
    ]);
    const path = file.path ?? file.name;
    const others = JSON.stringify(otherNames.filter((other) => other !== path).sort());
    const names = [path, others, language, meeting.organization, meeting.body, meeting.title];
    const digest = hash('sha256', JSON.stringify([values, names, attachments.map(listed), business]));
    insert.run(id, digest.slice(0, 16), ...values, JSON.stringify(isPaper ? peopleIn(record) : []), others);
  };
}

function peopleIn({ attendance, items }: MinutesRecord): string[] {
  const names = items.flatMap(({ votes, decisions }) => [
    ...votes.flatMap(({ mover, seconder, ballots }) => [mover, seconder, ...ballots.map(({ name }) => name)]),
    ...decisions.flatMap(({ dissent, elected = [] }) => [
      ...dissent.map(({ person }) => person),
      ...elected.map(({ name }) => name),
    ]),
  ]);
  return [...new Set([...attendance.map(({ name }) => name), ...names])].filter((name) => name !== null);
}

const listed = (each: Attachment): unknown => [
  each.id,
  each.number,
  each.name,
  each.reference,
  each.fileName,
  each.url,
  each.public,
];

/** Stays the same through a correction that cannot affect any paper, such as that of a decision or an attendee. */
export function digestOfEvidence(db: DatabaseSync): string {
  const row = db.prepare(
    `SELECT group_concat(entry) AS entries FROM (
      SELECT concat_ws(' ', substr(m.id, 1, 16), o.digest, d.kind, m.date, substr(m.meeting_key, 1, 16), substr(m.superseded_by, 1, 16)) AS entry
        FROM meetings m JOIN documents d USING (id) JOIN link_openings o ON o.document = m.id ORDER BY m.id)`,
  );
  return hash('sha256', String(row.get()?.entries));
}
