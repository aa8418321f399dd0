// What the archive knows of the files that a publisher may have taken back: their meetings, versions and approvals.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { covers, readFileName } from '#catalogue/links/dates/file-names.ts';
import { mayBeOneName } from '#catalogue/versions/comparison.ts';
import { type EarlierVersion, earlierVersions, unorderedVersions } from '#catalogue/versions/lists.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Neighbours } from '#sources/holdings.ts';
import type { TaskContext } from '../archive/context.ts';

interface Meeting {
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
  /** One of the `followers` has a later meeting of its body. If a forerunner has one, it was uploaded by mistake. */
  isFollowed(file: string, place: Neighbours): boolean;
}

const readMeetings = (db: DatabaseSync): Meeting[] =>
  rowsOf(
    db,
    `SELECT d.file_id AS file, coalesce(d.path, d.name) AS path, d.language, d.kind, m.body_id AS bodyId, m.body, m.date,
      m.preferred FROM meetings m JOIN documents d USING (id) ORDER BY m.date`,
  );

/** A take-down does not wait for a check that fails. */
export function unlessOurs(error: unknown): undefined {
  if (!(error instanceof MinutebookError)) throw error;
}

export async function readHeldMeetings({ catalogue, protectAll }: TaskContext): Promise<HeldMeetings> {
  const { checked } = (await protectAll(null).catch(unlessOurs)) ?? {};
  const found = await catalogue
    .read(false, (db) => ({ rows: readMeetings(db), versions: earlierVersions(db), unordered: unorderedVersions(db) }))
    .catch(unlessOurs);
  const documents = Map.groupBy(Object.values(checked ?? {}), ({ file }) => file);
  const meetings = Map.groupBy(found?.rows ?? [], ({ file }) => file);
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
      const isLater = (id: string): boolean => !!last && !!meetings.get(id)?.some((next) => isNextMeeting(last, next));
      return followers.some(isLater) && !forerunners.some(isLater);
    },
  };
}

/** A link that named the later meeting all along has led to a wrong file. */
function isNextMeeting({ date, path, language, kind, bodyId, body }: Meeting, next: Meeting): boolean {
  if (date === null || next.date === null || next.date <= date) return false;
  // A letter or a report is no meeting, unless it is one of a body's series.
  if (kind === 'other' && (next.kind !== kind || body === null || next.body === null)) return false;
  const named = readFileName(path, language).readings.filter(({ month }) => month !== undefined);
  const isNamed = (day: string): boolean => named.some((reading) => covers(reading, day));
  if (isNamed(next.date) && !isNamed(date)) return false;
  if (bodyId !== null && next.bodyId !== null && bodyId !== next.bodyId) return false;
  // A club may never print a body. If only one of the two has none, nothing shows that it is the same.
  return body === null || next.body === null ? bodyId === next.bodyId : mayBeOneName(body, next.body);
}
