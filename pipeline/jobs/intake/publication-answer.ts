// Stores the answer of a delivery with each of its files.

import { answerHistory, changeAnswer, readAnswer } from '#pipeline/store/edits/publication-answers.ts';
import { noteEdit } from '#pipeline/store/edits/recent.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { hasRecord } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type PublicationAnswer, publicationAnswer } from '#schemas/edits/publication-answer.ts';

export interface AnswerOptions {
  /** The files are already public, so their wording withholds nothing and they count as approved. */
  readonly alreadyPublic?: boolean | undefined;
  /** Nothing of a file is public until a person approves it. */
  readonly needsApproval?: boolean | undefined;
  /** The public gets everything except what the wording marks as closed. */
  readonly byWording?: boolean | undefined;
}

const strictestFirst = [
  ['needsApproval', 'needs-approval'],
  ['byWording', 'by-wording'],
  ['alreadyPublic', 'already-public'],
] as const;

/** Throws `bad_args` if several are given. */
export function answerIn(options: AnswerOptions): PublicationAnswer | undefined {
  const given = strictestFirst.filter(([option]) => options[option]);
  if (given.length > 1)
    throw new MinutebookError(
      'bad_args',
      'Files are already public, need approval, or are public by their wording. Give only one answer.',
    );
  return given[0]?.[1];
}

/** That of `MINUTEBOOK_PUBLICATION`, for a delivery that gives none. */
export function defaultAnswer(): PublicationAnswer | undefined {
  const value = process.env.MINUTEBOOK_PUBLICATION?.trim().toLowerCase() || undefined;
  const { success, data } = publicationAnswer.optional().safeParse(value);
  if (success) return data;
  throw new MinutebookError(
    'bad_args',
    `MINUTEBOOK_PUBLICATION must be one of ${publicationAnswer.options.join(', ')}.`,
  );
}

/** A default never changes what somebody has said of a file. */
export async function answerByDefault(store: Store, fileId: string): Promise<PublicationAnswer | undefined> {
  const answer = defaultAnswer();
  return answer && (await answerHistory(store, fileId)).length === 0 ? answer : undefined;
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
  // Only a restriction is carried over by a delivery without an answer.
  const known = given ? [...earlier, given] : earlier.filter((each) => each === 'needs-approval');
  const answer = strictestFirst.find(([, each]) => known.includes(each))?.[1];
  if (answer === undefined || (answer === current && answer === (given ?? current))) return given && answer;
  await changeAnswer(store, fileId, answer, null);
  if (await hasRecord(store, fileId)) await noteEdit(store, fileId);
  return given && answer;
}
