// Finds the people with a given name, with their attendance, offices, votes and dissent.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { currentPersonId } from './current-ids.ts';
import { mayStandFor } from './links/name-forms.ts';
import { nameWords } from './links/names.ts';
import { textOrNull } from './links/values.ts';
import { organizationTest } from './organizations.ts';
import { dissentReader, type Office, officeReader, type PersonDissent } from './person-record.ts';
import { shownBodyName } from './tables/meeting-bodies.ts';

export interface AttendanceYear {
  /** Null for meetings without a date. */
  readonly year: string | null;
  readonly meetings: number;
  readonly present: number;
  /** Further meetings, whose entry is doubtful and unreviewed. */
  readonly doubtful: number;
  /** Further meetings of the person's term, which do not say whether the person came. */
  readonly unknown: number;
}

export interface CastBallot {
  readonly date: string | null;
  readonly item: string;
  readonly itemNumber: string | null;
  readonly title: string;
  readonly motion: string | null;
  readonly option: string;
  readonly basis: string;
  readonly result: string | null;
  readonly page: number | null;
}

export interface PersonAccount {
  readonly id: string;
  readonly name: string;
  readonly names: readonly string[];
  readonly parties: readonly string[];
  readonly organization: string | null;
  /** Empty if it is unknown. */
  readonly body: string;
  /** True if the name may stand for several people, such as those in `candidates`. */
  readonly ambiguous: boolean;
  /** False if the name rests on one weak reading. */
  readonly confirmed: boolean;
  readonly candidates: readonly { readonly id: string; readonly name: string }[];
  readonly firstDate: string | null;
  readonly lastDate: string | null;
  /** Ids under which the same person is known in other bodies. */
  readonly elsewhere: readonly string[];
  readonly attendance: readonly AttendanceYear[];
  /** Why entries were linked to this person, and how many of each. */
  readonly links: readonly { readonly reason: string; readonly count: number }[];
  readonly ballots: readonly CastBallot[];
  readonly offices: readonly Office[];
  readonly dissent: readonly PersonDissent[];
}

export interface NamedPeople {
  readonly people: readonly PersonAccount[];
  /** Attendance entries that match the name but could not be linked to one person. */
  readonly unlinked: readonly {
    readonly name: string;
    readonly document: string;
    readonly date: string | null;
    readonly body: string | null;
    readonly reason: string | null;
  }[];
}

/** Matches a person's id, or any spelling that contains all words of `name`. */
export function peopleNamed(db: DatabaseSync, name: string, organization?: string): NamedPeople {
  const isOwn = organizationTest(db, organization);
  const wanted = nameWords(name);
  const fits = (spelling: string): boolean => {
    const words = new Set(nameWords(spelling));
    return wanted.length > 0 && wanted.every((word) => words.has(word));
  };
  const all = db
    .prepare('SELECT id, names FROM people ORDER BY id')
    .all()
    .filter(({ id }) => isOwn(String(id)));
  const current = currentPersonId(db, name);
  const byId = all.filter(({ id }) => id === current);
  const chosen = byId.length > 0 ? byId : all.filter(({ names }) => strings(names).some(fits));
  const summaryOf = summaryReader(db);
  const ballots = db.prepare('SELECT * FROM voting_record WHERE person = ? ORDER BY date, vote');
  return {
    people: chosen.map(({ id }) => {
      const { offices, dissent, ...summary } = summaryOf(String(id));
      return { ...summary, ballots: ballots.all(String(id)).map(ballotOf), offices, dissent };
    }),
    unlinked: byId.length > 0 ? [] : unlinkedNamed(db, fits).filter(({ document }) => isOwn(document)),
  };
}

function unlinkedNamed(db: DatabaseSync, fits: (spelling: string) => boolean): NamedPeople['unlinked'] {
  const rows = db.prepare(
    `SELECT a.name, a.meeting, m.date, ${shownBodyName('m')} AS body, a.person_reason
      FROM attendance a JOIN meetings m ON m.id = a.meeting
      WHERE a.person IN (SELECT id FROM people WHERE ambiguous) ORDER BY m.date, a.id`,
  );
  return rows
    .all()
    .filter((row) => fits(String(row.name)))
    .map((row) => ({
      name: String(row.name),
      document: String(row.meeting),
      date: textOrNull(row.date),
      body: textOrNull(row.body),
      reason: textOrNull(row.person_reason),
    }));
}

type PersonSummary = Omit<PersonAccount, 'ballots'>;

/** Takes a current id. */
export const personSummary = (db: DatabaseSync, id: string): PersonSummary => summaryReader(db)(id);

function summaryReader(db: DatabaseSync): (id: string) => PersonSummary {
  const person = db.prepare(
    `SELECT p.*, b.organization, b.name AS body FROM people p LEFT JOIN bodies b ON b.id = p.body_id WHERE p.id = ?`,
  );
  const elsewhere = db.prepare('SELECT id FROM people WHERE across = ? AND id <> ? ORDER BY id');
  const years = db.prepare(
    'SELECT year, meetings, present, doubtful, unknown FROM attendance_rate WHERE person = ? AND NOT all_doubtful ORDER BY year',
  );
  const links = db.prepare(
    `SELECT person_reason AS reason, count(*) AS count FROM attendance WHERE person = ? GROUP BY 1 ORDER BY 2 DESC, 1`,
  );
  const colleagues = db.prepare('SELECT id, name FROM people WHERE body_id = ? AND NOT ambiguous ORDER BY id');
  const [officesOf, dissentOf] = [officeReader(db), dissentReader(db)];
  return (id) => {
    const row = person.get(id) ?? {};
    const others = row.ambiguous === 1 ? colleagues.all(textOrNull(row.body_id)) : [];
    return {
      id,
      name: String(row.name),
      names: strings(row.names),
      parties: strings(row.parties),
      organization: textOrNull(row.organization),
      body: textOrNull(row.body) ?? '',
      ambiguous: row.ambiguous === 1,
      confirmed: row.confirmed === 1,
      candidates: others
        .map((other) => ({ id: String(other.id), name: String(other.name) }))
        .filter((other) => mayStandFor(String(row.name), other.name)),
      firstDate: textOrNull(row.first_date),
      lastDate: textOrNull(row.last_date),
      elsewhere: elsewhere.all(textOrNull(row.across), id).map((other) => String(other.id)),
      attendance: years.all(id).map(({ year, meetings, present, doubtful, unknown }) => ({
        year: textOrNull(year),
        meetings: Number(meetings),
        present: Number(present),
        doubtful: Number(doubtful),
        unknown: Number(unknown),
      })),
      links: links.all(id).map(({ reason, count }) => ({ reason: String(reason), count: Number(count) })),
      offices: officesOf(id),
      dissent: dissentOf(id),
    };
  };
}

function ballotOf(row: Record<string, unknown>): CastBallot {
  const text = (value: unknown): string | null => (typeof value === 'string' ? value : null);
  return {
    date: text(row.date),
    item: String(row.item),
    itemNumber: text(row.item_number),
    title: String(row.title),
    motion: text(row.motion),
    option: String(row.option),
    basis: String(row.basis),
    result: text(row.result),
    page: typeof row.page === 'number' ? row.page : null,
  };
}

const listOfTexts = z.array(z.string());

function strings(json: unknown): string[] {
  return listOfTexts.parse(JSON.parse(String(json)));
}
