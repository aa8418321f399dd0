// Finds the elections that other evidence contradicts, and the bodies whose chair is uncertain.
import type { DatabaseSync } from 'node:sqlite';
import { isAssembly } from '../links/bodies/name-similarity.ts';
import { type Document, documentOf, rowsOf } from './rows.ts';
import type { Finding } from './schema.ts';

interface Conflict extends Document {
  readonly term: string;
  readonly person: string;
  readonly personName: string;
  readonly body: string;
  readonly office: string;
  readonly meetings: number;
  readonly rival: string | null;
}

/** The rival holds the office after the election, or else is elected to it too. Taking office some months later is no conflict. */
export function officeDoubts(db: DatabaseSync): Finding[] {
  const conflicts = rowsOf<Conflict>(
    db,
    `SELECT x.person, x.office_key || x.meeting AS term, x.name AS personName, x.body_name AS body, x.office, x.meetings,
      d.id, d.name, x.first_date AS date,
      (SELECT o.name FROM offices o WHERE o.body_id = x.body_id AND o.person <> x.person AND iif(o.office_key = x.office_key,
          o.meeting = x.meeting, 'other-' || o.office_key = x.office_key AND coalesce(o.succeeded_on > x.first_date, true))
        ORDER BY o.office_key = x.office_key, o.first_date, o.person) AS rival
      FROM offices x JOIN documents d ON d.id = x.meeting
      WHERE x.office_key IN ('other-chair', 'other-vice-chair', 'other-treasurer') AND x.body_id NOT NULL AND x.first_date NOT NULL
        AND x.basis = 'election' AND NOT EXISTS (SELECT 1 FROM office_terms t WHERE t.person = x.person
          AND 'other-' || t.office_key = x.office_key AND t.first_date BETWEEN x.first_date AND date(x.first_date, '+6 months'))
      ORDER BY x.first_date, x.person`,
  );
  // Those whom one meeting elects to one office are one doubt.
  return [...Map.groupBy(conflicts, ({ term }) => term)].flatMap(([key, [first]]): Finding[] => {
    if (!first?.rival) return [];
    const { person, personName, rival, body, office, meetings, date } = first;
    const found = {
      names: [personName, rival],
      dates: [date ?? ''],
      subjects: [person],
      documents: [documentOf(first)],
    };
    return [{ kind: 'conflicting-office', key, meetings, body, reason: office, action: null, ...found }];
  });
}

/** One doubt for each body in which two people may be the chair at a time when nobody is shown as such. */
export function chairDoubts(db: DatabaseSync): Finding[] {
  const claims = rowsOf<Omit<Conflict, 'office' | 'rival'>>(
    db,
    `SELECT x.body_id AS term, x.person, x.name AS personName, x.body_name AS body, max(x.meetings) AS meetings, d.id, d.name, m.date
      FROM offices x JOIN documents d ON d.id = x.meeting JOIN meetings m ON m.id = d.id
      WHERE x.office_key IN ('mayor', 'president', 'meeting-chair', 'other-chair') AND x.role NOT NULL AND x.body_id NOT NULL
        AND NOT EXISTS (SELECT 1 FROM offices c WHERE c.body_id = x.body_id AND c.office_key = 'chair'
          AND coalesce(c.first_date <= x.last_date AND c.succeeded_on > x.first_date, true))
      GROUP BY x.person ORDER BY meetings DESC, x.person`,
  ).filter(({ body }) => !isAssembly(body));
  return [...Map.groupBy(claims, ({ term }) => term).values()].flatMap(([one, other]): Finding[] => {
    if (!one || !other) return [];
    const found = { names: [one.personName, other.personName], subjects: [one.person, other.person] };
    const documents = (one.id === other.id ? [one] : [one, other]).map(documentOf);
    return [{ kind: 'unknown-chair', meetings: one.meetings, body: one.body, action: null, documents, ...found }];
  });
}
