// Writes the terms of office, from the elections and attendance lists of each body.
import type { DatabaseSync } from 'node:sqlite';
import { replaceRows } from '#catalogue/inserts.ts';
import { memoised } from '#catalogue/memoised.ts';
import { ineffective, sqlList } from '#catalogue/outcomes.ts';
import { flag } from '#catalogue/rows/places.ts';
import { type OfficeTermRow, officeTerms as officeTable } from '#catalogue/tables/terms.ts';
import { isAssembly, isBoard } from '../bodies/name-similarity.ts';
import { type Appearance, editOffices } from '../edits/offices.ts';
import type { LinkEdit } from '../edits/repository.ts';
import { byFrequency } from '../frequency.ts';
import { mayStandFor } from '../name-forms.ts';
import { rules } from '../rules.ts';
import { numberOrNull, textOrNull } from '../values.ts';
import { type Group, isInMeeting, keyOf, meetingsOf, peopleOf } from './group.ts';
import { keyOfOffice, officeRoles } from './office-keys.ts';
import { isConfirmed, type OfficeTerm, officeTerms, singleOffices } from './offices.ts';
import { mentionTables } from './reading.ts';
import type { Sighting } from './sighting.ts';
import { meetingCounter } from './term-writing.ts';

const groupOf = (body: unknown): Group => ({ body_id: String(body), only_meeting: null });

/** Needs the people of all groups. The boards of the organizations are written too, because they depend on other bodies. */
export function writeOffices(
  db: DatabaseSync,
  groups: readonly Group[],
  scopes: readonly string[],
  edits: readonly LinkEdit[],
): void {
  const boards = db
    .prepare('SELECT id, name, organization FROM bodies WHERE scope IN (SELECT value FROM json_each(?))')
    .all(JSON.stringify(scopes))
    .filter(({ name, organization }) => isBoard(String(name), textOrNull(organization)))
    .map(({ id }) => String(id));
  const bodyName = db.prepare('SELECT name FROM bodies WHERE id = ?');
  const listings = db.prepare(
    `SELECT json_group_array(date) AS dates FROM (SELECT DISTINCT m.id, m.date FROM attendance a
      CROSS JOIN meetings m ON m.id = a.meeting WHERE a.person = ? AND m.preferred AND m.date NOT NULL)`,
  );
  const countHeld = meetingCounter(db);
  const listedOn = memoised((person): string[] => JSON.parse(String(listings.get(person)?.dates)));
  for (const group of [...groups.filter(({ body_id }) => !boards.includes(body_id ?? '')), ...boards.map(groupOf)]) {
    const elected = boards.includes(group.body_id ?? '') ? electedByAssemblies(db, keyOf(group)) : [];
    const body = textOrNull(bodyName.get(group.body_id)?.name) ?? '';
    const found = officeTerms([...elected, ...sightingsOf(db, group)], body);
    const terms = editOffices(found, edits, () => appearancesIn(db, group));
    const rows = [...Map.groupBy(terms, ({ key, sightings }) => `${sightings[0]?.person}.${key}`)].flatMap(
      ([id, own]) => own.map((term, at) => officeRow(`${id}.${at + 1}`, term, listedOn, countHeld(term.sightings))),
    );
    const old = db.prepare(`SELECT x.* FROM people p JOIN office_terms x ON x.person = p.id WHERE ${peopleOf(group)}`);
    replaceRows(db, officeTable, old.all(keyOf(group)), rows);
  }
}

/** The officers whom a general meeting elects hold their office in the board, if its minutes name them afterwards. */
function electedByAssemblies(db: DatabaseSync, board: string): Sighting[] {
  const elections = db
    .prepare('SELECT id, name FROM bodies WHERE scope = (SELECT scope FROM bodies WHERE id = ?) ORDER BY id')
    .all(board)
    .filter(({ name }) => isAssembly(String(name)))
    .flatMap(({ id, name }) => officeTerms(sightingsOf(db, groupOf(id)), String(name)))
    .flatMap(({ key, sightings }) => (singleOffices.has(key) ? sightings.filter(({ item }) => item !== null) : []));
  const personName = db.prepare('SELECT name FROM people WHERE id = ?');
  const members = db.prepare('SELECT id, name FROM people WHERE body_id = ? AND NOT ambiguous AND last_date >= ?');
  return elections.flatMap((election) => {
    const elected = String(personName.get(election.person)?.name);
    const [member, second] = members
      .all(board, election.date)
      .filter(({ name }) => mayStandFor(String(name), elected) || mayStandFor(elected, String(name)));
    return member && !second ? [{ ...election, person: String(member.id) }] : [];
  });
}

/** The next meeting lists the elected person as a plain member, and a chair whose name fits several others. */
const passedOver = `(SELECT 'passed-over' FROM attendance c JOIN people q ON q.id = c.person
  WHERE c.meeting = (SELECT id FROM meetings WHERE body_id = m.body_id AND coalesce(date, '') > m.date AND preferred
      ORDER BY coalesce(date, ''), id)
    AND c.role = 'chair' AND q.ambiguous AND instr(e.name, c.name) = 0
    AND EXISTS (SELECT 1 FROM attendance WHERE meeting = c.meeting AND +person = e.person AND role = 'member'))`;

/** "Mayor Holm nominated Bo Lind": the decision has the office only as the title of someone else. */
const isOnlyTitle = `EXISTS (SELECT 1 FROM attendance c WHERE c.meeting = m.id AND +c.person <> e.person
  AND (c.title NOT NULL OR +c.role IN ('chair', 'vice-chair')) AND instr(x.text, e.office || ' ' || c.name)
  AND NOT instr(replace(x.text, e.office || ' ' || c.name, ''), e.office))`;

const isAway = "(+a.status IN ('absent', 'excused', 'substituted'))";
const isReviewed = "(SELECT review = 'reviewed' FROM documents WHERE id = m.id)";

/** A visitor who chairs another organization does not chair this body, and an official who came once holds no office in it. */
function sightingsOf(db: DatabaseSync, group: Group): Sighting[] {
  const rows = db.prepare(
    `SELECT e.person, m.id AS meeting, m.date AS date, e.office, NULL AS role, i.id AS item, e.id AS id, i.position, 0 AS votes,
        0 AS away, ${isReviewed} AS reviewed,
        ${passedOver} AS sign
      FROM meetings m CROSS JOIN elections e ON ${isInMeeting('e')} CROSS JOIN decisions x ON x.id = e.decision
      CROSS JOIN items i ON i.id = x.item
      WHERE ${meetingsOf(group)} AND m.preferred AND +e.person IS NOT NULL AND x.outcome NOT IN ${sqlList(ineffective)}
        AND (x.confirmed_by NOT NULL OR NOT ${isOnlyTitle})
      UNION ALL
      SELECT a.person, m.id, m.date, a.title, a.role, NULL, a.id, NULL, EXISTS (SELECT 1 FROM ballots WHERE attendance = a.id),
        ${isAway}, ${isReviewed}, s.sign
      FROM meetings m CROSS JOIN attendance a ON a.meeting = m.id CROSS JOIN people p ON p.id = a.person
      LEFT JOIN link_presiding s ON s.attendance = a.id
      WHERE ${meetingsOf(group)} AND m.preferred AND (NOT ${isAway} OR a.title NOT NULL)
        AND (a.role IN (SELECT value FROM json_each('${JSON.stringify(officeRoles)}')) OR coalesce(a.title, s.sign) NOT NULL AND a.role <> 'guest')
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
    position: numberOrNull(row.position),
    isAway: row.away === 1,
    isReviewed: row.reviewed === 1,
    votes: row.votes === 1,
    sign: textOrNull(row.sign),
  }));
}

/** Oldest first. */
function appearancesIn(db: DatabaseSync, group: Group): Appearance[] {
  const mentions = mentionTables.map(
    ({ table }) => `UNION ALL SELECT x.person, x.name, m.id, m.date, m.preferred FROM meetings m
      CROSS JOIN ${table} x ON ${isInMeeting('x')}
      WHERE ${meetingsOf(group)} AND +x.attendance IS NULL AND +x.person NOT NULL`,
  );
  const rows = db.prepare(
    `SELECT a.person, a.name, m.id AS meeting, m.date AS date, m.preferred FROM meetings m CROSS JOIN attendance a ON a.meeting = m.id
      WHERE ${meetingsOf(group)} AND +a.person NOT NULL ${mentions.join(' ')} ORDER BY date, meeting, 1`,
  );
  return rows.all(keyOf(group)).map((row) => ({
    person: String(row.person),
    name: String(row.name),
    meeting: String(row.meeting),
    date: textOrNull(row.date),
    isPreferred: row.preferred === 1,
  }));
}

function officeRow(
  id: string,
  term: OfficeTerm,
  listedOn: (person: string) => string[],
  meetings: number,
): OfficeTermRow {
  const { key, sightings, succeeded, given } = term;
  const person = sightings[0]?.person ?? '';
  const election = sightings.find(({ item }) => item !== null);
  const dates = sightings.flatMap(({ date }) => date ?? []);
  const isDuring = (date: string): boolean => date >= (dates[0] ?? '') && date <= (dates.at(-1) ?? '');
  const usual = (field: 'office' | 'role'): string[] => byFrequency(sightings.flatMap((each) => each[field] ?? []));
  // A list may print the chair under the title of all members.
  const titles = usual('office');
  const title = (singleOffices.has(key) && titles.find((each) => keyOfOffice(each, []) === key)) || titles[0];
  return {
    id,
    person,
    office_key: key,
    office: given?.office ?? title ?? null,
    role: usual('role')[0] ?? null,
    basis: election ? 'election' : 'attendance',
    first_date: dates[0] ?? null,
    last_date: dates.at(-1) ?? null,
    meetings,
    meeting: (election ?? sightings[0])?.meeting ?? null,
    item: election?.item ?? null,
    succeeded_on: succeeded,
    confirmed: flag(isConfirmed(term, listedOn(person).filter(isDuring).length)),
    edited: flag(given !== undefined),
  };
}
