// What the archive knows of the files that a publisher may have taken back: their meetings, versions and approvals.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { covers, type NamedDate, readFileName } from '#catalogue/links/dates/file-names.ts';
import { mayBeOneName } from '#catalogue/versions/comparison.ts';
import { haveOneBusiness } from '#catalogue/versions/judge.ts';
import { type EarlierVersion, earlierVersions, unorderedVersions } from '#catalogue/versions/lists.ts';
import { versionFinder } from '#catalogue/versions/reading.ts';
import { arrivalOf } from '#catalogue/versions/tables.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { HeldFile, Neighbours } from '#sources/holdings.ts';
import type { TaskContext } from '../archive/context.ts';

interface Meeting {
  readonly id: string;
  readonly key: string;
  readonly arrival: string;
  readonly file: string;
  readonly path: string;
  readonly language: string;
  readonly kind: string;
  readonly bodyId: string | null;
  readonly body: string | null;
  readonly date: string | null;
  readonly preferred: number;
}

/** Each function takes the id of a file. */
export interface HeldMeetings {
  /** Those of one meeting come newest first. `successorArrival` is when the last version came. */
  readonly versions: readonly (EarlierVersion & { readonly successorArrival: string; readonly isUnordered: boolean })[];
  /** All its documents are earlier versions. */
  isReplaced(file: string): boolean;
  /** None of its documents counts, as that of an agenda does not beside its minutes. */
  isOutdone(file: string): boolean;
  /** Of a file that is marked as taken down: a person has approved it since. */
  isApproved(file: string): boolean;
  /** One of the `followers` has the next meeting of its body, and the file was not clearly uploaded by mistake. */
  isFollowed(file: string, place: Neighbours): boolean;
}

const readMeetings = (db: DatabaseSync): Meeting[] =>
  rowsOf(
    db,
    `SELECT id, m.meeting_key AS key, ${arrivalOf('d')} AS arrival, d.file_id AS file, coalesce(d.path, d.name) AS path, d.language, d.kind, m.body_id AS bodyId, m.body, m.date,
      m.preferred FROM meetings m JOIN documents d USING (id) ORDER BY m.date`,
  );

/** A take-down does not wait for a check that fails. */
export function unlessOurs(error: unknown): undefined {
  if (!(error instanceof MinutebookError)) throw error;
}

/** `absent` are the files that may be asked whether they are followed. */
export async function readHeldMeetings(
  { catalogue, protectAll }: TaskContext,
  absent: readonly HeldFile[],
): Promise<HeldMeetings> {
  const { checked } = (await protectAll(null).catch(unlessOurs)) ?? {};
  const found = await catalogue
    .read(false, (db) => {
      const meetings = Map.groupBy(readMeetings(db), ({ file }) => file);
      const misdated = misdatedFollowers(db, meetings, absent);
      return { meetings, misdated, versions: earlierVersions(db), unordered: unorderedVersions(db) };
    })
    .catch(unlessOurs);
  const documents = Map.groupBy(Object.values(checked ?? {}), ({ file }) => file);
  const meetings = found?.meetings ?? new Map<string, Meeting[]>();
  const unordered = new Set(found?.unordered.flatMap(({ others }) => others.map(({ id }) => id)));
  return {
    versions: (found?.versions ?? []).map((each) => ({
      ...each,
      successorArrival: checked?.[each.successor]?.arrival ?? '',
      isUnordered: unordered.has(each.id),
    })),
    isReplaced: (file) => !!documents.get(file)?.every(({ successor }) => successor),
    isOutdone: (file) => !!meetings.get(file)?.every(({ preferred }) => !preferred),
    isApproved: (file) => !!documents.get(file)?.every(({ isTakenDown }) => !isTakenDown),
    isFollowed(file, { followers, forerunners }) {
      // Without the catalogue nobody can tell, and the next update looks again.
      if (!found) return followers.length > 0;
      const last = meetings.get(file)?.at(-1);
      if (!last) return false;
      const laterIn = (files: readonly string[]): Meeting[] =>
        files.flatMap((id) => meetings.get(id) ?? []).filter((next) => isLater(last, next) && isOfSeries(last, next));
      const [[before], [after]] = [laterIn(forerunners), laterIn(followers)];
      if (before && !(after && fitsBetween(last, before, after))) return false;
      return after !== undefined || followers.some((id) => found.misdated.has(file + id));
    },
  };
}

const isLater = ({ date }: Meeting, next: Meeting): boolean => date !== null && next.date !== null && next.date > date;

/** In another year, its day lies between theirs. */
const fitsBetween = ({ date }: Meeting, { date: from }: Meeting, { date: to }: Meeting): boolean =>
  [from, to].map((day) => `${day?.slice(0, 4)}${date?.slice(4)}`).some((day) => `${from}` < day && day < `${to}`);

const namedDates = ({ path, language }: Meeting): NamedDate[] =>
  readFileName(path, language).readings.filter(({ month }) => month !== undefined);

/**
 * New minutes with other business, at an address that names no date, are the next meeting whatever date they print.
 * Gives the id of each file, followed by that of such a follower.
 */
function misdatedFollowers(
  db: DatabaseSync,
  meetings: Map<string, Meeting[]>,
  files: readonly HeldFile[],
): Set<string> {
  const versionOf = versionFinder(db);
  const isLinked = db.prepare('SELECT 1 FROM link_successions WHERE earlier = ? AND later = ?');
  const isMisdated = (last: Meeting, next: Meeting): boolean =>
    !isLater(last, next) &&
    ![last, next].some(({ kind }) => isPaperKind(kind)) &&
    last.arrival < next.arrival &&
    namedDates(last).length === 0 &&
    isOfSeries(last, next) &&
    !isLinked.get(last.id, next.id) &&
    !haveOneBusiness(versionOf(last.id), versionOf(next.id));
  return new Set(
    files.flatMap(({ id, places }) => {
      const last = meetings.get(id)?.at(-1);
      const followers = places.flatMap((place) => place.followers.flatMap((file) => meetings.get(file) ?? []));
      return followers.flatMap((next) => (last && isMisdated(last, next) ? id + next.file : []));
    }),
  );
}

/** A link that named the later meeting all along has led to a wrong file. */
function isOfSeries(last: Meeting, next: Meeting): boolean {
  const { key, date, kind, bodyId, body } = last;
  // A revision may print another date.
  if (key === next.key) return false;
  // A letter or a report is no meeting, unless it is one of a body's series.
  if (kind === 'other' && (next.kind !== kind || body === null || next.body === null)) return false;
  const isNamed = (day: string | null): boolean => day !== null && namedDates(last).some((named) => covers(named, day));
  if (isNamed(next.date) && !isNamed(date)) return false;
  if (bodyId !== null && next.bodyId !== null && bodyId !== next.bodyId) return false;
  // A club may never print a body. If only one of the two has none, nothing shows that it is the same.
  return body === null || next.body === null ? bodyId === next.bodyId : mayBeOneName(body, next.body);
}
