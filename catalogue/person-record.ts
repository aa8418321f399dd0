// Reads the offices and the recorded dissent of one person.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { optionalText } from './browse/parameters.ts';
import { partyMembers } from './tables/views.ts';

export const office = z.object({
  office: optionalText.describe('as printed'),
  role: optionalText.describe('the role in the attendance; null for an election'),
  basis: z.enum(['election', 'attendance']),
  body: optionalText,
  firstDate: optionalText,
  lastDate: optionalText,
  meetings: z.int(),
  document: z.string().describe('of the election, or of the first of the meetings'),
  item: optionalText.describe('of the election'),
  key: z.string().describe('the same for all names of an office'),
  confirmed: z.coerce.boolean().describe('false if the term rests on one reading, or on elections alone'),
  edited: z.coerce.boolean().describe('true if a user set or ended it'),
  person: z.string().describe('the id of the holder in that body'),
});
export type Office = z.infer<typeof office>;

/** An SQL condition on `offices`: confirmed, and more than the title of any member, such as "Councillor". */
export const isHeldOffice = `confirmed AND (role IS NOT 'member' OR basis = 'election' OR edited
  OR office_key IN ('chair', 'vice-chair', 'treasurer', 'secretary', 'mayor', 'president', 'deputy-mayor'))`;

/** Oldest first. Includes the offices of the same person in other bodies. */
export function officeReader(db: DatabaseSync): (person: string) => Office[] {
  const same = db.prepare(
    'SELECT id FROM people WHERE id = ?1 OR across = (SELECT across FROM people WHERE id = ?1) ORDER BY id',
  );
  const offices = db.prepare(
    `SELECT *, office_key AS key, body_name AS body, first_date AS firstDate, last_date AS lastDate, meeting AS document FROM offices
      WHERE person = ? ORDER BY basis DESC, item, office`,
  );
  return (person) =>
    same
      .all(person)
      .flatMap(({ id }) => offices.all(String(id)).map((row) => office.parse(row)))
      .sort((one, other) => (one.firstDate ?? '').localeCompare(other.firstDate ?? ''));
}

export const personDissent = z.object({
  id: z.string(),
  document: z.string(),
  item: z.string(),
  fact: z.string().describe('JSON Pointer to the decision'),
  date: optionalText,
  title: z.string(),
  text: z.string(),
  outcome: z.string(),
  uncertain: z.coerce.boolean().describe('true if the outcome may be misread'),
  operative: optionalText,
  party: optionalText.describe("set if it is the dissent of the person's party, and the person was present"),
  page: z.int().nullable(),
});
export type PersonDissent = z.infer<typeof personDissent>;

/** Oldest first. */
export function dissentReader(db: DatabaseSync): (person: string) => PersonDissent[] {
  const select = (party: string): string =>
    `SELECT b.id AS id, m.id AS document, i.id AS item, format('/items/%d/decisions/%d', i.position - 1, x.position - 1) AS fact,
      m.date AS date, i.title, b.text, x.outcome, x.uncertain, x.operative, ${party} AS party, b.page, i.position AS position
      FROM dissent b JOIN decisions x ON x.id = b.decision JOIN items i ON i.id = x.item
      JOIN meetings m ON m.id = i.meeting AND m.preferred`;
  const rows = db.prepare(
    `${select('NULL')} WHERE b.person = ?1
      UNION ALL ${select('b.party')} JOIN ${partyMembers} WHERE a.person = ?1 AND b.name IS NULL
        AND NOT EXISTS (SELECT 1 FROM dissent own WHERE own.decision = x.id AND own.person = ?1)
      ORDER BY date, document, position, id`,
  );
  return (person) => rows.all(person).map((row) => personDissent.parse(row));
}
