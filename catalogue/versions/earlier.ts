// Lists the earlier versions of each meeting in the full catalogue. Its extracts and papers are none.
import type { DatabaseSync } from 'node:sqlite';
import type { Succession } from '../../pipeline/store/edits/successions.ts';
import { rowsOf } from '../check-up/rows.ts';
import { paperKinds } from '../links/papers/documents.ts';
import { isNamedDraft } from '../links/papers/names.ts';
import { arrivalOf } from './tables.ts';

export interface EarlierVersion {
  readonly id: string;
  readonly file: string;
  readonly path: string;
  /** The id of the version that counts instead. */
  readonly successor: string;
  readonly successorFile: string;
  readonly successorPath: string;
  /** A later file has taken its place. */
  readonly isReplaced: boolean;
  /** It is a draft, and the successor is none. */
  readonly isDraft: boolean;
  /** It was in the archive before the successor. Without any of the three, it is only a copy. */
  readonly cameFirst: boolean;
  /** By their metadata. */
  readonly isSaidOpen: boolean;
  readonly isSuccessorRestricted: boolean;
}

type Row = Pick<EarlierVersion, 'id' | 'file' | 'path' | 'successor' | 'successorFile' | 'successorPath'> &
  Record<'replaced' | 'first' | 'draft' | 'successorDraft' | 'open' | 'restricted', number>;

const isDraft = (document: string): string => `${document}.approval IN ('draft', 'provisional')`;
const newestFirst = `${arrivalOf('d')} DESC, (SELECT max(time) FROM link_arrivals WHERE file = d.file_id) DESC, d.id`;

/** The latest arrival comes first. */
export function earlierVersions(db: DatabaseSync): EarlierVersion[] {
  return rowsOf<Row>(
    db,
    `SELECT m.id, d.file_id AS file, d.path, s.id AS successor, o.file_id AS successorFile, o.path AS successorPath,
        ${isDraft('d')} AS draft,
        ${isDraft('o')} AS successorDraft, ${arrivalOf('d')} < ${arrivalOf('o')} AS first,
        d.access NOT NULL AND NOT d.restricted AS open, o.restricted,
        m.id IN (SELECT earlier FROM link_successions WHERE is_sure) AS replaced
      FROM meetings m JOIN documents d ON d.id = m.id JOIN meetings s ON s.id = m.superseded_by JOIN documents o ON o.id = s.id
      WHERE replaced OR m.extract = s.extract AND (d.kind IN ${paperKinds}) = (o.kind IN ${paperKinds})
      ORDER BY ${newestFirst}`,
  ).map(({ replaced, first, draft, successorDraft, open, restricted, ...version }) => ({
    ...version,
    isReplaced: replaced === 1,
    isDraft:
      (draft === 1 || isNamedDraft(version.path)) && successorDraft !== 1 && !isNamedDraft(version.successorPath),
    cameFirst: replaced === 1 || first === 1,
    isSaidOpen: open === 1,
    isSuccessorRestricted: restricted === 1,
  }));
}

/** Unless it is outdated, a file that is said to be open is the public edition of minutes that are closed. */
export const followsClosure = ({ isReplaced, isDraft, isSaidOpen }: EarlierVersion): boolean =>
  isReplaced || isDraft || !isSaidOpen;

/** The documents that a later file may have replaced, although both count. `successor` is that file's meeting. */
export function doubtedVersions(db: DatabaseSync): Pick<EarlierVersion, 'id' | 'successor' | 'isReplaced'>[] {
  return rowsOf<Pick<EarlierVersion, 'id' | 'successor'>>(
    db,
    `SELECT d.id, later AS successor FROM link_successions JOIN documents d ON d.id = earlier
      WHERE NOT is_sure ORDER BY ${newestFirst}`,
  ).map((row) => ({ ...row, isReplaced: false }));
}

/** Those that so far follow only from the run logs. */
export const unstoredSuccessions = (db: DatabaseSync): Succession[] =>
  rowsOf(
    db,
    'SELECT earlier, later FROM link_successions WHERE is_sure = 1 EXCEPT SELECT * FROM link_stored_successions',
  );

/** By the id of a document that counts: those of its earlier versions, and of the removed ones. */
export function formerIds(db: DatabaseSync, versions: readonly EarlierVersion[]): Map<string, string[]> {
  const removed = rowsOf<Succession>(
    db,
    `SELECT earlier, coalesce(superseded_by, later) AS later FROM link_stored_successions JOIN meetings ON id = later
      WHERE earlier NOT IN (SELECT id FROM documents)`,
  );
  const all = [...versions.map(({ id, successor }) => ({ earlier: id, later: successor })), ...removed];
  const groups = Map.groupBy(all, ({ later }) => later);
  return new Map(Array.from(groups, ([id, own]) => [id, [...new Set(own.map(({ earlier }) => earlier))].sort()]));
}
