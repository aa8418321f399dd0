// Marks the preferred version of each meeting, and numbers the parts of one that is in several files.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import type { Checked } from '#pipeline/public/protected-store.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { Placement } from '../links/bodies/writing.ts';
import { documentAnchor, type LinkEdit } from '../links/edits/repository.ts';
import { textOrNull } from '../links/values.ts';
import { memoised } from '../memoised.ts';
import { entriesOfMeetings } from '../search/definitions.ts';
import type { Version } from './comparison.ts';
import { linkVersions, soleLink, type VersionLink } from './grouping.ts';
import { replacedReason } from './judge.ts';
import { haveSameVerdicts } from './pairs.ts';
import { type Row, type VersionReader, versionColumns, versionReader } from './reading.ts';
import { type Said, writeSuccessions } from './replacing.ts';
import { storedVersionsIn } from './tables.ts';

export const preference =
  'status_rank, d.failed_pages, 2 * d.ocr_pages > d.pages, d.created_at DESC, d.characters DESC, d.id';

/** Public output has neither arrivals nor folders, and the website no file names. */
function asChecked(row: Row, checked?: Checked): Row {
  const known = checked?.[String(row.id)];
  const isLast = known?.filing !== undefined && !known.part?.isExtract && !isPaperKind(row.kind);
  const facts = {
    is_named_draft: Number(!!known?.isNamedDraft),
    arrival: known?.arrival ?? '',
    is_last: Number(isLast),
  };
  return checked ? { ...row, ...facts } : row;
}

const doubtWarning = 'its file may have replaced that of another meeting';
const sameDayWarning = 'a similar meeting has the same date, but other business';

const written = [
  'superseded_by',
  'meeting_key',
  'version_reason',
  'same_day_as',
  'version_warning',
  'part',
  'extract',
  'extract_of',
];
const writtenColumns = written.map((column) => `m.${column}`).join(', ');

/**
 * Relinks the documents of each affected organization and day, and of the days whose standing wording they show.
 * Returns the placements of the documents that a succession has reached.
 */
export function writeVersions(
  db: DatabaseSync,
  affected: readonly Placement[],
  edits: readonly LinkEdit[],
  checked?: Checked,
  hasSameCandidates = false,
): Placement[] {
  if (affected.length === 0) return [];
  const declared = edits.flatMap((edit) => (edit.subject === 'copy' ? edit.targets : []));
  const areCopies = (...ids: string[]): boolean =>
    declared.some(({ documents }) => ids.every((id) => documents.includes(documentAnchor(id))));
  // Public output lacks the earlier versions.
  const apart = new Set(checked ? [] : storedVersionsIn(db).apart.map((pair) => pair.toSorted().join()));
  const areApart = (...ids: string[]): boolean => apart.has(ids.sort().join());
  const isSettled = checked !== undefined || (hasSameCandidates && haveSameVerdicts(db));
  const reached = isSettled ? [] : writeSuccessions(db, affected, { areCopies, areApart });
  const earlier = db.prepare('SELECT earlier FROM link_successions WHERE is_sure').all();
  const reader = versionReader(
    db,
    earlier.map((row) => String(row.earlier)),
  );
  const replaced = db.prepare(
    'SELECT ?1 AS id UNION SELECT earlier FROM link_successions WHERE later = ?1 AND is_sure',
  );
  const withReplaced = memoised((id) => replaced.all(id).map((row) => String(row.id)));
  const said: Said = {
    areCopies,
    areApart: (one, other) =>
      apart.size > 0 && withReplaced(one).some((own) => withReplaced(other).some((each) => areApart(own, each))),
  };
  const documents = db.prepare(
    `SELECT ${versionColumns}, ${writtenColumns}, d.characters
      FROM meetings m JOIN documents d ON d.id = m.id WHERE +m.scope IS ? AND m.date IS ?
        AND m.id NOT IN (SELECT earlier FROM link_successions WHERE is_sure) ORDER BY ${preference}`,
  );
  const doubts = db.prepare('SELECT later, earlier FROM link_successions WHERE NOT is_sure ORDER BY earlier').all();
  const doubted = new Map(doubts.map(({ later, earlier }) => [later, String(earlier)]));
  const writeLink = linkWriter(db);
  const write = (rows: readonly Row[], isDated: boolean): void => {
    const versionOf = (row: Row): Version => reader.versionOf(asChecked(row, checked));
    const links = rows.length > 1 ? linkVersions(rows.map(versionOf), isDated, said) : null;
    for (const row of rows) {
      const link = links?.get(String(row.id)) ?? soleLink(String(row.id), isPaperKind(row.kind));
      const doubt = link.supersededBy === null ? doubted.get(row.id) : undefined;
      const isAsked = doubt !== undefined && link.rival === null && links?.get(doubt)?.meetingKey !== link.meetingKey;
      writeLink(row, isAsked ? { ...link, rival: doubt } : link, isAsked ? doubtWarning : sameDayWarning);
    }
  };
  for (const [scope, date] of daysOf([...affected, ...reached], reader)) {
    const rows = documents.all(scope, date);
    if (date !== null) write(rows, true);
    else for (const copies of identicalTexts(rows, reader)) write(copies, false);
  }
  for (const row of db.prepare(replacedSql).all())
    writeLink(row, {
      supersededBy: String(row.successor),
      meetingKey: String(row.key),
      reason: replacedReason,
      rival: null,
      part: null,
      isExtract: row.is_extract === 1,
      extractOf: textOrNull(row.item),
    });
  return reached;
}

/** A replaced document follows its successor, whatever its own date and body are. */
const replacedSql = `SELECT m.id, ${writtenColumns}, coalesce(s.superseded_by, s.id) AS successor, s.meeting_key AS key,
    s.extract AS is_extract, s.extract_of AS item
  FROM link_successions JOIN meetings m ON m.id = earlier JOIN meetings s ON s.id = later WHERE is_sure`;

/** `warning` is for a link that has a rival. */
function linkWriter(db: DatabaseSync): (row: Row, link: VersionLink, warning?: string) => void {
  const update = db.prepare(
    `UPDATE meetings SET preferred = ?1 IS NULL, ${written.map((column, at) => `${column} = ?${at + 1}`).join(', ')} WHERE id = ?${written.length + 1}`,
  );
  const updateIndex = db.prepare(
    `UPDATE search_items SET preferred = ?1 IS NULL WHERE item IN (${entriesOfMeetings('m.id = ?2')})`,
  );
  return (row, { supersededBy, meetingKey, reason, rival, part, isExtract, extractOf }, warning = '') => {
    const values = [supersededBy, meetingKey, reason, rival, rival && warning, part, Number(isExtract), extractOf];
    if (written.every((column, index) => row[column] === values[index])) return;
    update.run(...values, String(row.id));
    updateIndex.run(supersededBy, String(row.id));
  };
}

type ScopeAndDate = readonly [string | null, string | null];

function daysOf(affected: readonly Placement[], { daysAround }: VersionReader): ScopeAndDate[] {
  const days = affected.flatMap((row) => {
    const [scope, date] = [textOrNull(row.scope), textOrNull(row.date)];
    const around = daysAround(textOrNull(row.body_id), date).map((day) => day.date);
    return [date, ...around].map((each): ScopeAndDate => [scope, each]);
  });
  return [...new Map(days.map((day) => [day.join(' '), day])).values()];
}

/** Annual meetings can repeat each other almost word for word, so undated documents must be identical. */
function identicalTexts(rows: readonly Row[], { versionOf }: VersionReader): Row[][] {
  return [...Map.groupBy(rows, ({ characters, body_id: body }) => `${characters} ${body}`).values()].flatMap((same) =>
    same.length === 1
      ? [same]
      : [...Map.groupBy(same, (row) => hash('sha256', [...versionOf(row).content().shingles].join())).values()],
  );
}
