// Writes the cases of a scope and the links between its items.
import type { DatabaseSync } from 'node:sqlite';
import { replaceRows } from '../inserts.ts';
import { type CaseRow, cases as casesTable } from '../tables/handling.ts';
import { type CaseItem, type ItemLink, type LinkedCase, linkCases, numberKey } from './cases.ts';
import { type ItemEdit, isDivided, separatedItems } from './edits/matters.ts';
import { mostFrequent } from './frequency.ts';
import { type Destination, findMentioned, type MeetingOnDay, type Mention } from './item-references.ts';
import type { Treatment } from './later-treatment.ts';
import { titleIndex } from './title-index.ts';
import { writeTreatments } from './treatment-writing.ts';
import { dayOrNull, textOrNull } from './values.ts';

interface ScopedItem extends CaseItem, Destination, Treatment {
  readonly date: string | null;
  readonly body: string;
  /** As currently stored. */
  readonly caseId: string | null;
  readonly caseReason: string | null;
}

/** Writes the links between items, then the cases that they and the case numbers make. */
export function writeCases(db: DatabaseSync, scope: string, edits: readonly ItemEdit[]): void {
  unlinkSuperseded(db, scope);
  const items = itemsIn(db, scope);
  const byMeeting = Map.groupBy(items, ({ meeting }) => meeting);
  const links = (['referrals', 'history'] as const).flatMap((table) => writeItemLinks(db, scope, table, byMeeting));
  const separated = separatedItems(edits);
  const all = [...links, ...writeTreatments(db, scope, items, links, edits)].filter(
    ({ from, to }) => !isDivided(separated, from, to),
  );
  const ends = new Set(all.flatMap(({ from, to }) => [from, to]));
  const linked = linkCases(
    items.filter(({ id, caseNumber }) => caseNumber !== null || ends.has(id) || separated.has(id)),
    all,
    separated,
  );
  const old = db.prepare('SELECT * FROM cases WHERE scope = ?').all(scope);
  replaceRows(
    db,
    casesTable,
    old,
    linked.map((found) => caseRow(scope, found)),
  );
  const caseOf = new Map(
    linked.flatMap(({ id, items: members }) => members.map(({ item, reason }) => [item, { id, reason }] as const)),
  );
  const update = db.prepare('UPDATE items SET case_id = ?, case_reason = ? WHERE id = ?');
  for (const item of items) {
    const { id = null, reason = null } = caseOf.get(item) ?? {};
    if (item.caseId !== id || item.caseReason !== reason) update.run(id, reason, item.id);
  }
}

/** Repeats the searches by title that `writeCases` makes most of, because a process keeps their results. */
export function indexTitlesOf(db: DatabaseSync, scope: string): void {
  const items = itemsIn(db, scope).filter(({ day }) => day !== null);
  const rows = db.prepare('SELECT id FROM items WHERE next_reason NOT NULL OR reading NOT NULL').all();
  const followed = new Set(rows.map(({ id }) => id));
  const withTitle = titleIndex(items);
  for (const item of items) if (followed.has(item.id)) withTitle(item);
}

function unlinkSuperseded(db: DatabaseSync, scope: string): void {
  const items = 'SELECT i.id FROM meetings m JOIN items i ON i.meeting = m.id WHERE m.scope = ? AND NOT m.preferred';
  db.prepare(
    `UPDATE items SET case_id = NULL, case_reason = NULL, next_item = NULL, next_reason = NULL WHERE id IN (${items})`,
  ).run(scope);
  for (const [table, { linked }] of Object.entries(mentionTables))
    db.prepare(`UPDATE ${table} SET ${linked} = NULL, link_reason = NULL WHERE item IN (${items})`).run(scope);
}

/** Oldest first. Reading them by meeting spares sorting all of them, and repeating the meeting's columns. */
function itemsIn(db: DatabaseSync, scope: string): ScopedItem[] {
  const meetings = db.prepare(
    `SELECT m.id, m.meeting_key, m.date, m.body, m.body_id, d.language FROM meetings m JOIN documents d ON d.id = m.id
      WHERE m.scope = ? AND m.preferred ORDER BY m.date, m.id`,
  );
  const items = db.prepare(
    'SELECT id, number, title, case_number, case_id, case_reason, reading, measure FROM items WHERE meeting = ? ORDER BY position',
  );
  return meetings.all(scope).flatMap((meeting) => {
    const day = dayOrNull(meeting.date);
    return items.all(String(meeting.id)).map((row) => ({
      id: String(row.id),
      meeting: String(meeting.meeting_key),
      number: textOrNull(row.number),
      title: String(row.title),
      caseNumber: textOrNull(row.case_number),
      date: textOrNull(meeting.date),
      day,
      body: textOrNull(meeting.body) ?? '',
      bodyId: textOrNull(meeting.body_id),
      language: String(meeting.language),
      reading: Number(row.reading),
      measure: textOrNull(row.measure),
      organizationKey: scope,
      caseId: textOrNull(row.case_id),
      caseReason: textOrNull(row.case_reason),
    }));
  });
}

/** The columns in which the two tables of mentions differ. */
const mentionTables = {
  referrals: { linked: 'next_item', number: 'NULL', says: 'referred on' },
  history: { linked: 'earlier_item', number: 'x.item_number', says: 'handled before' },
} as const;

function writeItemLinks(
  db: DatabaseSync,
  scope: string,
  table: keyof typeof mentionTables,
  byMeeting: ReadonlyMap<string, readonly ScopedItem[]>,
): ItemLink[] {
  const { linked, number, says } = mentionTables[table];
  const byDay = meetingsByDay(byMeeting);
  const rows = db.prepare(
    `SELECT x.id, x.item, x.body, x.date, ${number} AS item_number, x.${linked} AS linked, x.link_reason, m.meeting_key
      FROM ${table} x JOIN items i ON i.id = x.item JOIN meetings m ON m.id = i.meeting
      WHERE m.scope = ? ORDER BY m.date, m.id, i.position, x.position`,
  );
  const update = db.prepare(`UPDATE ${table} SET ${linked} = ?, link_reason = ? WHERE id = ?`);
  return rows.all(scope).flatMap((row) => {
    const of = byMeeting.get(String(row.meeting_key))?.find(({ id }) => id === row.item);
    if (of === undefined) return [];
    const mention: Mention = {
      of,
      language: of.language,
      body: textOrNull(row.body),
      ownBody: of.body,
      date: textOrNull(row.date),
      itemNumber: textOrNull(row.item_number),
    };
    const others = (byDay.get(`${of.organizationKey} ${mention.date}`) ?? []).filter(({ id }) => id !== of.meeting);
    const { item, reason } = findMentioned(mention, others);
    if (row.linked !== item || row.link_reason !== reason) update.run(item, reason, String(row.id));
    return item === null ? [] : [{ from: of.id, to: item, reason: `${says}: ${reason}` }];
  });
}

function meetingsByDay(byMeeting: ReadonlyMap<string, readonly ScopedItem[]>): ReadonlyMap<string, MeetingOnDay[]> {
  const meetings = [...byMeeting].flatMap(([id, members]) => {
    const [first] = members;
    if (first === undefined || first.date === null) return [];
    return [{ day: `${first.organizationKey} ${first.date}`, id, body: first.body, items: members }];
  });
  return Map.groupBy(meetings, ({ day }) => day);
}

function caseRow(scope: string, { id, organizationKey, numberKey: key, items }: LinkedCase): CaseRow {
  const printed = items.flatMap(({ item }) =>
    item.caseNumber !== null && numberKey(item.caseNumber) === key ? [item.caseNumber] : [],
  );
  return {
    id,
    scope,
    organization_key: organizationKey,
    number: key === null ? null : mostFrequent(printed, key),
    number_key: key,
    title: items[0]?.item.title ?? '',
  };
}
