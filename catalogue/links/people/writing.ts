// Writes the people of a body, and links attendance, votes, dissent and elections to them.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { lowConfidence } from '../../../extractors/confidence/low-confidence.ts';
import { printedInitials } from '../../../extractors/parse/people/person-finder.ts';
import { maskedName } from '../../../schemas/redacted-text.ts';
import { replaceRows } from '../../inserts.ts';
import { type PersonRow, people as peopleTable } from '../../tables/meetings.ts';
import { formerBodyIds } from '../bodies/former-ids.ts';
import { jointReason } from '../bodies/joint.ts';
import { editPeople, type Person, printedName, removalTest } from '../edits/people.ts';
import type { LinkEdit } from '../edits/repository.ts';
import { byFrequency } from '../frequency.ts';
import { rules } from '../rules.ts';
import { isScannedPage } from '../signature.ts';
import { textOrNull } from '../values.ts';
import type { Entry } from './drafts.ts';
import { type Group, isInMeeting, keyOf, meetingsOf, peopleOf } from './group.ts';
import { linkPeople } from './linking.ts';
import { entriesOfMentions } from './mentions.ts';
import { meetingCount } from './periods.ts';
import { confirmedEntries, type Roster, rosterOf } from './roster.ts';
import { runTogether } from './run-together.ts';
import { writeImpliedAttendance, writeRoster } from './term-writing.ts';

type Row = Record<string, SQLOutputValue>;

/** The tables that name people, besides attendance. */
export const mentionTables = [
  {
    table: 'ballots',
    owner: 'vote',
    mention: 'voter',
    party: 'x.party',
    isPerson: `NOT x.whole_party AND x.name <> '${maskedName}'`,
  },
  { table: 'dissent', owner: 'decision', mention: 'voter', party: 'x.party', isPerson: 'x.name IS NOT NULL' },
  { table: 'elections', owner: 'decision', mention: 'elected', party: 'NULL', isPerson: 'true' },
] as const;

/** The columns of `votes` that name a person. */
export const proposers = ['mover', 'seconder'] as const;

const isCast = `x."option" IN ('yes', 'no', 'abstain')`;

/** Length of the document id prefix in the id of a person without a body. */
const idDigits = 12;

/** Every attendance entry with a name gets a person unless a user removed the name, so that no other document can take one away. */
export function writePeople(db: DatabaseSync, group: Group, edits: readonly LinkEdit[]): void {
  const rows = db
    .prepare(
      `SELECT a.id, a.meeting, m.date, a.name, a.verbatim, a.party, a.role, a.title, a.status, a.confidence, a.confirmed_by, a.person, a.person_reason, a.confirmed,
        ${isScannedPage('a.page')} AS scanned,
        EXISTS (SELECT 1 FROM ballots x WHERE x.attendance = a.id AND ${isCast}) AS voted,
        m.classification IS 'joint' OR m.body_reason IS '${jointReason}'
          OR EXISTS (SELECT 1 FROM meeting_bodies WHERE meeting = m.id AND position > 1) AS joint
        FROM attendance a
        JOIN meetings m ON m.id = a.meeting WHERE ${meetingsOf(group)} AND a.name <> '${maskedName}'
        ORDER BY m.date, m.id, a.position`,
    )
    .all(keyOf(group));
  const isRemoved = removalTest(edits);
  const listed = rows.map((row) =>
    Object.assign(entryOf(row), {
      confidence: Number(row.confidence),
      isConfirmed: row.confirmed_by === 'person',
      role: String(row.role),
      title: textOrNull(row.title),
      status: String(row.status),
      initials: printedInitials(String(row.verbatim)),
      isJoint: row.joint === 1,
      hasVoted: row.voted === 1,
    }),
  );
  const kept = listed.filter((entry) => !isRemoved(entry));
  const unlisted = mentionRows(db, group, []);
  const halves = runTogether(kept, unlisted.map(mentionOf), edits);
  const attendance = kept.flatMap((entry) => halves.get(entry) ?? entry);
  const joined = Array.from(halves.keys(), ({ id }) => id);
  const mentionedIn = joined.length > 0 ? mentionRows(db, group, joined) : unlisted;
  const mentions = new Map(mentionedIn.map((row) => [mentionOf(row), row]));
  const entryFor = entriesOfMentions(
    [...mentions.keys()].filter((entry) => !isRemoved(entry)),
    attendance,
    edits,
  );
  const linked = linkPeople([...new Set([...attendance, ...entryFor.values()])]);
  const formerIds = group.body_id !== null && edits.length > 0 ? formerBodyIds(db, group.body_id) : [];
  const edited = editPeople(group.body_id ?? `-/${keyOf(group).slice(0, idDigits)}`, linked, edits, formerIds);
  const voting = votingAttendees(db, group);
  const voters = new Set([
    ...attendance.filter(({ id }) => voting.has(id)),
    ...[...entryFor].flatMap(([{ mention }, entry]) => (mention === 'elected' ? [] : entry)),
  ]);
  const ballots = [...attendance, ...entryFor.keys()].filter(({ hasVoted }) => hasVoted);
  const roster = rosterOf(edited, attendance, voters, new Set(ballots.map((each) => entryFor.get(each) ?? each)));
  const people = edited.filter((person) => !roster.unknown.has(person));
  const links = new Map(
    people.flatMap(({ id, entries }) => entries.map(({ entry, reason }) => [entry, { id, reason }])),
  );
  const personOf = (mention: Entry): string | null => links.get(entryFor.get(mention) ?? mention)?.id ?? null;
  const mentioned = Map.groupBy(mentions.keys(), personOf);
  replaceRows(
    db,
    peopleTable,
    db.prepare(`SELECT * FROM people p WHERE ${peopleOf(group)}`).all(keyOf(group)),
    people.map((person) => personRow(group, person, mentioned.get(person.id) ?? [], roster)),
  );
  const update = db.prepare('UPDATE attendance SET person = ?, person_reason = ?, confirmed = ? WHERE id = ?');
  const confident = new Set<Entry>(attendance.filter(({ confidence = 0 }) => confidence >= lowConfidence));
  const confirmed = confirmedEntries(roster, confident);
  for (const [at, whole] of listed.entries()) {
    const [entry = whole] = halves.get(whole) ?? [];
    const { id = null, reason = 'removed by a user' } = links.get(entry) ?? {};
    const [old, isConfirmed] = [rows[at], Number(confirmed.has(entry))];
    if (old?.person !== id || old.person_reason !== reason || old.confirmed !== isConfirmed)
      update.run(id, reason, isConfirmed, entry.id);
  }
  writeMentions(
    db,
    group,
    Array.from(mentions, ([mention, row]) => ({ row, person: personOf(mention) })),
    joined,
  );
  const seconds = Array.from(halves.values(), ([, second]) => second);
  writeImpliedAttendance(db, group, { attendance, seconds, ballots }, personOf);
  writeRoster(db, group, roster);
}

function writeMentions(
  db: DatabaseSync,
  group: Group,
  links: readonly { row: Row; person: string | null }[],
  joined: readonly string[],
): void {
  for (const [target, own] of Map.groupBy(links, ({ row }) => String(row.target))) {
    const [table, column] = target.split('.');
    const proposer = proposers.find((name) => column === `${name}_person`);
    const rows = proposer ? `${proposer} = :name AND id > :meeting || '.' AND id < :meeting || '/'` : 'id = :id';
    const update = db.prepare(`UPDATE ${table} SET ${column} = :person WHERE ${rows}`);
    update.setAllowUnknownNamedParameters(true);
    for (const { row, person } of own) if (row.person !== person) update.run({ ...row, person });
  }
  for (const { table } of mentionTables)
    db.prepare(
      `UPDATE ${table} SET person = (SELECT person FROM attendance WHERE id = ${table}.attendance)
        WHERE rowid IN (SELECT x.rowid FROM meetings m CROSS JOIN attendance a ON a.meeting = m.id
          CROSS JOIN ${table} x ON x.attendance = a.id WHERE ${meetingsOf(group)} AND x.person IS NOT a.person
            AND a.id NOT IN (SELECT value FROM json_each(?2)))`,
    ).run(keyOf(group), JSON.stringify(joined));
}

/**
 * The names that the record matched to no attendance entry, or to one of those that have `joined` two people. `target` is
 * the column that holds their person. One row stands for all motions that a name moves, or seconds, in a meeting.
 */
function mentionRows(db: DatabaseSync, group: Group, joined: readonly string[]): Row[] {
  const selects = [
    ...mentionTables.map(
      ({ table, owner, mention, party, isPerson }) =>
        `SELECT '${table}.person' AS target, '${mention}' AS mention, x.id AS id, m.id AS meeting, m.date AS date, x.name, ${party} AS party, x.person,
          ${isScannedPage('o.page')} AS scanned, ${table === 'ballots' ? isCast : 0} AS voted
          FROM meetings m CROSS JOIN ${table} x ON ${isInMeeting('x')} CROSS JOIN ${owner}s o ON o.id = x.${owner}
          WHERE (+x.attendance IS NULL OR +x.attendance IN (SELECT value FROM json_each(?2))) AND ${isPerson} AND ${meetingsOf(group)}`,
    ),
    ...proposers.map(
      (column) =>
        `SELECT 'votes.${column}_person', 'mover', min(x.id), m.id, m.date, x.${column}, NULL, x.${column}_person, ${isScannedPage('x.page')}, 0
          FROM meetings m CROSS JOIN votes x ON ${isInMeeting('x')} WHERE x.${column} <> '${maskedName}' AND ${meetingsOf(group)}
          GROUP BY m.id, x.${column}`,
    ),
  ];
  return db
    .prepare(`${selects.join(' UNION ALL ')} ORDER BY date, id, target`)
    .all(keyOf(group), JSON.stringify(joined));
}

/** The ids of the attendance entries to which the records link a ballot. */
function votingAttendees(db: DatabaseSync, group: Group): Set<unknown> {
  const rows = db.prepare(
    `SELECT a.id FROM meetings m CROSS JOIN attendance a ON a.meeting = m.id
      WHERE ${meetingsOf(group)} AND EXISTS (SELECT 1 FROM ballots WHERE attendance = a.id)`,
  );
  return new Set(rows.all(keyOf(group)).map(({ id }) => id));
}

function entryOf(row: Row): Entry {
  return {
    id: String(row.id),
    meeting: String(row.meeting),
    date: textOrNull(row.date),
    name: String(row.name),
    party: textOrNull(row.party),
    isScanned: row.scanned === 1,
  };
}

function mentionOf(row: Row): Entry {
  const { mention } = row;
  return Object.assign(entryOf(row), {
    mention: mention === 'voter' || mention === 'elected' ? mention : 'mover',
    hasVoted: row.voted === 1,
  } as const);
}

function personRow(
  group: Group,
  person: Person,
  mentions: readonly Entry[],
  { terms, unconfirmed }: Roster,
): PersonRow {
  const { id, entries, name = printedName(entries), across, isLinked } = person;
  const all = [...new Set([...entries.map(({ entry }) => entry), ...mentions])];
  const dates = all.flatMap(({ date }) => date ?? []).sort();
  const withParty = all.filter(({ party }) => party !== null);
  // Letters after the name in one of many meetings are more likely a neighbour's employer than a party.
  const isStray = meetingCount(withParty) === 1 && meetingCount(all) > 2 * rules.series;
  return {
    id,
    ...group,
    name,
    names: JSON.stringify([...new Set([name, ...byFrequency(all.map((entry) => entry.name))])]),
    parties: JSON.stringify(isStray ? [] : byFrequency(withParty.flatMap(({ party }) => party ?? []))),
    first_date: dates[0] ?? null,
    last_date: dates.at(-1) ?? null,
    across: across ?? null,
    ambiguous: isLinked ? 0 : 1,
    member: terms.has(person) ? 1 : 0,
    confirmed: unconfirmed.has(person) ? 0 : 1,
  };
}
