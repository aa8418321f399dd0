// Gives the ordered list of versions of each meeting: the stored one, with the documents that have come since.
import type { DatabaseSync } from 'node:sqlite';
import type { LostItems, UnorderedVersions } from '#schemas/replacement.ts';
import { rowsOf } from '../check-up/rows.ts';
import { paperKinds } from '../links/papers/documents.ts';
import { isNamedDraft } from '../links/papers/names.ts';
import { rules } from '../links/rules.ts';
import { itemCount } from '../tables/items.ts';
import { unorderedReason } from './order.ts';
import { idsIn, orderedIn, type VersionList } from './repository.ts';
import { arrivalOf, storedVersionsIn } from './tables.ts';

/** The extracts and papers of a meeting are no versions of its minutes. */
export interface EarlierVersion {
  readonly id: string;
  readonly file: string;
  readonly path: string;
  /** The id of the last version. */
  readonly successor: string;
  readonly successorFile: string;
  readonly successorPath: string;
  /** The id of a file that has taken its place. */
  readonly replacedBy: string | null;
  readonly isReplaced: boolean;
  /** It is a draft, and the successor is none. */
  readonly isDraft: boolean;
  /** It was in the archive before the successor. Without any of the three, it is only a copy. */
  readonly cameFirst: boolean;
  /** Its metadata says that it is open, and it is not outdated. So it is the public edition if the successor is restricted. */
  readonly mayBeOpenEdition: boolean;
  readonly isSuccessorRestricted: boolean;
  readonly isCorrected: boolean;
  /** A person has put it before a later version. */
  readonly isOrdered: boolean;
}

type Row = Pick<
  EarlierVersion,
  'id' | 'file' | 'path' | 'successor' | 'successorFile' | 'successorPath' | 'replacedBy'
> &
  Record<'first' | 'draft' | 'successorDraft' | 'open' | 'restricted' | 'corrected', number>;

const isDraft = (document: string): string => `${document}.approval IN ('draft', 'provisional')`;
const newestFirst = `${arrivalOf('d')} DESC,
  (SELECT max(time) FROM link_arrivals WHERE file = d.file_id AND kind <> 'again') DESC, d.id`;

/** Those of one meeting come in the opposite order of its list. */
export function earlierVersions(db: DatabaseSync): EarlierVersion[] {
  const chosen = orderedIn(storedVersionsIn(db));
  const positions = new Map(chosen.map((id, at) => [id, at]));
  const positionOf = ({ id, draft }: Row): number => positions.get(id) ?? chosen.length + Number(!draft);
  return rowsOf<Row>(
    db,
    `SELECT m.id, d.file_id AS file, d.path, s.id AS successor, o.file_id AS successorFile, o.path AS successorPath,
        ${isDraft('d')} AS draft,
        ${isDraft('o')} AS successorDraft, ${arrivalOf('d')} < ${arrivalOf('o')} AS first,
        d.access NOT NULL AND NOT d.restricted AS open, o.restricted, d.review <> 'unreviewed' AS corrected,
        (SELECT later FROM link_successions WHERE earlier = m.id AND is_sure) AS replacedBy
      FROM meetings m JOIN documents d ON d.id = m.id JOIN meetings s ON s.id = m.superseded_by JOIN documents o ON o.id = s.id
      WHERE replacedBy NOT NULL OR m.extract = s.extract AND (d.kind IN ${paperKinds}) = (o.kind IN ${paperKinds})
      ORDER BY ${newestFirst}`,
  )
    .sort((one, other) => positionOf(other) - positionOf(one))
    .map(({ first, draft, successorDraft, open, restricted, corrected, ...version }) => {
      const isReplaced = version.replacedBy !== null;
      const isDraft =
        (draft === 1 || isNamedDraft(version.path)) && successorDraft !== 1 && !isNamedDraft(version.successorPath);
      return {
        ...version,
        isReplaced,
        isDraft,
        cameFirst: isReplaced || first === 1,
        mayBeOpenEdition: open === 1 && !isReplaced && !isDraft,
        isSuccessorRestricted: restricted === 1,
        isCorrected: corrected === 1,
        isOrdered: positions.has(version.id),
      };
    });
}

/** No output has such a version. The one exception is the open edition of restricted minutes. */
export const isOutOfUse = (version: EarlierVersion): boolean =>
  !(version.mayBeOpenEdition && version.isSuccessorRestricted);

/** What is to be stored. `earlier` are from `earlierVersions`. */
export function currentLists(db: DatabaseSync, earlier: readonly EarlierVersion[]): VersionList[] {
  const { lists } = storedVersionsIn(db);
  const lastOf = new Map(earlier.map(({ id, successor }) => [id, successor]));
  const hasRow = db.prepare('SELECT 1 FROM meetings WHERE id = ?');
  const isAnswer = db.prepare('SELECT 1 FROM link_successions WHERE earlier = ? AND is_sure = 2');
  const isDamaged = db.prepare('SELECT 1 FROM documents WHERE id = ? AND version IS NULL');
  const stored = new Map(
    lists.flatMap(({ versions }) =>
      versions.slice(0, -1).map((entry) => [entry.id, { entry, next: entry.replacedBy ?? versions.at(-1)?.id ?? '' }]),
    ),
  );
  // Removed documents, and those whose records are damaged for the present.
  const absent = [...stored.values()].filter(({ entry, next }) =>
    entry.replacedBy ? !hasRow.get(entry.id) || !hasRow.get(next) : isDamaged.get(next),
  );
  const present = earlier.toReversed().map(({ id, replacedBy, successor, isOrdered }) => {
    if (replacedBy === null) return { entry: { id }, next: successor };
    const entry = isAnswer.get(id) ? (stored.get(id)?.entry ?? { id }) : { id, replacedBy };
    return { entry: { ...entry, ...(isOrdered && { isOrdered }) }, next: successor };
  });
  const entries = new Map([...absent, ...present].map((each) => [each.entry.id, each]));
  return Array.from(
    Map.groupBy(entries.values(), ({ next }) => lastOf.get(next) ?? next),
    ([last, own]): VersionList => ({ versions: [...own.map(({ entry }) => entry), { id: last }] }),
  ).sort((one, other) => (idsIn(one).join() < idsIn(other).join() ? -1 : 1));
}

/** The documents that a later file may have replaced, although both count. `successor` is that file's meeting. */
export function doubtedVersions(db: DatabaseSync): Pick<EarlierVersion, 'id' | 'successor' | 'isReplaced'>[] {
  return rowsOf<Pick<EarlierVersion, 'id' | 'successor'>>(
    db,
    `SELECT d.id, later AS successor FROM link_successions JOIN documents d ON d.id = earlier
      WHERE NOT is_sure ORDER BY ${newestFirst}`,
  ).map((row) => ({ ...row, isReplaced: false }));
}

/** By its id, each last version that has at most half the items of the one that it followed, until a person orders them. */
export function lostItems(db: DatabaseSync, earlier: readonly EarlierVersion[]): Map<string, LostItems> {
  const size = db.prepare(`SELECT ${itemCount} AS items, characters FROM documents d WHERE id = ?`);
  const followed = earlier.filter(({ cameFirst, isOrdered }) => cameFirst && !isOrdered);
  return new Map(
    [...Map.groupBy(followed, ({ successor }) => successor)].flatMap(([id, [previous]]) => {
      const [own, other] = [size.get(id), size.get(previous?.id ?? '')];
      const [now, before] = [Number(own?.items), Number(other?.items)];
      // If its text is about as long, only its headings were missed.
      const isShorter = Number(own?.characters) < rules.sameText * Number(other?.characters);
      return before > 0 && 2 * now <= before && isShorter ? [[id, { before, now }] as const] : [];
    }),
  );
}

/** The meetings whose versions came together and have no order. Whoever approves the first of them has chosen it. */
export function unorderedVersions(db: DatabaseSync): UnorderedVersions[] {
  const rows = rowsOf<Record<'id' | 'path' | 'first' | 'firstPath', string>>(
    db,
    `SELECT m.id, d.path, o.id AS first, o.path AS firstPath FROM meetings m CROSS JOIN documents d USING (id)
      CROSS JOIN documents o ON o.id = m.superseded_by
      WHERE m.version_reason = ? AND (NOT o.cleared OR o.publication_answer = 'already-public') ORDER BY o.path, d.path`,
    unorderedReason,
  );
  return Array.from(
    Map.groupBy(rows, ({ first }) => first),
    ([id, own]) => ({ id, path: own[0]?.firstPath ?? '', others: own.map(({ id, path }) => ({ id, path })) }),
  );
}
