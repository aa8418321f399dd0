// Finds and reverts the latest edit of a subject. Each subject has its own history.

import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { appendEdit, type LinkEdit, readEdits } from './repository.ts';

type Subject = LinkEdit['subject'];
type EditOf<Wanted extends Subject> = LinkEdit & { readonly subject: Wanted };

export async function latestEdit<Wanted extends Subject>(
  store: Store,
  ...subjects: Wanted[]
): Promise<EditOf<Wanted> | undefined> {
  return (await readEdits(store)).findLast((edit): edit is EditOf<Wanted> =>
    subjects.some((subject) => subject === edit.subject),
  );
}

/** Returns the reverted edit. Throws `bad_args` if there is none, and `conflict` if its number is not `expected`. */
export async function undoEdit(store: Store, subject: Subject, expected?: number): Promise<LinkEdit> {
  const last = await latestEdit(store, subject);
  const conflict = new MinutebookError('conflict', `That is no longer the latest edit of a ${subject}.`);
  if (expected !== undefined && last?.number !== expected) throw conflict;
  if (last === undefined) throw new MinutebookError('bad_args', `There is no edit of a ${subject} to undo.`);
  await appendEdit(store, { subject, action: 'undo', targets: [] }, async () => {
    if ((await latestEdit(store, subject))?.number !== last.number) throw conflict;
  });
  return last;
}
