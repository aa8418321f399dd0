// Gives the standing of every document that has been read, as the next website will have it.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { isPublished } from '#exports/site/documents/archive.ts';
import type { TaskContext } from '#operations/archive/context.ts';
import type { CheckedDocument } from '#pipeline/public/protected-store.ts';
import { type Standing, standingOf } from '#pipeline/public/standing.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';

interface Row {
  readonly id: string;
  readonly answer: PublicationAnswer | null;
  readonly cleared: number;
  readonly withheld: number;
  /** The document that the website shows instead, if that is public. */
  readonly instead: string | null;
}

const readRows = (db: DatabaseSync): Row[] =>
  rowsOf(
    db,
    `SELECT id, d.publication_answer AS answer, d.cleared, d.withheld, iif(${isPublished}, NULL, m.superseded_by) AS instead
      FROM documents d JOIN meetings m USING (id)`,
  );

export async function readStandings(
  { catalogue, protect }: TaskContext,
  isPublic = false,
): Promise<Map<string, Standing>> {
  // The archivist must be able to see the documents whatever is wrong with the archive.
  const checked = isPublic ? undefined : (await protect(null).catch(() => null))?.checked;
  const rows = await catalogue.read(isPublic, readRows);
  const standing = ({ id, answer, cleared, withheld }: Row, more?: Pick<CheckedDocument, 'hold'>): Standing =>
    standingOf({ ...more, ...checked?.[id], answer }, { isApproved: !!cleared, isClosed: !!withheld });
  const own = new Map(rows.map((row) => [row.id, standing(row)]));
  const replaced = rows.filter(({ instead }) => own.get(instead ?? '')?.state === 'public');
  for (const row of replaced) own.set(row.id, standing(row, { hold: 'superseded' }));
  return own;
}

export const idsIn = (standings: ReadonlyMap<string, Standing>, state: Standing['state']): string[] =>
  [...standings].flatMap(([id, each]) => (each.state === state ? id : []));
