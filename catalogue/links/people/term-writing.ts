// Writes the roster and the terms of office of one body.
import type { DatabaseSync } from 'node:sqlite';
import { replaceRows } from '../../inserts.ts';
import { ineffective, sqlList } from '../../outcomes.ts';
import {
  type OfficeTermRow,
  officeTerms as officeTable,
  type RosterRow,
  roster as rosterTable,
} from '../../tables/terms.ts';
import { byFrequency } from '../frequency.ts';
import { rules } from '../rules.ts';
import { textOrNull } from '../values.ts';
import { type Group, keyOf, meetingsOf, peopleOf } from './group.ts';
import { type OfficeTerm, officeRoles, officeTerms, type Sighting } from './offices.ts';
import { meetingCount } from './periods.ts';
import type { Roster } from './roster.ts';

export function writeRoster(db: DatabaseSync, group: Group, { terms }: Roster): void {
  const rows = [...terms].flatMap(([{ id }, own]) =>
    own.map(
      (term, at): RosterRow => ({
        id: `${id}.${at + 1}`,
        person: id,
        first_date: term[0]?.date ?? null,
        last_date: term.at(-1)?.date ?? null,
        meetings: meetingCount(term),
      }),
    ),
  );
  const old = db.prepare(`SELECT x.* FROM people p JOIN roster x ON x.person = p.id WHERE ${peopleOf(group)}`);
  replaceRows(db, rosterTable, old.all(keyOf(group)), rows);
}

/** Needs the people of the attendance and the elections, and the roster. */
export function writeOffices(db: DatabaseSync, group: Group): void {
  const body = db.prepare('SELECT name FROM bodies WHERE id = ?').get(group.body_id)?.name;
  const terms = officeTerms(sightingsOf(db, group), textOrNull(body) ?? '');
  const rows = [...Map.groupBy(terms, ({ key, sightings }) => `${sightings[0]?.person}.${key}`)].flatMap(([id, own]) =>
    own.map((term, at) => officeRow(`${id}.${at + 1}`, term)),
  );
  const old = db.prepare(`SELECT x.* FROM people p JOIN office_terms x ON x.person = p.id WHERE ${peopleOf(group)}`);
  replaceRows(db, officeTable, old.all(keyOf(group)), rows);
}

/** A visitor who chairs another organization does not chair this body, and an official who came once holds no office in it. */
function sightingsOf(db: DatabaseSync, group: Group): Sighting[] {
  const rows = db.prepare(
    `SELECT e.person, m.id AS meeting, m.date AS date, e.office, NULL AS role, i.id AS item, e.id AS id
      FROM meetings m CROSS JOIN items i ON i.meeting = m.id CROSS JOIN decisions x ON x.item = i.id
      CROSS JOIN elections e ON e.decision = x.id
      WHERE ${meetingsOf(group)} AND m.preferred AND +e.person IS NOT NULL AND x.outcome NOT IN ${sqlList(ineffective)}
      UNION ALL
      SELECT a.person, m.id, m.date, a.title, a.role, NULL, a.id
      FROM meetings m CROSS JOIN attendance a ON a.meeting = m.id JOIN people p ON p.id = a.person
      WHERE ${meetingsOf(group)} AND m.preferred AND +a.status NOT IN ('absent', 'excused', 'substituted')
        AND (a.role IN (SELECT value FROM json_each('${JSON.stringify(officeRoles)}')) OR a.title IS NOT NULL AND a.role <> 'guest')
        AND NOT p.ambiguous AND (p.member OR a.role IN ('staff', 'secretary', 'keeper-of-minutes', 'teller')
          AND (p.first_date IS NOT p.last_date OR (SELECT count(*) FROM meetings m WHERE ${meetingsOf(group)}) <= ${rules.series}))
      ORDER BY date, id`,
  );
  return rows.all(keyOf(group)).map((row) => ({
    person: String(row.person),
    meeting: String(row.meeting),
    date: textOrNull(row.date),
    office: textOrNull(row.office),
    role: textOrNull(row.role),
    item: textOrNull(row.item),
  }));
}

function officeRow(id: string, { key, sightings, succeeded }: OfficeTerm): OfficeTermRow {
  const election = sightings.find(({ item }) => item !== null);
  const dates = sightings.flatMap(({ date }) => date ?? []);
  const usual = (field: 'office' | 'role'): string | null =>
    byFrequency(sightings.flatMap((sighting) => sighting[field] ?? []))[0] ?? null;
  return {
    id,
    person: sightings[0]?.person ?? '',
    office_key: key,
    office: usual('office'),
    role: usual('role'),
    basis: election ? 'election' : 'attendance',
    first_date: dates[0] ?? null,
    last_date: dates.at(-1) ?? null,
    meetings: new Set(sightings.map(({ meeting }) => meeting)).size,
    meeting: (election ?? sightings[0])?.meeting ?? null,
    item: election?.item ?? null,
    succeeded_on: succeeded,
  };
}
