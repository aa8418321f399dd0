// Stores the answer of a delivery with each of its files.

import { answerAfter, answerHistory, changeAnswer, readAnswer } from '#pipeline/store/edits/publication-answers.ts';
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

/** Tells running servers that a file with a record has another answer. */
export type OnEdited = (fileId: string) => unknown;

/**
 * Returns the answer that the file has afterwards, if the delivery gave one. The stricter of two holds, because the file
 * may be a stray copy. `replaced` are the ids under which an earlier release stored the same file. `byDefault` never
 * changes what somebody has said of a file.
 */
export async function answerAtIntake(
  store: Store,
  fileId: string,
  { given, byDefault }: Record<'given' | 'byDefault', PublicationAnswer | undefined>,
  replaced: readonly string[],
  onEdited: OnEdited = (id) => noteEdit(store, id),
): Promise<PublicationAnswer | undefined> {
  if ((given ?? byDefault) === undefined && replaced.length === 0) return undefined;
  const history = await answerHistory(store, fileId);
  const [current, own] = [answerAfter(history), given ?? (history.length === 0 ? byDefault : undefined)];
  const earlier = current ? [current] : await Promise.all(replaced.map((id) => readAnswer(store, id)));
  // Only a restriction is carried over by a delivery without an answer.
  const known = own ? [...earlier, own] : earlier.filter((each) => each === 'needs-approval');
  const answer = strictestFirst.find(([, each]) => known.includes(each))?.[1];
  if (answer === undefined || (answer === current && answer === (own ?? current))) return given && answer;
  await changeAnswer(store, fileId, answer, null, {}, history);
  if (await hasRecord(store, fileId)) await onEdited(fileId);
  return given && answer;
}
