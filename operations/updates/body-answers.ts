// Gives the new files of a source the stricter answer of their body, which is known only once they have been read.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../../catalogue/check-up/rows.ts';
import { answerAtIntake } from '../../pipeline/intake/publication-answer.ts';
import { type GivenAnswer, readAnswers, readBodyAnswers } from '../../pipeline/store/edits/publication-answers.ts';
import type { PublicationAnswer } from '../../schemas/edits/publication-answer.ts';
import type { Place } from '../../schemas/updates.ts';
import type { TaskContext } from '../archive/context.ts';
import { filesOfSources } from './sources.ts';
import { rankOf, strictestOf } from './stricter.ts';

/**
 * `pending` has the answer that each file would get from its source. A file whose body has no files as open as that may
 * be a misread meeting or an unlinked paper of any body, so it gets the strictest answer among the bodies of its source.
 */
export async function answerByBody(
  { store, catalogue }: TaskContext,
  sources: readonly Place[],
  pending: ReadonlyMap<string, PublicationAnswer>,
): Promise<void> {
  const [forBodies, answers] = [await readBodyAnswers(store), await readAnswers(store)];
  const rows = await catalogue.read(false, bodiesOfFiles);
  const [byFile, byBody] = [Map.groupBy(rows, ({ file }) => file), Map.groupBy(rows, ({ body }) => body)];
  const ofSource = [...new Set((await filesOfSources(store, sources)).flatMap(({ id }) => forBodies.get(id) ?? []))];
  const minutesOf = (body: string | null): string[] =>
    (body === null ? [] : (byBody.get(body) ?? [])).flatMap(({ file, isLinked }) => (isLinked ? [] : file));
  const ownAnswersOf = (body: string | null): GivenAnswer[] =>
    minutesOf(body).flatMap((file) => forBodies.get(file) ?? []);
  function answersOf(body: string | null, given: PublicationAnswer): GivenAnswer[] {
    const own = ownAnswersOf(body);
    return own.length > 0 || minutesOf(body).some((file) => rankOf(answers.get(file)) <= rankOf(given))
      ? own
      : ofSource;
  }
  for (const [file, given] of pending) {
    const bodies = [...new Set(byFile.get(file)?.map(({ body }) => body) ?? [null])];
    const answer = strictestOf([given, ...bodies.flatMap((body) => answersOf(body, given))]);
    const isForBody = bodies.every((body) => ownAnswersOf(body).includes(answer));
    if (answer !== 'none') await answerAtIntake(store, file, answer, [], isForBody);
  }
  catalogue.allChanged();
}

/** A paper that is linked to a meeting has the bodies of that meeting, and also its own if it names one. */
const bodiesOfFiles = (db: DatabaseSync): { file: string; body: string | null; isLinked: number }[] =>
  rowsOf(
    db,
    `SELECT d.file_id AS file, b.body_id AS body, l.id IS NOT NULL AS isLinked
      FROM documents d LEFT JOIN paper_links l ON l.paper = d.id
      LEFT JOIN meeting_bodies b ON b.meeting IN (d.id, l.meeting) GROUP BY 1, 2, 3`,
  );
