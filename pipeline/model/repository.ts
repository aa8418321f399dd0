// Stores replies by request hash, and notes the requests that went into batch files.
import * as z from 'zod';
import { modelAnswer, modelFailure } from '../../schemas/model.ts';
import { orCorruption } from '../store/faults.ts';
import { parseStored } from '../store/json.ts';
import type { Store } from '../store/store.ts';
import { isTooLong, type Reply } from './reply.ts';
import { type RequestSettings, requestSettings } from './settings.ts';

const versioned = z.strictObject({ formatVersion: z.literal(1) });
const schemas = {
  answer: versioned.extend({ answer: modelAnswer }),
  split: versioned.extend({ failure: modelFailure }),
  request: versioned.extend({ settings: requestSettings }),
};

export interface RequestAddress {
  readonly fileId: string;
  readonly hash: string;
}

const keyOf = ({ fileId, hash }: RequestAddress, kind: keyof typeof schemas): string =>
  `answers/${fileId}/${hash}.${kind}.json`;

/** Of failures, only "too long" is stored, so that a rerun splits the request without paying for it again. */
export async function storeReply(store: Store, address: RequestAddress, reply: Reply): Promise<void> {
  if ('answer' in reply) await write(store, keyOf(address, 'answer'), { answer: reply.answer });
  else if (isTooLong(reply)) await write(store, keyOf(address, 'split'), { failure: reply.failure });
}

export async function storedReply(store: Store, address: RequestAddress): Promise<Reply | null> {
  return (
    (await read(store, keyOf(address, 'answer'), schemas.answer)) ?? read(store, keyOf(address, 'split'), schemas.split)
  );
}

export function noteRequest(store: Store, address: RequestAddress, settings: RequestSettings): Promise<void> {
  return write(store, keyOf(address, 'request'), { settings });
}

/** Null unless this store wrote the request. */
export async function notedSettings(store: Store, address: RequestAddress): Promise<RequestSettings | null> {
  return (await read(store, keyOf(address, 'request'), schemas.request))?.settings ?? null;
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
