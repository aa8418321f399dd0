// Summarises a catalogue: bodies, years, pages, coverage, grades and failures.
import type { DatabaseSync } from 'node:sqlite';
import type { MissingMeeting } from '#schemas/missing-meeting.ts';
import { heldMeetings } from './check-up/rows.ts';
import { type ArchiveCounts, archiveCountsOf, preferredCounts } from './counts.ts';
import { numberOrNull, textOrNull } from './links/values.ts';
import { withinOrganization } from './organizations.ts';
import { isGraded, isMeeting } from './tables/views.ts';

/** How often something occurs. */
export interface Count {
  readonly name: string;
  readonly count: number;
}

export interface BodyCount {
  readonly id: string;
  readonly organization: string | null;
  readonly name: string;
  readonly meetings: number;
  readonly items: number;
  readonly decisions: number;
  readonly people: number;
  readonly firstDate: string | null;
  readonly lastDate: string | null;
}

export interface Statistics {
  readonly counts: ArchiveCounts;
  /** Rows by table, with each meeting and its facts counted once. */
  readonly rows: Readonly<Record<string, number>>;
  /** The decisions that are not procedure or steps. */
  readonly business: number;
  /** Drafts, copies and extracts whose facts are not counted. */
  readonly superseded: number;
  readonly documents: readonly Count[];
  readonly pages: {
    readonly all: number;
    readonly text: number;
    readonly ocr: number;
    readonly mixed: number;
    readonly blank: number;
    readonly failed: number;
  };
  readonly coverage: { readonly characters: number; readonly assigned: number };
  readonly grades: readonly Count[];
  readonly languages: readonly Count[];
  /** Dated meetings by year, including empty years between the first and the last. */
  readonly years: readonly Count[];
  readonly outcomes: readonly Count[];
  readonly issues: readonly Count[];
  readonly failures: readonly Count[];
  /** With most meetings first. */
  readonly bodies: readonly BodyCount[];
  readonly meetingsWithoutBody: number;
  readonly meetingsWithoutDate: number;
  readonly missingMeetings?: readonly MissingMeeting[];
}

/** The longest span in which empty years are filled in. A more distant date is probably an extraction error. */
const longestGap = 20;

export function statisticsOf(db: DatabaseSync, organization?: string): Statistics {
  const within = withinOrganization(db, organization);
  const own = (table: string, column: string): string =>
    within ? `(SELECT * FROM ${table} WHERE ${column} IN (SELECT id FROM documents))` : table;
  const decisions = own('decisions_with_meeting', 'meeting');
  const one = (sql: string): number => numberOrNull(db.prepare(within + sql).get()?.n) ?? 0;
  const counts = (column: string, table: string): Count[] =>
    countsOf(
      db,
      `${within}SELECT ${column} AS name, count(*) AS count FROM ${table} WHERE ${column} IS NOT NULL GROUP BY 1`,
    );
  const pages = (column: string): number => one(`SELECT sum(${column}) AS n FROM documents`);
  return {
    counts: archiveCountsOf(db, organization),
    rows: preferredCounts(db, organization),
    business: one(`SELECT count(*) AS n FROM ${decisions} WHERE kind = 'business'`),
    superseded: one('SELECT count(*) AS n FROM meetings WHERE NOT preferred'),
    documents: counts('status', 'documents'),
    pages: {
      all: pages('pages'),
      text: pages('text_pages'),
      ocr: pages('ocr_pages'),
      mixed: pages('mixed_pages'),
      blank: pages('blank_pages'),
      failed: pages('failed_pages'),
    },
    coverage: { characters: pages('characters'), assigned: pages('characters_assigned') },
    grades: counts('grade', `(SELECT grade FROM documents d WHERE ${isGraded('d')})`),
    languages: counts('language', 'documents'),
    years: withGaps(counts('substr(date, 1, 4)', `(SELECT m.date FROM ${heldMeetings})`)),
    outcomes: counts('outcome', decisions),
    issues: counts('code', own('issues', 'document')),
    failures: counts('code', own('failures', 'document')),
    bodies: bodyCounts(db, organization),
    meetingsWithoutBody: one(`SELECT count(*) AS n FROM ${heldMeetings} WHERE m.body_id IS NULL`),
    meetingsWithoutDate: one(`SELECT count(*) AS n FROM ${heldMeetings} WHERE m.date IS NULL`),
  };
}

function countsOf(db: DatabaseSync, sql: string): Count[] {
  return db
    .prepare(`${sql} ORDER BY count DESC, name`)
    .all()
    .map(({ name, count }) => ({ name: String(name), count: Number(count) }));
}

function withGaps(years: readonly Count[]): Count[] {
  const sorted = years.toSorted((one, other) => (one.name < other.name ? -1 : 1));
  return sorted.flatMap((year, at) => {
    const before = Number(sorted[at - 1]?.name ?? Number(year.name) - 1);
    const gap = Number(year.name) - before - 1;
    const empty = gap > 0 && gap <= longestGap ? gap : 0;
    return [...Array.from({ length: empty }, (_, index) => ({ name: String(before + index + 1), count: 0 })), year];
  });
}

export function bodyCounts(db: DatabaseSync, organization?: string): BodyCount[] {
  const rows = db.prepare(
    `${withinOrganization(db, organization)}SELECT b.id, b.organization, b.name, count(*) FILTER (WHERE ${isMeeting('m')}) AS meetings,
      min(m.date) AS first, max(m.date) AS last,
      sum((SELECT count(*) FROM items i WHERE i.meeting = m.id)) AS items,
      sum((SELECT count(*) FROM items i JOIN decisions x ON x.item = i.id WHERE i.meeting = m.id)) AS decisions,
      (SELECT count(*) FROM people p WHERE p.body_id = b.id) AS people
      FROM bodies b JOIN meetings m ON m.body_id = b.id AND m.part NOT NULL GROUP BY b.id ORDER BY meetings DESC, b.id`,
  );
  return rows.all().map((row) => ({
    id: String(row.id),
    organization: textOrNull(row.organization),
    name: String(row.name),
    meetings: Number(row.meetings),
    items: Number(row.items),
    decisions: Number(row.decisions),
    people: Number(row.people),
    firstDate: textOrNull(row.first),
    lastDate: textOrNull(row.last),
  }));
}
