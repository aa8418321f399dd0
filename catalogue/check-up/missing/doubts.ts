// Finds the meetings that the archive lacks: a later one approves their minutes, or skips their number.
// In doubt, a meeting is not missing.
import type { DatabaseSync } from 'node:sqlite';
import { covers, type NamedDate, readFileName } from '#catalogue/links/dates/file-names.ts';
import { rules } from '#catalogue/links/rules.ts';
import { isMeeting } from '#catalogue/tables/views.ts';
import { daysBetween, weekdayOf } from '#extractors/text/dates.ts';
import { type Document, documentOf, rowsOf } from '../rows.ts';
import type { Finding } from '../schema.ts';
import { maxDays } from './approvals.ts';
import { countsItself, type Numbered, numberGaps, stepBetween } from './numbers.ts';

/** Any document but an agenda. A failed one has only a name. */
interface Held extends Document {
  readonly path: string;
  readonly language: string | null;
  readonly scope: string | null;
  readonly bodyId: string | null;
  readonly printed: string | null;
  readonly next: string | null;
  readonly number: string | null;
  readonly isMeeting: number | null;
  readonly isUnsure: number;
}

interface Approval {
  /** Of the minutes that are approved. */
  readonly date: string;
  readonly by: Held;
}

export function missingDoubts(db: DatabaseSync): Finding[] {
  const held = rowsOf<Held>(
    db,
    `SELECT d.id, d.name, coalesce(d.path, d.name) AS path, d.language, m.scope, m.body_id AS bodyId, m.date,
        m.document_date AS printed, m.next_meeting AS next, m.number, ${isMeeting('m')} AS isMeeting,
        m.date IS NULL OR m.date_warning NOT NULL OR d.kind = 'other' AS isUnsure
      FROM documents d LEFT JOIN meetings m ON m.id = d.id WHERE d.kind IS NOT 'agenda' ORDER BY m.date, d.id`,
  );
  // The minutes of a joint meeting, or with a misread body, are filed under another body.
  const days = new Set(held.flatMap(({ scope, date, printed }) => [`${scope} ${date}`, `${scope} ${printed}`]));
  const unsure = held.filter(({ isUnsure }) => isUnsure);
  const series = Map.groupBy(held, ({ bodyId, isMeeting }) => (isMeeting ? bodyId : null));
  const nameOf = db.prepare('SELECT name FROM bodies WHERE id = ?');
  const approved = [...Map.groupBy(readApprovals(db, held), ({ by }) => by.bodyId ?? '')].flatMap(
    ([bodyId, approvals]) => {
      const byDate = Map.groupBy(approvals, ({ date }) => date);
      const isMissing = ({ date, by }: Approval): boolean =>
        !days.has(`${by.scope} ${date}`) &&
        fitsSeries(date, series.get(bodyId) ?? [], byDate) &&
        !unsure.some((file) => mayBe(file, bodyId, date));
      return [...byDate.values()].flatMap(([first]): Finding[] => {
        if (!(first && isMissing(first))) return [];
        const about = { body: String(nameOf.get(bodyId)?.name), subjects: [bodyId], dates: [first.date] };
        const key = `${bodyId}/${first.date}`;
        return [
          { kind: 'missing-meeting', key, meetings: 1, ...about, documents: [documentOf(first.by)], action: null },
        ];
      });
    },
  );
  const skipped = skippedNumbers(held, approved).map((gap) => ({
    ...gap,
    body: String(nameOf.get(gap.subjects?.[0] ?? '')?.name),
  }));
  return [...approved, ...skipped];
}

/** A number is not missing if another file may have it: a paper, undated minutes, or those of a body that shares the count. */
function skippedNumbers(held: readonly Held[], approved: readonly Finding[]): Finding[] {
  const isDated = (file: Held): file is Held & Numbered => !!file.isMeeting && file.date !== null;
  const series = Map.groupBy(held.filter(isDated), ({ bodyId }) => bodyId);
  series.delete(null);
  const counted = new Set<Held>([...series.values()].filter(countsItself).flat());
  const others = held.filter((file) => file.number !== null && !counted.has(file));
  return [...series].flatMap(([bodyId, own]) =>
    numberGaps(own).flatMap(({ from, to, numbers }): Finding[] => {
      const isBetween = (date: string): boolean => from.date < date && date < to.date;
      const near = others.filter(({ scope, date }) => scope === to.scope && (date === null || isBetween(date)));
      const names = numbers.filter(
        (number) => !near.some((file) => stepBetween({ ...to, number: file.number }, { ...to, number }) === 0),
      );
      const known = approved.filter(({ subjects, dates }) => subjects?.[0] === bodyId && isBetween(dates?.[0] ?? ''));
      if (names.length <= known.length) return [];
      const about = {
        names,
        subjects: [String(bodyId)],
        dates: [from.date, to.date],
        documents: [from, to].map(documentOf),
      };
      return [{ kind: 'missing-meeting', key: `${from.id} ${to.id}`, meetings: names.length, ...about, action: null }];
    }),
  );
}

const namedDates = new WeakMap<Held, readonly NamedDate[]>();

/** Undated minutes of the body may be those of any day that their name leaves open. An unread file must name the month, and any other the day. */
function mayBe(file: Held, bodyId: string, date: string): boolean {
  const named = namedDates.get(file) ?? readFileName(file.path, file.language ?? 'en').readings;
  namedDates.set(file, named);
  const isOpen = file.date === null && file.isMeeting && [bodyId, null].includes(file.bodyId);
  if (isOpen && named.length === 0) return file.bodyId !== null;
  return named.some((each) => covers(each, date) && (isOpen || (file.language ? each.day : each.month) !== undefined));
}

/** False before the body's first meeting, and if one of its meetings may be the one that is meant. */
function fitsSeries(date: string, series: readonly Held[], approved: ReadonlyMap<string, unknown>): boolean {
  const dates = series.flatMap((meeting) => meeting.date ?? []);
  if (date < (dates[0] ?? date)) return false;
  const isAnnounced = series.some(({ next }) => next === date);
  return !dates.some((other) => {
    const distance = Math.abs(daysBetween(date, other));
    // Minutes that are approved under their own date need no second one.
    if (approved.has(other)) return distance <= 1;
    if (distance < rules.shortestInterval) return true;
    const parts = other.split('-');
    const same = date.split('-').filter((part, at) => part === parts[at]).length;
    const isSwapped = date === [parts[0], parts[2], parts[1]].join('-');
    const isSlip = isSwapped || (same === 2 && distance < maxDays && weekdayOf(date) !== weekdayOf(other));
    return !isAnnounced && (isSlip || distance === rules.shortestInterval);
  });
}

/** Oldest first. */
function readApprovals(db: DatabaseSync, held: readonly Held[]): Approval[] {
  const rows = rowsOf<Record<'meeting' | 'dates', string>>(db, 'SELECT meeting, dates FROM link_approvals');
  const dates = new Map(rows.map((row): [string, string[]] => [row.meeting, JSON.parse(row.dates)]));
  return held.flatMap((by) => dates.get(by.id)?.map((date) => ({ date, by })) ?? []);
}
