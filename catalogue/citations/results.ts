// The results of the tools that read one meeting, item, case or person. They are generated lazily, because a reply
// takes only one page.
import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { caseThreads } from '../case-thread.ts';
import { documentsNamed, findItem, onlyMatch } from '../lookup.ts';
import { organizationTest } from '../organizations.ts';
import { peopleNamed } from '../person-account.ts';
import { isPassages, passagesSuffix } from '../search/definitions.ts';
import { type FactTable, facts, itemSummary, type Row, select, sourceOf, within } from './facts.ts';
import { documentOf, withFullIds } from './ids.ts';
import { pageTexts } from './text.ts';
import { hiddenMeetingsNote } from './withheld.ts';

export type Results = Generator<object>;

/** The facts of each table as one list. */
const lists = (db: DatabaseSync, tables: readonly FactTable[], condition: string, id: string, parent: Row): object =>
  Object.fromEntries(tables.map((table) => [table, facts(db, table, condition, id).map((row) => within(parent, row))]));

/** Null for a case of one item, which has nothing more to show. */
export const caseOf = (db: DatabaseSync, item: string): unknown =>
  select(
    db,
    'SELECT o.case_id FROM items i JOIN items o ON o.case_id = i.case_id AND o.id <> i.id WHERE i.id = ?',
    item,
  )[0]?.case_id;

interface Wanted {
  readonly id: string;
  readonly organization?: string;
}

function findMeeting(db: DatabaseSync, name: string, { id: typed, organization }: Wanted, advice: string): string {
  const isOwn = organizationTest(db, organization);
  const own = documentsNamed(db, name).filter(({ id }) => isOwn(id));
  return onlyMatch(own, organization ? `meeting of ${organization}` : 'meeting', typed, advice).id;
}

export function* meetingResults(db: DatabaseSync, { text, ...wanted }: Wanted & { text?: boolean }): Results {
  const advice = `Give an id or a file name from search.${hiddenMeetingsNote(db)}`;
  const id = findMeeting(db, wanted.id.replace(/^([0-9a-f]{12,64})\.(?:text|i\d.{0,20})$/, '$1'), wanted, advice);
  const header = `start_time, location, nullif(kind, 'minutes') AS kind, nullif(approval, 'unknown') AS approval,
    nullif(status, 'read') AS status, shelf_mark, nullif(withheld_items, 0) AS withheld_items`;
  yield { meeting: id, ...sourceOf(db, id, [header]) };
  if (!text) {
    const present = facts(db, 'attendance', 'meeting = ?1', id);
    for (const group of Map.groupBy(present, ({ status, page, review }) => [status, page, review].join()).values()) {
      const { status: attendance, page, review } = group[0] ?? {};
      const names = group.map(({ name, party, role }) => [name, party, role].filter(Boolean).join(', '));
      yield { attendance, names, page, review };
    }
    yield* facts(db, 'attendance_changes', 'meeting = ?1', id);
  }
  // An extract that counts stands for its whole meeting.
  const items = `SELECT i.id AS item, i.number, i.title FROM meetings own JOIN meetings m USING (meeting_key) JOIN items i ON i.meeting = m.id
    WHERE own.id = ? AND (m.id = own.id OR own.part NOT NULL AND m.part NOT NULL) ORDER BY m.part, i.position`;
  for (const row of select(db, items, id))
    if (text) yield* headed(row, pageTexts(db, String(row.item)));
    else yield itemSummary(db, String(row.item));
  for (const attachment of facts(db, 'attachments', 'meeting = ?1 AND +item IS NULL', id)) yield { attachment };
  const outside = pageTexts(db, id + passagesSuffix);
  if (outside.length > 0) yield* headed({ item: id + passagesSuffix }, outside);
}

/** Texts of which the first says whose they are. */
export function* headed(head: object, [first, ...more]: readonly object[]): Results {
  yield { ...head, ...first };
  yield* more;
}

export function* itemResults(db: DatabaseSync, wanted: Wanted): Results {
  const name = documentOf(wanted.id);
  const document = findMeeting(db, name, wanted, 'Give an id from search.');
  if (isPassages(wanted.id)) {
    const item = document + passagesSuffix;
    return yield* headed({ item, ...sourceOf(db, document) }, pageTexts(db, item));
  }
  const id = findItem(db, document, wanted.id.slice(name.length + 1).replace(/^(i\d{1,6})\..{1,20}/, '$1'));
  const [texts, [item = {}]] = [pageTexts(db, id), facts(db, 'items', 'id = ?1', id)];
  const ballots = select(
    db,
    `SELECT v.position AS vote, "option", group_concat(coalesce(name, party), ', ') AS names
      FROM votes v JOIN ballots b ON b.vote = v.id WHERE v.item = ? GROUP BY 1, 2`,
    id,
  );
  yield {
    ...sourceOf(db, id),
    ...itemSummary(db, id, texts.map(({ text }) => text).join(' ')),
    case: caseOf(db, id),
    ...select(db, 'SELECT parent FROM items WHERE id = ?', id)[0],
    ballots,
    ...lists(db, ['history', 'referrals', 'actions', 'attachments'], 'item = ?1', id, item),
  };
  yield* texts;
  for (const sub of facts(db, 'items', 'parent = ?1', id)) yield { sub_item: within(item, sub) };
}

const noLaterMention =
  'No later mention was found. The matter may have come back under another title, or in missing minutes.';

export function* caseResults(db: DatabaseSync, { id: number, organization }: Wanted): Results {
  const threads = caseThreads(db, withFullIds(db, number), organization);
  if (threads.length === 0) throw new MinutebookError('bad_args', `No case has the number ${number}. Try search.`);
  for (const { steps, id, ...thread } of threads) {
    yield { case: id, ...thread };
    for (const { item, open } of steps)
      yield {
        ...sourceOf(db, item),
        ...itemSummary(db, item),
        ...lists(db, ['history', 'referrals'], 'item = ?1', item, {}),
        note: open && noLaterMention,
      };
  }
}

export function* personResults(
  db: DatabaseSync,
  { name, organization }: { name: string; organization?: string },
): Results {
  const { people } = peopleNamed(db, name, organization);
  if (people.length === 0) throw new MinutebookError('bad_args', `No person matches ${name}. Try the surname alone.`);
  for (const { ballots, dissent: _dissent, links: _links, offices, names, confirmed, ...person } of people)
    yield {
      ...person,
      names: names.filter((each) => each !== person.name),
      uncertain: !confirmed,
      offices: offices.map(({ office, role, body, firstDate, lastDate, item, document, confirmed }) => ({
        ...{ office: office ?? role, body: body !== person.body && body, firstDate, lastDate },
        ...{ source: item ?? document, uncertain: !confirmed },
      })),
      yes_votes: ballots.filter(({ option }) => option === 'yes').length || null,
    };
  const ballots = `SELECT "option", nullif(basis, 'explicit') AS basis, item, title, date, vote FROM voting_record
    WHERE person = ? AND "option" <> 'yes' ORDER BY "option" <> 'no', date DESC, vote`;
  const absences = `SELECT a.id, meeting, date FROM attendance a JOIN meetings m ON m.id = a.meeting AND m.preferred
    WHERE person = ? AND status IN ('absent', 'excused', 'substituted') ORDER BY date DESC, a.id`;
  for (const { id, dissent } of people) {
    const person = people.length > 1 && id;
    for (const { id: fact, item, title, date, outcome, uncertain } of dissent)
      yield { person, item, title, date, outcome, uncertain, dissent: facts(db, 'dissent', 'id = ?1', fact)[0] };
    for (const { vote, ...ballot } of select(db, ballots, id)) {
      const [{ result, quote, page, review } = {}] = facts(db, 'votes', 'id = ?1', String(vote));
      yield { person, ...ballot, result, quote, page, review };
    }
    for (const { id: entry, ...meeting } of select(db, absences, id)) {
      const [{ status, page, review } = {}] = facts(db, 'attendance', 'id = ?1', String(entry));
      yield { person, ...meeting, attendance: status, page, review };
    }
  }
}

/** The names alone, since their columns and notes are long. */
export function tableResults(db: DatabaseSync, { name }: { name?: string }): object[] {
  const overview = `SELECT type, group_concat(place, ' ') AS names FROM column_notes JOIN sqlite_schema ON name = place
    WHERE "column" = '' GROUP BY type ORDER BY type DESC`;
  if (!name) return select(db, overview);
  const notes = `SELECT c.name, concat_ws('; ', n.note, 'refers to ' || f."table") AS note FROM pragma_table_info(?1) c
    LEFT JOIN column_notes n ON n.place = ?1 AND n."column" = c.name
    LEFT JOIN pragma_foreign_key_list(?1) f ON f."from" = c.name ORDER BY c.cid`;
  const columns = select(db, notes, name.toLowerCase()).map((row) => [row.name, row.note].filter(Boolean).join(': '));
  if (columns.length === 0)
    throw new MinutebookError('bad_args', `There is no table ${name}. Omit the name to list them.`);
  const [table] = select(db, `SELECT note FROM column_notes WHERE place = ? AND "column" = ''`, name.toLowerCase());
  return [{ ...table, columns }];
}
