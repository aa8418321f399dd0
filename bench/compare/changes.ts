// Compares two readings of the same minutes.
import { type Difference, type FactKind, listDifferences } from '#pipeline/jobs/reextract/differences.ts';
import type { Entry } from '#pipeline/jobs/reextract/facts.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export const measures = [
  'meetings',
  'dates',
  'organisations',
  'attendees',
  'items',
  'decisions',
  'outcomes',
  'elected',
  'movers',
  'sums',
] as const;
export type Measure = (typeof measures)[number];
type List = Exclude<Measure, 'outcomes'>;

export interface ReadMeeting {
  readonly id: string;
  readonly file: string;
  readonly facts: Readonly<Record<List, readonly Entry[]>>;
}

export interface Change extends Difference {
  readonly measure: Measure;
  readonly file: string;
}

export interface Comparison {
  readonly folder: string;
  readonly counts: readonly { measure: Measure; before: number; after: number; differences: number }[];
  readonly changes: readonly Change[];
}

/** Each list, with the fields that pair its entries. */
const lists: readonly [List, FactKind, [string, ...string[]]][] = [
  ['meetings', 'meeting', ['start']],
  ['dates', 'meeting', ['date']],
  ['organisations', 'meeting', ['organization']],
  ['attendees', 'attendance', ['name']],
  ['items', 'item', ['title', 'number']],
  ['decisions', 'decision', ['text', 'operative', 'outcome']],
  ['elected', 'decision', ['name']],
  ['movers', 'vote', ['mover', 'seconder']],
  ['sums', 'decision', ['sum']],
];

/** Decisions are listed by meeting, so that one is still compared when its item is added, divided or lost. */
export function readMeetingOf(
  { id, file, meeting, attendance, items }: MinutesRecord,
  sums: readonly string[],
): ReadMeeting {
  const { date, organization } = meeting;
  const start = `page ${file.part?.firstPage ?? 1}`;
  const facts = {
    meetings: [{ start }],
    dates: date === null ? [] : [{ date }],
    organisations: organization === null ? [] : [{ organization }],
    attendees: attendance.map(({ name, status, role }) => ({ name, status, role })),
    items: items.map(({ title, number, level }) => ({ title, number, level })),
    decisions: items
      .flatMap(({ decisions }) => decisions)
      .map(({ text, operative, outcome }) => ({
        text: singleSpaced(text),
        operative: operative?.map((part) => singleSpaced(part.text)).join(' ') ?? null,
        outcome,
      })),
    elected: items
      .flatMap(({ decisions }) => decisions.flatMap(({ elected = [] }) => elected))
      .map(({ name, office }) => ({ name, office })),
    movers: items.flatMap(({ votes }) => votes.flatMap(({ mover, seconder }) => (mover ? { mover, seconder } : []))),
    sums: sums.toSorted().map((sum) => ({ sum })),
  };
  return { id, file: (file.path ?? file.name) + (file.part ? `, ${start}` : ''), facts };
}

function singleSpaced(text: string): string {
  return text.replaceAll(/\s+/gu, ' ');
}

export function compareReadings(
  folder: string,
  before: readonly ReadMeeting[],
  after: readonly ReadMeeting[],
): Comparison {
  const byId = (meetings: readonly ReadMeeting[]): Map<string, ReadMeeting> =>
    new Map(meetings.map((meeting) => [meeting.id, meeting]));
  const [old, now] = [byId(before), byId(after)];
  const changes = [...byId([...before, ...after]).values()]
    .sort((a, b) => a.file.localeCompare(b.file, 'en', { numeric: true }))
    .flatMap(({ id, file }) =>
      lists.flatMap(([list, kind, fields]) =>
        listDifferences(kind, null, fields, old.get(id)?.facts[list] ?? [], now.get(id)?.facts[list] ?? []).map(
          (difference): Change => ({
            file,
            measure: difference.field === 'outcome' ? 'outcomes' : list,
            ...difference,
          }),
        ),
      ),
    );
  const counts = measures.map((measure) => ({
    measure,
    before: count(before, measure),
    after: count(after, measure),
    differences: changes.filter((change) => change.measure === measure).length,
  }));
  return { folder, counts, changes };
}

function count(meetings: readonly ReadMeeting[], measure: Measure): number {
  return meetings.flatMap(({ facts }) =>
    measure === 'outcomes' ? facts.decisions.filter(({ outcome }) => outcome !== 'unknown') : facts[measure],
  ).length;
}

/** By differences per fact, so that a small archive that breaks comes before a large one that changes a little. */
export function largestFirst(comparisons: readonly Comparison[]): Comparison[] {
  const share = ({ changes, counts }: Comparison): number =>
    changes.length / (counts.reduce((sum, { before, after }) => sum + Math.max(before, after), 0) || 1);
  return comparisons.toSorted((a, b) => share(b) - share(a));
}
