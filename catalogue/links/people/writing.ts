// Writes the people of a body, and links attendance, votes, dissent and elections to them.
import type { DatabaseSync } from 'node:sqlite';
import { replaceRows } from '#catalogue/inserts.ts';
import { type PersonRow, people as peopleTable } from '#catalogue/tables/meetings.ts';
import { lowConfidence } from '#extractors/confidence/low-confidence.ts';
import { formerBodyIds } from '../bodies/former-ids.ts';
import { editPeople, type Person, printedName, removalTest } from '../edits/people.ts';
import type { LinkEdit } from '../edits/repository.ts';
import { byFrequency } from '../frequency.ts';
import { rules } from '../rules.ts';
import type { Entry } from './drafts.ts';
import { type Group, isInMeeting, keyOf, meetingsOf, peopleOf } from './group.ts';
import { linkPeople } from './linking.ts';
import { entriesOfMentions } from './mentions.ts';
import { meetingCount } from './periods.ts';
import { type Mention, mentionTables, proposers, readAttendance, readMeetings, readMentions } from './reading.ts';
import { confirmedEntries, type Roster, rosterOf } from './roster.ts';
import { runTogether } from './run-together.ts';
import { writeImpliedAttendance, writeRoster } from './term-writing.ts';

/** Length of the document id prefix in the id of a person without a body. */
const idDigits = 12;

/** Every attendance entry with a name gets a person unless a user removed the name, so that no other document can take one away. */
export function writePeople(db: DatabaseSync, group: Group, edits: readonly LinkEdit[]): void {
  const meetings = readMeetings(db, group);
  const listed = readAttendance(db, meetings);
  const isRemoved = removalTest(edits);
  const kept = listed.filter((entry) => !isRemoved(entry));
  const unlisted = readMentions(db, group, meetings, []);
  const halves = runTogether(kept, unlisted, edits);
  const attendance = kept.flatMap((entry) => halves.get(entry) ?? entry);
  const joined = Array.from(halves.keys(), ({ id }) => id);
  const mentions = joined.length > 0 ? readMentions(db, group, meetings, joined) : unlisted;
  const entryFor = entriesOfMentions(
    mentions.filter((entry) => !isRemoved(entry)),
    attendance,
    edits,
  );
  const linked = linkPeople([...new Set([...attendance, ...entryFor.values()])]);
  const formerIds = group.body_id !== null && edits.length > 0 ? formerBodyIds(db, group.body_id) : [];
  const edited = editPeople(group.body_id ?? `-/${keyOf(group).slice(0, idDigits)}`, linked, edits, formerIds);
  const voters = new Set([
    ...kept.filter(({ hasBallot }) => hasBallot).map((entry) => halves.get(entry)?.[0] ?? entry),
    ...[...entryFor].flatMap(([{ mention }, entry]) => (mention === 'elected' ? [] : entry)),
  ]);
  const ballots = [...attendance, ...entryFor.keys()].filter(({ hasVoted }) => hasVoted);
  const roster = rosterOf(edited, attendance, voters, new Set(ballots.map((each) => entryFor.get(each) ?? each)));
  const people = edited.filter((person) => !roster.unknown.has(person));
  const links = new Map<Entry, { id: string; reason: string }>();
  for (const { id, entries } of people) for (const { entry, reason } of entries) links.set(entry, { id, reason });
  const personOf = (mention: Entry): string | null => links.get(entryFor.get(mention) ?? mention)?.id ?? null;
  const mentioned = Map.groupBy(mentions, personOf);
  replaceRows(
    db,
    peopleTable,
    db.prepare(`SELECT * FROM people p WHERE ${peopleOf(group)}`).all(keyOf(group)),
    people.map((person) => personRow(group, person, mentioned.get(person.id) ?? [], roster)),
  );
  const update = db.prepare('UPDATE attendance SET person = ?, person_reason = ?, confirmed = ? WHERE id = ?');
  const confident = new Set<Entry>(attendance.filter(({ confidence = 0 }) => confidence >= lowConfidence));
  const confirmed = confirmedEntries(roster, confident);
  for (const whole of listed) {
    const [entry = whole] = halves.get(whole) ?? [];
    const { id = null, reason = 'removed by a user' } = links.get(entry) ?? {};
    const [old, isConfirmed] = [whole.stored, Number(confirmed.has(entry))];
    if (old.person !== id || old.reason !== reason || old.confirmed !== isConfirmed)
      update.run(id, reason, isConfirmed, entry.id);
  }
  writeMentions(db, group, mentions, personOf, joined);
  const seconds = Array.from(halves.values(), ([, second]) => second);
  writeImpliedAttendance(db, group, { attendance, seconds, ballots }, personOf);
  writeRoster(db, group, roster);
}

function writeMentions(
  db: DatabaseSync,
  group: Group,
  mentions: readonly Mention[],
  personOf: (mention: Entry) => string | null,
  joined: readonly string[],
): void {
  const changed = mentions.filter((mention) => mention.stored !== personOf(mention));
  for (const [target, own] of Map.groupBy(changed, (mention) => mention.target)) {
    const [table, column] = target.split('.');
    const proposer = proposers.find((name) => column === `${name}_person`);
    const rows = proposer ? `${proposer} = :name AND id > :meeting || '.' AND id < :meeting || '/'` : 'id = :id';
    const update = db.prepare(`UPDATE ${table} SET ${column} = :person WHERE ${rows}`);
    update.setAllowUnknownNamedParameters(true);
    for (const mention of own) {
      const { id, name, meeting } = mention;
      update.run({ id, name, meeting, person: personOf(mention) });
    }
  }
  for (const { table } of mentionTables)
    db.prepare(
      `UPDATE ${table} SET person = (SELECT person FROM attendance WHERE id = ${table}.attendance)
        WHERE rowid IN (SELECT x.rowid FROM meetings m CROSS JOIN ${table} x ON ${isInMeeting('x')}
          CROSS JOIN attendance a ON a.id = +x.attendance WHERE ${meetingsOf(group)} AND x.person IS NOT a.person
            AND a.id NOT IN (SELECT value FROM json_each(?2)))`,
    ).run(keyOf(group), JSON.stringify(joined));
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
