// Finds doubts about dates: missing, inferred and contradicted ones, two meetings on one day, and gaps in a series.
import type { DatabaseSync } from 'node:sqlite';
import { daysBetween } from '#extractors/text/dates.ts';
import { isOtherYear } from '../links/dates/evidence.ts';
import { arrivalOf } from '../versions/tables.ts';
import { numberGaps, stepBetween } from './missing/numbers.ts';
import { type Document, documentOf, heldMeetings, rowsOf } from './rows.ts';
import type { Finding } from './schema.ts';

interface Meeting extends Document {
  readonly bodyId: string | null;
  readonly body: string | null;
  /** 1 if a person gave the date. */
  readonly given: number | null;
  readonly inferred: number;
  readonly printed: string | null;
  readonly warning: string | null;
  readonly number: string | null;
  readonly sameDayAs: string | null;
  readonly isBackdated: number;
  /** The dates of the body's meetings before and after it in the same file. */
  readonly before: string | null;
  readonly after: string | null;
}

type Dated = Meeting & { readonly date: string };

/** A series needs this many days with a meeting to show how often the body meets. */
const minSeries = 8;
/** A gap is longer than a summer recess, and this many times the usual interval. */
const gap = { days: 120, intervals: 2.5 } as const;
/** Days between a series and a single meeting from which its date is in doubt, and not the meetings between. */
const outlierDays = 3 * 365;
/** Inferred dates that a person is asked to check at once. */
const datesAtOnce = 10;

/** The meetings that came to a reused address or path after one with a later date. Uploads have only a name. */
const backdatedSql = `SELECT id FROM (SELECT m.id, m.date, lag(m.date) OVER (PARTITION BY a.place, m.body_id ORDER BY ${arrivalOf('d')}, a.time) AS before
    FROM ${heldMeetings} JOIN link_arrivals a ON a.file = d.id AND a.kind IN ('import', 'queue') AND a.place <> a.name)
  WHERE date < before`;

export function dateDoubts(db: DatabaseSync): Finding[] {
  const meetings = rowsOf<Meeting>(
    db,
    `SELECT m.id, d.name, m.date, m.number, m.body_id AS bodyId, b.name AS body, m.date_inferred AS inferred,
      m.date_source IN ('metadata', 'correction') AND m.date = m.document_date AS given,
      m.document_date AS printed, m.date_warning AS warning, m.same_day_as AS sameDayAs,
      m.id IN (${backdatedSql}) AS isBackdated,
      lag(m.date) OVER file AS before, lead(m.date) OVER file AS after
      FROM ${heldMeetings} LEFT JOIN bodies b ON b.id = m.body_id
      WINDOW file AS (PARTITION BY d.file_id, m.body_id ORDER BY d.first_page, d.last_page, m.date) ORDER BY m.date, m.id`,
  );
  const byId = new Map(meetings.map((meeting) => [meeting.id, meeting]));
  return [...Map.groupBy(meetings, ({ bodyId }) => bodyId)].flatMap(([bodyId, own]) => {
    const dated = own.filter((meeting): meeting is Dated => meeting.date !== null);
    const { outliers, gaps } = bodyId === null ? { outliers: [], gaps: [] } : breaksIn(dated);
    return [
      ...own.filter(({ date }) => date === null).map((meeting) => dateDoubt('missing-date', meeting)),
      ...dated.flatMap((meeting) => conflictDoubts(meeting, outliers.includes(meeting))),
      ...dated.flatMap((meeting) => sameDayDoubts(meeting, byId.get(meeting.sameDayAs ?? ''))),
      ...inferenceDoubts(dated.filter(({ inferred, given, warning }) => inferred && !given && warning === null)),
      ...gaps,
    ];
  });
}

function dateDoubt(kind: Finding['kind'], meeting: Meeting): Finding {
  const { id, date, body } = meeting;
  const dates = date === null ? [] : [date];
  return { kind, key: `${id} ${date}`, meetings: 1, body, dates, documents: [documentOf(meeting)], action: 'date' };
}

function conflictDoubts(meeting: Dated, isOutlier: boolean): Finding[] {
  const { date, given, inferred, printed, warning, before, after } = meeting;
  if (given) return [];
  // If it is not inferred, the document prints both dates, and the file's name has chosen. Two years are a misprint.
  if (warning !== null && printed !== null && printed !== date)
    return inferred || isOtherYear(printed, date)
      ? [{ ...dateDoubt('overruled-date', meeting), dates: [date, printed], suggestions: [date, printed] }]
      : [];
  const isOutOfOrder = before !== null && after !== null && before <= after && (date < before || date > after);
  const reason =
    warning ??
    (meeting.isBackdated ? 'it took the place of minutes with a later date' : null) ??
    (isOutOfOrder ? 'it is out of order in its file' : isOutlier ? 'it is years from the other meetings' : null);
  return reason === null ? [] : [{ ...dateDoubt('doubtful-date', meeting), reason }];
}

/** Either may be misdated, so the answer goes to the one whose date has a warning, if only one has. */
function sameDayDoubts(meeting: Dated, other: Meeting | undefined): Finding[] {
  if (other === undefined) return [];
  const pair = other.warning !== null && meeting.warning === null ? [other, meeting] : [meeting, other];
  // A file that may have replaced another can have another date.
  const dates = [...new Set(pair.flatMap(({ date }) => date ?? []))];
  return [{ ...dateDoubt('same-day', meeting), meetings: 2, dates, documents: pair.map(documentOf) }];
}

function inferenceDoubts(meetings: readonly Dated[]): Finding[] {
  return meetings.flatMap(({ body }, at): Finding[] => {
    if (at % datesAtOnce > 0) return [];
    const documents = meetings.slice(at, at + datesAtOnce).map(documentOf);
    const key = documents.map(({ id, date }) => `${id} ${date}`).join();
    return [{ kind: 'inferred-dates', key, meetings: documents.length, body, documents, action: 'confirm' }];
  });
}

/** Takes the meetings of one body in order. Three quarters of its intervals are at most the usual one. */
function breaksIn(meetings: readonly Dated[]): { outliers: Dated[]; gaps: Finding[] } {
  const intervals = meetings.flatMap((to, at) => {
    const from = meetings[at - 1];
    return from && from.date !== to.date ? [{ from, to, days: daysBetween(from.date, to.date) }] : [];
  });
  if (intervals.length + 1 < minSeries) return { outliers: [], gaps: [] };
  const usual = intervals.map(({ days }) => days).sort((one, other) => one - other)[
    Math.floor(0.75 * intervals.length)
  ];
  const long = intervals.filter(({ days }) => days > Math.max(gap.days, gap.intervals * (usual ?? days)));
  const outliers = long.flatMap(({ from, to, days }) =>
    days < outlierDays ? [] : [from, to].filter((end) => end === meetings[0] || end === meetings.at(-1)),
  );
  // The numbers of two meetings say better than their dates how many lie between them.
  const counted = new Set(numberGaps(meetings).map(({ to }) => to));
  const gaps = long
    .filter(({ from, to }) => !counted.has(to) && stepBetween(from, to) !== 1)
    .filter(({ from, to }) => !outliers.includes(from) && !outliers.includes(to))
    .map(
      ({ from, to, days }): Finding => ({
        kind: 'gap',
        key: `${from.id} ${to.id}`,
        meetings: Math.round(days / (usual ?? days)) - 1,
        body: from.body,
        dates: [from.date, to.date],
        documents: [from, to].map(documentOf),
        action: null,
      }),
    );
  return { outliers, gaps };
}
