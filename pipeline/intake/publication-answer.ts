// Stores the answer of a delivery with each of its files.
import type { PublicationAnswer } from '../../schemas/edits/publication-answer.ts';
import { MinutebookError } from '../errors.ts';
import { changeAnswer, readAnswer } from '../store/edits/publication-answers.ts';
import { noteEdit } from '../store/edits/recent.ts';
import type { Store } from '../store/objects/store.ts';
import { hasRecord } from '../store/records/repository.ts';

export interface AnswerOptions {
  /** The files are already public, so their wording withholds nothing and they count as approved. */
  readonly alreadyPublic?: boolean | undefined;
  /** Nothing of a file is public until a person approves it. */
  readonly needsApproval?: boolean | undefined;
}

/** Throws `bad_args` if both are given. */
export function answerIn({ alreadyPublic, needsApproval }: AnswerOptions): PublicationAnswer | undefined {
  if (alreadyPublic && needsApproval)
    throw new MinutebookError('bad_args', 'Files are either already public or need approval. Give only one answer.');
  if (needsApproval) return 'needs-approval';
  return alreadyPublic ? 'already-public' : undefined;
}

/**
 * Returns the answer that the file has afterwards, if the delivery gave one. The stricter of two holds, because the file
 * may be a stray copy. `replaced` are the ids under which an earlier release stored the same file.
 */
export async function answerAtIntake(
  store: Store,
  fileId: string,
  given: PublicationAnswer | undefined,
  replaced: readonly string[],
): Promise<PublicationAnswer | undefined> {
  if (given === undefined && replaced.length === 0) return undefined;
  const current = await readAnswer(store, fileId);
  const earlier = current ? [current] : await Promise.all(replaced.map((id) => readAnswer(store, id)));
  const answer = earlier.includes('needs-approval') ? 'needs-approval' : given;
  if (answer === undefined || (answer === current && answer === (given ?? current))) return given && answer;
  await changeAnswer(store, fileId, answer, null);
  if (await hasRecord(store, fileId)) await noteEdit(store, fileId);
  return given && answer;
}
