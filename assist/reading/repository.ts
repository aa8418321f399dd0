// Stores replies by request hash, and notes the requests that went into batch files.
import * as z from 'zod';
import { parseStored } from '#pipeline/store/objects/json.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { type ModelFailure, modelAnswer, modelFailure } from '#schemas/assist/model.ts';
import { isTooLong, type Reply } from '../endpoint/reply.ts';
import { requestSettings } from '../endpoint/settings.ts';
import { type PageAnswer, pageAnswer } from '../transcription/prompt.ts';
import type { ModelRequest } from './request.ts';

const versioned = z.strictObject({ formatVersion: z.literal(1) });
const schemas = {
  /** `checked` is missing if it was stored before truncated prompts were detected. */
  answer: versioned.extend({ answer: modelAnswer, checked: z.literal(true).optional() }),
  split: versioned.extend({ failure: modelFailure }),
  request: versioned.extend({
    settings: requestSettings,
    minTokens: z.int().optional(),
    isPage: z.literal(true).optional(),
  }),
  page: z.union([versioned.extend({ answer: pageAnswer }), versioned.extend({ failure: modelFailure })]),
};

export interface RequestAddress {
  readonly fileId: string;
  readonly hash: string;
}

const keyOf = ({ fileId, hash }: RequestAddress, kind: keyof typeof schemas): string =>
  `answers/${fileId}/${hash}.${kind}.json`;

/** Of failures, only "too long" is stored, so that a rerun splits the request without paying for it again. */
export async function storeReply(store: Store, address: RequestAddress, reply: Reply<unknown>): Promise<void> {
  if ('failure' in reply && !isTooLong(reply)) return;
  const key = keyOf(address, 'answer');
  const earlier = await read(store, key, schemas.answer);
  if (earlier && !earlier.checked) await store.delete(key);
  if ('answer' in reply) await write(store, key, { answer: reply.answer, checked: true });
  else await write(store, keyOf(address, 'split'), { failure: reply.failure });
}

/** `onlyChecked` ignores an answer that may rest on a truncated prompt. */
export async function storedReply(store: Store, address: RequestAddress, onlyChecked = false): Promise<Reply | null> {
  const answer = await read(store, keyOf(address, 'answer'), schemas.answer);
  return answer && (answer.checked || !onlyChecked) ? answer : read(store, keyOf(address, 'split'), schemas.split);
}

/** A reply to an earlier version of the prompt says which. */
export type VersionedReply = Reply & { readonly earlier?: { readonly version: number; readonly hash: string } };

/** The stored reply to a request with any version of the prompt. An answer is preferred to a failure. */
export async function storedReplyTo(
  store: Store,
  fileId: string,
  request: ModelRequest,
  onlyChecked = false,
): Promise<VersionedReply | null> {
  let failed: Reply | null = null;
  for (const earlier of [undefined, ...(request.earlier ?? [])]) {
    const reply = await storedReply(store, { fileId, hash: (earlier ?? request).hash }, onlyChecked);
    if (reply && 'answer' in reply) return earlier ? { ...reply, earlier } : reply;
    failed ??= reply;
  }
  return failed;
}

export async function forgetSplit(store: Store, fileId: string, request: ModelRequest): Promise<void> {
  for (const { hash } of [request, ...(request.earlier ?? [])]) await store.delete(keyOf({ fileId, hash }, 'split'));
}

/** The model has answered and been paid, and would answer the same again. */
export const isFinalFailure = (failure: ModelFailure): failure is 'truncated' | 'refused' | 'invalid' =>
  failure === 'truncated' || failure === 'refused' || failure === 'invalid';

export async function storePageReply(store: Store, address: RequestAddress, reply: Reply<unknown>): Promise<void> {
  if ('answer' in reply) await write(store, keyOf(address, 'page'), { answer: reply.answer });
  else if (isFinalFailure(reply.failure)) await write(store, keyOf(address, 'page'), { failure: reply.failure });
}

export function storedPageReply(store: Store, address: RequestAddress): Promise<Reply<PageAnswer> | null> {
  return read(store, keyOf(address, 'page'), schemas.page);
}

export type NotedRequest = Omit<z.infer<typeof schemas.request>, 'formatVersion'>;

export function noteRequest(store: Store, address: RequestAddress, request: NotedRequest): Promise<void> {
  return write(store, keyOf(address, 'request'), request);
}

/** Null unless this store wrote the request. */
export function notedRequest(store: Store, address: RequestAddress): Promise<NotedRequest | null> {
  return read(store, keyOf(address, 'request'), schemas.request);
}

async function write(store: Store, key: string, content: object): Promise<void> {
  await store.putIfAbsent(key, Buffer.from(`${JSON.stringify({ formatVersion: 1, ...content })}\n`));
}

/** No record depends on these objects, so a damaged one is deleted and requested again. */
async function read<Content>(store: Store, key: string, schema: z.ZodType<Content>): Promise<Content | null> {
  const found = await orCorruption(store.get(key).then((bytes) => bytes && parseStored(schema, bytes, key)));
  if (!(found instanceof Error)) return found;
  await store.delete(key);
  return null;
}
