// Stores whether a file is already public or needs approval. The answer is no input of the record, so changing it reads
// no file again. Each change is an object whose name says what it is, so one listing gives the answers of all files.
//
//   publication/<id>/000001.already-public     who answered, and when
//   publication/<id>/000002.undo
import { type AnswerChange, answerChange, type PublicationAnswer } from '../../../schemas/edits/publication-answer.ts';
import { markNeedsApproval } from '../objects/format.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';

/** It also matches a conflict copy or a placeholder that a sync program has made. */
const namePattern = new RegExp(String.raw`(\d{6})\.(${answerChange.options.join('|')})`);

/** Of changes that were made at the same moment, the first of these holds. */
const strictestFirst: readonly AnswerChange[] = ['needs-approval', 'undo', 'none', 'already-public'];

/** By file, its changes in order. One that is missing may have been the strictest. */
async function readChanges(store: Store, prefix: string): Promise<Map<string, AnswerChange[]>> {
  const found = new Map<string, Map<number, string[]>>();
  for await (const { key } of store.list(prefix, { strays: true })) {
    const [, file = '', name = ''] = key.split('/');
    const [, number, change] = namePattern.exec(name) ?? [];
    if (change === undefined) continue;
    const own = found.get(file) ?? new Map<number, string[]>();
    found.set(file, own.set(Number(number), [...(own.get(Number(number)) ?? []), change]));
  }
  const inOrder = (own: ReadonlyMap<number, readonly string[]>): AnswerChange[] =>
    Array.from(
      { length: Math.max(...own.keys()) },
      (_, at) => strictestFirst.find((change) => own.get(at + 1)?.includes(change)) ?? 'needs-approval',
    );
  return new Map(Array.from(found, ([file, own]) => [file, inOrder(own)]));
}

const changesOf = async (store: Store, fileId: string): Promise<AnswerChange[]> =>
  (await readChanges(store, keys.publicationAnswers(fileId))).get(fileId) ?? [];

/** The changes that have not been undone, oldest first. */
function inForce(changes: readonly AnswerChange[]): Exclude<AnswerChange, 'undo'>[] {
  const stack: Exclude<AnswerChange, 'undo'>[] = [];
  for (const change of changes)
    if (change === 'undo') stack.pop();
    else stack.push(change);
  return stack;
}

function answerAfter(changes: readonly AnswerChange[]): PublicationAnswer | undefined {
  const last = inForce(changes).at(-1);
  return last === 'none' ? undefined : last;
}

export async function readAnswer(store: Store, fileId: string): Promise<PublicationAnswer | undefined> {
  return answerAfter(await changesOf(store, fileId));
}

/** By the id of the file. */
export async function readAnswers(store: Store): Promise<Map<string, PublicationAnswer | undefined>> {
  const files = await readChanges(store, 'publication/');
  return new Map(Array.from(files, ([file, changes]) => [file, answerAfter(changes)]));
}

export interface Answered {
  readonly before: PublicationAnswer | undefined;
  readonly after: PublicationAnswer | undefined;
}

/**
 * A repeated answer is stored too, so that undoing it for a folder does not take an earlier one from some of its files.
 * If the answer has changed, the caller tells running servers with `noteEdit`.
 */
export async function changeAnswer(
  store: Store,
  fileId: string,
  change: AnswerChange,
  author: string | null,
): Promise<Answered> {
  const changes = await changesOf(store, fileId);
  if (change === 'undo' && inForce(changes).length === 0) return { before: undefined, after: undefined };
  // An earlier release would publish the file.
  if (change === 'needs-approval') await markNeedsApproval(store);
  const key = `${keys.publicationAnswers(fileId)}${String(changes.length + 1).padStart(6, '0')}.${change}`;
  const signature = { formatVersion: 1, author, time: new Date().toISOString() };
  await store.putIfAbsent(key, Buffer.from(`${JSON.stringify(signature)}\n`));
  return { before: answerAfter(changes), after: answerAfter([...changes, change]) };
}
