// The change journal of a store: entries under rising numbers, written by whoever is first, never changed after.
//
//   changes/feed.json                names the feed: cursors of another store are told apart
//   changes/000000000001.ndjson      entries 1 to 1,000
//   changes/000000001001.ndjson      entries 1,001 and on; its name is the number of its first entry
//   changes/answers/<digest>.json    for each entry of one such object, whether its file is already public

import { hash, randomBytes } from 'node:crypto';
import * as z from 'zod';
import { parseStored } from '#pipeline/store/objects/json.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { publicationAnswer } from '#schemas/edits/publication-answer.ts';
import { type JournalEntry, journalEntry } from './entry.ts';

export interface Numbered {
  readonly number: number;
  readonly entry: JournalEntry;
}

const prefix = 'changes/';
const feedKey = `${prefix}feed.json`;
const feed = z.strictObject({ feed: z.string().regex(/^[0-9a-f]{8}$/) });

/** More entries than any store will see; keys of equal length have the order of their numbers. */
const numberDigits = 12;

const keyOf = (first: number): string => `${prefix}${String(first).padStart(numberDigits, '0')}.ndjson`;
const firstOf = (key: string): number => Number(/^changes\/(\d{12})\.ndjson$/.exec(key)?.[1] ?? Number.NaN);

/** It is written before the entries. The digest keeps that of a writer who came second apart. */
const answersKey = (first: number, lines: string): string =>
  `${prefix}answers/${hash('sha256', `${first} ${lines}`)}.json`;
const answerList = z.array(publicationAnswer.nullable());

/** The name of the feed of this store; the first who asks gives it. */
export async function feedName(store: Store): Promise<string> {
  const given = Buffer.from(`${JSON.stringify({ feed: randomBytes(4).toString('hex') })}\n`);
  if ((await store.stat(feedKey)) === null) await store.putIfAbsent(feedKey, given);
  const known = await store.get(feedKey);
  if (known === null)
    throw new MinutebookError('store_unavailable', `The store ${store.place} does not keep ${feedKey}.`);
  return parseStored(feed, known, feedKey).feed;
}

/** All entries with numbers above `after`, in order. */
export async function* entriesAfter(store: Store, after: number): AsyncIterable<Numbered> {
  const firsts = await firstNumbers(store);
  for (const [index, first] of firsts.entries()) {
    const next = firsts[index + 1] ?? Number.POSITIVE_INFINITY;
    if (next <= after + 1) continue;
    const entries = await entriesOf(store, first);
    yield* entries.map((entry, offset) => ({ number: first + offset, entry })).filter(({ number }) => number > after);
  }
}

/**
 * Adds entries behind number `last`, as one object. False if another writer was first: then nothing was written, and
 * the entries have to be made anew from what is there now.
 */
export async function appendEntries(store: Store, last: number, entries: readonly JournalEntry[]): Promise<boolean> {
  const lines = entries.map(({ answer: _, ...entry }) => `${JSON.stringify(entry)}\n`).join('');
  const answers = entries.map(({ answer }) => answer ?? null);
  if (answers.some(Boolean)) await store.putIfAbsent(answersKey(last + 1, lines), Buffer.from(JSON.stringify(answers)));
  return (await store.putIfAbsent(keyOf(last + 1), Buffer.from(lines))) === 'written';
}

/** Looks up the content hash last journalled for a record. The journal is read once, on first use. */
export function journalHashes(store: Store): (id: string, version: string) => Promise<string | null> {
  let hashes: Promise<ReadonlyMap<string, string | null>> | null = null;
  const load = async (): Promise<ReadonlyMap<string, string | null>> => {
    const found = new Map<string, string | null>();
    for await (const { entry } of entriesAfter(store, 0))
      if (entry.sha256 !== null) found.set(`${entry.document}/${entry.version}`, entry.sha256);
    return found;
  };
  return async (id, version) => {
    hashes ??= load();
    return (await hashes).get(`${id}/${version}`) ?? null;
  };
}

async function firstNumbers(store: Store): Promise<number[]> {
  const keys = await Array.fromAsync(store.list(`${prefix}0`));
  return keys.map(({ key }) => firstOf(key)).filter((first) => !Number.isNaN(first));
}

async function entriesOf(store: Store, first: number): Promise<JournalEntry[]> {
  const key = keyOf(first);
  const text = Buffer.from((await store.get(key)) ?? []).toString();
  const stored = await store.get(answersKey(first, text));
  const answers = stored ? parseStored(answerList, stored, answersKey(first, text)) : [];
  const lines = text.split('\n').filter((line) => line !== '');
  return lines.map((line, at) => ({
    ...parseStored(journalEntry, Buffer.from(line), key),
    ...(answers[at] && { answer: answers[at] }),
  }));
}
