// The masks of a whole archive. Each file that has the name gets a copy as a correction, which its records follow.
//
//   masks/<id>.json       the mask
//   masks/<id>.applied    empty; written when every stored file has been searched

import { hash } from 'node:crypto';
import * as z from 'zod';
import { textKey } from '#extractors/annotations/quotes.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isPlaceholder } from '#pipeline/system/local-paths.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { type ArchiveMask, archiveMask } from '#schemas/edits/masks.ts';
import { parseStored } from '../objects/json.ts';
import type { Store } from '../objects/store.ts';
import { quarantine } from '../records/quarantine.ts';

const storedMask = archiveMask.omit({ applied: true }).extend({ formatVersion: z.literal(1) });

/** Fewer letters and digits are in nearly every document. */
const minLength = 3;
const maxLength = 200;

const cache = new WeakMap<Store, ReadonlyMap<string, z.infer<typeof storedMask>>>();

const maskKeys = async (store: Store): Promise<Set<string>> =>
  new Set(await Array.fromAsync(store.list('masks/', { strays: true }), ({ key }) => key));

const isMaskKey = (key: string): boolean => /^masks\/[0-9a-f]{12}\.json$/.test(key);

/** A conflict copy, a renamed mask or a placeholder. */
const isStray = (key: string): boolean => !isMaskKey(key) && /[0-9a-f]{12}.{0,190}\.json/.test(key);

async function requireComplete(store: Store, keys: ReadonlySet<string>): Promise<void> {
  const damaged = (fault: string): MinutebookError =>
    new MinutebookError('store_corrupt', `Nothing can be published or imported, because the archive mask ${fault}`);
  const stray = [...keys].find(isStray);
  if (stray && isPlaceholder(stray))
    throw damaged(`${stray} is only in the cloud. Tell your sync program to keep the whole archive on this computer.`);
  if (stray) throw damaged(`${stray} is renamed or a conflict copy. Run \`minutebook verify --repair\` to take it in.`);
  for (const key of keys) {
    const mask = key.replace(/\.applied$/, '.json');
    // The mask may have been removed since it was listed.
    if (isMaskKey(mask) && !keys.has(mask) && (await store.stat(key)) && !(await store.stat(mask)))
      throw damaged(`${mask} is missing. Restore it from a backup, or delete ${key} and mask the name again.`);
  }
}

/** Takes in the conflict copies and renamed masks that can be read. Returns their keys. */
export async function repairArchiveMasks(store: Store): Promise<string[]> {
  const found: [key: string, mask: z.infer<typeof storedMask>][] = [];
  for (const key of [...(await maskKeys(store))].filter(isStray)) {
    const mask = await orCorruption(store.get(key).then((bytes) => bytes && parseStored(storedMask, bytes, key)));
    if (mask !== null && !(mask instanceof Error)) found.push([key, mask]);
  }
  for (const [key, mask] of found) {
    const bytesOf = (id: string): Buffer => Buffer.from(`${JSON.stringify({ ...mask, id })}\n`);
    const present = await store.get(`masks/${mask.id}.json`);
    // If the two sides differ, both names are masked.
    const id = present === null || bytesOf(mask.id).equals(present) ? mask.id : hash('sha256', key).slice(0, 12);
    await store.putIfAbsent(`masks/${id}.json`, bytesOf(id));
    await quarantine(store, key);
  }
  return found.map(([key]) => key);
}

/** Oldest first. Skipping a mask would publish the name, so this throws `store_corrupt` if one is damaged. */
export async function readArchiveMasks(store: Store): Promise<ArchiveMask[]> {
  const keys = await maskKeys(store);
  await requireComplete(store, keys);
  const stored = new Map<string, z.infer<typeof storedMask>>();
  for (const key of [...keys].filter(isMaskKey)) {
    const found = cache.get(store)?.get(key) ?? (await store.get(key));
    const name = `${key} (an archive mask: restore it, or delete it and add the mask again)`;
    if (found !== null) stored.set(key, found instanceof Uint8Array ? parseStored(storedMask, found, name) : found);
  }
  cache.set(store, stored);
  return [...stored.values()]
    .map(({ formatVersion: _version, ...mask }) => ({ ...mask, applied: keys.has(`masks/${mask.id}.applied`) }))
    .sort((a, b) => a.time.localeCompare(b.time));
}

/** Returns the mask that has these words already, if there is one. */
export async function putArchiveMask(store: Store, typed: string, author: string): Promise<ArchiveMask> {
  const words = typed.normalize('NFC').trim().split(/\s+/u).join(' ');
  if (textKey(words).length < minLength || words.length > maxLength)
    throw new MinutebookError('bad_args', `Give a name or other words of ${minLength} to ${maxLength} characters.`);
  const known = (await readArchiveMasks(store)).find(({ quote }) => textKey(quote) === textKey(words));
  if (known) return known;
  // The other forms of a name are found only for words that look like one.
  const quote = /[\p{Lu}\d@]/u.test(words)
    ? words
    : words.replaceAll(/(?<!\p{L})\p{L}/gu, (first) => first.toUpperCase());
  const time = new Date().toISOString();
  const mask = { id: hash('sha256', `${time} ${quote}`).slice(0, 12), quote, author, time };
  await store.putIfAbsent(`masks/${mask.id}.json`, Buffer.from(`${JSON.stringify({ formatVersion: 1, ...mask })}\n`));
  return { ...mask, applied: false };
}

export async function markApplied(store: Store, { id }: ArchiveMask): Promise<void> {
  await store.putIfAbsent(`masks/${id}.applied`, new Uint8Array());
}

export async function deleteArchiveMask(store: Store, { id }: ArchiveMask): Promise<void> {
  for (const extension of ['applied', 'json']) await store.delete(`masks/${id}.${extension}`);
}

/** Throws `conflict` while a record may lack a mask. */
export async function requireAppliedMasks(store: Store): Promise<ArchiveMask[]> {
  const masks = await readArchiveMasks(store);
  const unfinished = masks.find(({ applied }) => !applied);
  if (unfinished)
    throw new MinutebookError(
      'conflict',
      `The archive mask ${unfinished.id} has not reached every document. Run \`minutebook masks apply\` first.`,
    );
  return masks;
}
