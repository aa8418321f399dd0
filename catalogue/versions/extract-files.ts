// Reads how the files of each meeting with extracts belong together.
import type { DatabaseSync } from 'node:sqlite';
import type { MeetingPart } from '#pipeline/public/protected-store.ts';
import { textOrNull } from '../links/values.ts';

/** By the id of each extract, and of the whole minutes that count beside it. */
export function readMeetingParts(db: DatabaseSync): Map<string, MeetingPart> {
  const rows = db.prepare(
    `SELECT id, meeting_key, part, extract, iif(preferred, NULL, extract_of) AS repeats FROM meetings
      WHERE meeting_key IN (SELECT meeting_key FROM meetings WHERE extract) AND (extract OR part NOT NULL)`,
  );
  return new Map(
    rows.all().map(({ id, meeting_key: key, part, extract, repeats }) => [
      String(id),
      {
        key: String(key),
        part: part === null ? null : Number(part),
        isExtract: extract === 1,
        repeats: textOrNull(repeats),
      },
    ]),
  );
}
