// Stores whether the public may see a file. The answer is no input of the record, so changing it reads
// no file again. Each change is an object whose name says what it is, so one listing gives the answers of all files.
//
//   publication/<id>/000001.already-public     who answered, when, and in which request
//   publication/<id>/000002.undo
//   publication/<id>/000001.for-body           of 0.18.0: that change was a rule for the whole body
import * as z from 'zod';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { type AnswerChange, answerChange, type PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import { parseStored } from '../objects/json.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';

/** It also matches a conflict copy or a placeholder that a sync program has made. */
const namePattern = new RegExp(String.raw`(\d{6})\.(${answerChange.options.join('|')})`);

/** Of changes that were made at the same moment, the first of these holds. */
const strictestFirst: readonly AnswerChange[] = ['needs-approval', 'undo', 'none', 'by-wording', 'already-public'];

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

/** Oldest first, with the undone ones. */
export const answerHistory = async (store: Store, fileId: string): Promise<AnswerChange[]> =>
  (await readChanges(store, keys.publicationAnswers(fileId))).get(fileId) ?? [];

export type GivenAnswer = Exclude<AnswerChange, 'undo'>;

interface Given {
  readonly number: number;
  readonly change: GivenAnswer;
}

/** The changes that have not been undone, oldest first. */
export function inForce(changes: readonly AnswerChange[]): Given[] {
  const stack: Given[] = [];
  for (const [at, change] of changes.entries())
    if (change === 'undo') stack.pop();
    else stack.push({ number: at + 1, change });
  return stack;
}

export function answerAfter(changes: readonly AnswerChange[]): PublicationAnswer | undefined {
  const last = inForce(changes).at(-1)?.change;
  return last === 'none' ? undefined : last;
}

export async function readAnswer(store: Store, fileId: string): Promise<PublicationAnswer | undefined> {
  return answerAfter(await answerHistory(store, fileId));
}

/** By the id of the file. */
export const answerHistories = (store: Store): Promise<Map<string, AnswerChange[]>> =>
  readChanges(store, 'publication/');

/** Likewise. */
export async function readAnswers(store: Store): Promise<Map<string, PublicationAnswer | undefined>> {
  const files = await answerHistories(store);
  return new Map(Array.from(files, ([file, changes]) => [file, answerAfter(changes)]));
}

const keyOf = (fileId: string, number: number, change: AnswerChange | 'for-body'): string =>
  `${keys.publicationAnswers(fileId)}${String(number).padStart(6, '0')}.${change}`;

/** For the migration: by the id of the file, the answer that it last got with its whole body, unless that is the most open one. */
export async function readBodyAnswers(store: Store): Promise<Map<string, GivenAnswer>> {
  const listed = await Array.fromAsync(store.list('publication/'), ({ key }) => key);
  const marked = new Set(listed.filter((key) => key.endsWith('.for-body')));
  const answers = new Map<string, GivenAnswer>();
  for (const [file, changes] of marked.size > 0 ? await readChanges(store, 'publication/') : []) {
    const last = inForce(changes).findLast(({ number }) => marked.has(keyOf(file, number, 'for-body')));
    if (last && last.change !== 'already-public') answers.set(file, last.change);
  }
  return answers;
}

/** An import stores neither a request nor a scope, and releases before 0.20.0 no scope. */
const signed = z.object({
  request: z.string().optional(),
  /** How the request selected its files. */
  scope: z.enum(['documents', 'body', 'folder']).optional(),
});
export type Signature = z.infer<typeof signed>;

/** Empty if it is missing or damaged. */
export async function readSignature(store: Store, fileId: string, { number, change }: Given): Promise<Signature> {
  const key = keyOf(fileId, number, change);
  const found = await orCorruption(store.get(key).then((bytes) => bytes && parseStored(signed, bytes, key)));
  return found === null || found instanceof Error ? {} : found;
}

/** The id of the request whose answer `undo` would take back. */
export async function lastRequest(store: Store, fileId: string): Promise<string | undefined> {
  const last = inForce(await answerHistory(store, fileId)).at(-1);
  return last && (await readSignature(store, fileId, last)).request;
}

export interface Answered {
  readonly before: PublicationAnswer | undefined;
  readonly after: PublicationAnswer | undefined;
}

/**
 * A repeated answer is stored too, so that undoing it for a folder does not take an earlier one from some of its files.
 * If the answer has changed, the caller tells running servers with `noteEdit`. `known` is the history, if it has just read it.
 */
export async function changeAnswer(
  store: Store,
  fileId: string,
  change: AnswerChange,
  author: string | null,
  request: Signature = {},
  known?: readonly AnswerChange[],
): Promise<Answered> {
  const changes = known ?? (await answerHistory(store, fileId));
  if (change === 'undo' && inForce(changes).length === 0) return { before: undefined, after: undefined };
  const signature = { formatVersion: 1, author, time: new Date().toISOString(), ...request };
  const bytes = Buffer.from(`${JSON.stringify(signature)}\n`);
  await store.putIfAbsent(keyOf(fileId, changes.length + 1, change), bytes);
  return { before: answerAfter(changes), after: answerAfter([...changes, change]) };
}
