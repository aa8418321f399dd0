// Gives the new files of a source the stricter answer of their body, which is known only once they have been read.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../../catalogue/check-up/rows.ts';
import { paperKinds } from '../../catalogue/links/papers/documents.ts';
import { answerAtIntake } from '../../pipeline/intake/publication-answer.ts';
import { type GivenAnswer, readAnswers, readBodyAnswers } from '../../pipeline/store/edits/publication-answers.ts';
import type { PublicationAnswer } from '../../schemas/edits/publication-answer.ts';
import type { Place } from '../../schemas/updates.ts';
import type { TaskContext } from '../archive/context.ts';
import { filesOfSources } from './sources.ts';
import { rankOf, strictestOf } from './stricter.ts';

interface Row {
  readonly file: string;
  readonly body: string | null;
  readonly isMinutes: number;
}

/**
 * `pending` has the answer that each file would get from its source. A file whose body has no minutes as open as that
 * may be a misread meeting or a paper of any body, so it gets the strictest answer among the bodies of its sources.
 * Returns the files that are held back for that reason alone.
 */
export async function answerByBody(
  { store, catalogue }: TaskContext,
  sources: readonly Place[],
  pending: ReadonlyMap<string, PublicationAnswer>,
): Promise<string[]> {
  const [forBodies, answers] = [await readBodyAnswers(store), await readAnswers(store)];
  const rows = await catalogue.read(false, bodiesOfFiles);
  const byFile = Map.groupBy(rows, ({ file }) => file);
  const minutes = Map.groupBy(
    rows.filter(({ body, isMinutes }) => body !== null && isMinutes),
    ({ body }) => body,
  );
  const ofSources = new Set((await filesOfSources(store, sources)).flatMap(({ id }) => forBodies.get(id) ?? []));
  const answersOf = ({ body }: Row): GivenAnswer[] =>
    (minutes.get(body) ?? []).flatMap(({ file }) => forBodies.get(file) ?? []);
  const unknown: string[] = [];
  for (const [file, given] of pending) {
    const own = byFile.get(file) ?? [{ file, body: null, isMinutes: 0 }];
    const isKnown = (row: Row): boolean =>
      answersOf(row).length > 0 ||
      !!minutes.get(row.body)?.some((each) => rankOf(answers.get(each.file)) <= rankOf(given));
    const ofBodies = strictestOf([given, ...own.flatMap(answersOf)]);
    const answer = own.every(isKnown) ? ofBodies : strictestOf([ofBodies, ...ofSources]);
    if (answer !== ofBodies) unknown.push(file);
    const isForBody = own.every((row) => row.isMinutes && answersOf(row).includes(answer));
    if (answer !== 'none') await answerAtIntake(store, file, answer, [], isForBody);
  }
  catalogue.allChanged();
  return unknown;
}

/** The body in the heading of a report may be just its letterhead, so an unlinked one also has the body null. */
const bodiesOfFiles = (db: DatabaseSync): Row[] =>
  rowsOf(
    db,
    `SELECT d.file_id AS file, b.body_id AS body, coalesce(d.kind NOT IN ${paperKinds}, 0) AS isMinutes
        FROM documents d LEFT JOIN paper_links l ON l.paper = d.id
        LEFT JOIN meeting_bodies b ON b.meeting IN (d.id, l.meeting)
      UNION SELECT file_id, NULL, 0 FROM documents WHERE kind = 'other' AND id NOT IN (SELECT paper FROM paper_links)`,
  );
