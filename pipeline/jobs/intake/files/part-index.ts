// Finds the stored documents that were made from an image or a text, or from whatever was at its path.
//
//   scans/parts/<hash>/<id>.<count>   empty; the hash is of one of the document's `count` files, or of its path
//   scans/parts/complete              empty; written when the documents of earlier releases have been added
import { createHash, hash } from 'node:crypto';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import PQueue from 'p-queue';
import { imageExtension } from '#pipeline/readers/formats/file-kind.ts';
import { streamStart, windowBytes } from '#pipeline/readers/pdf/file-bytes.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { runEvents } from '#pipeline/store/records/run-log.ts';

export interface Match {
  readonly id: string;
  /** The files that it was made from. */
  readonly count: number;
  /** How many of the hashes it has. */
  readonly shared: number;
}

const prefix = 'scans/parts/';
const complete = `${prefix}complete`;
const requestsAtOnce = 16;

/** The same for copies in other image formats. */
export const placeHash = (file: string): string =>
  hash('sha256', `path ${path.resolve(file).replace(imageExtension, '.image').normalize('NFC')}`);

export async function addParts(store: Store, id: string, count: number, hashes: readonly string[]): Promise<void> {
  await each(hashes, (one) => store.putIfAbsent(`${prefix}${one}/${id}.${count}`, new Uint8Array()));
}

/** Without removed documents. */
export async function documentsWith(store: Store, hashes: readonly string[]): Promise<Match[]> {
  await completeIndex(store);
  const namesAt = (start: string): Promise<string[][]> =>
    Array.fromAsync(store.list(start), ({ key }) => key.slice(start.length).split('.'));
  const found = await each(hashes, async (one) => [
    ...(await namesAt(`${prefix}${one}/`)).map(([id = '', count]) => ({ id, count: Number(count) })),
    // A document of one file is listed among the conversions, once for each decoder.
    ...[...new Set((await namesAt(keys.scan(one, ''))).map(([id = '']) => id))].map((id) => ({ id, count: 1 })),
  ]);
  const matches = [...Map.groupBy(found.flat(), ({ id }) => id)].map(([id, own]) => ({
    id,
    count: own[0]?.count ?? 1,
    shared: own.length,
  }));
  const originals = await each(matches, ({ id }) => store.stat(keys.original(id)));
  return matches.filter((_, index) => originals[index]);
}

function each<Item, Value>(items: readonly Item[], run: (item: Item) => Promise<Value>): Promise<Value[]> {
  const tasks = [...new Set(items)].map((item) => () => run(item));
  return new PQueue({ concurrency: requestsAtOnce }).addAll(tasks);
}

const completing = new WeakMap<Store, Promise<void>>();

function completeIndex(store: Store): Promise<void> {
  return completing.getOrInsertComputed(store, () =>
    addEarlierDocuments(store).finally(() => completing.delete(store)),
  );
}

/** Their paths are in the run logs, and their files in their PDFs. */
async function addEarlierDocuments(store: Store): Promise<void> {
  if (await store.stat(complete)) return;
  const paths = new Map<string, Set<string>>();
  for await (const { key } of store.list('scans/'))
    if (!key.startsWith(prefix)) paths.set(path.posix.basename(key).split('.')[0] ?? '', new Set());
  for await (const event of paths.size > 0 ? runEvents(store) : [])
    if (event.event === 'taken') paths.get(event.id)?.add(event.path);
  await each([...paths], async ([id, own]) => {
    const isSingle = [...own].some((file) => imageExtension.test(file));
    const parts = isSingle ? [] : await partsInPdf(store, id);
    await addParts(store, id, Math.max(1, parts.length), [
      ...(parts.length > 1 ? parts : []),
      ...[...own].map(placeHash),
    ]);
  });
  await store.putIfAbsent(complete, new Uint8Array());
}

/** The PDF is from `startPdf`, and has each file unchanged as an attachment or, if it is a JPEG, as an image. */
async function partsInPdf(store: Store, id: string): Promise<string[]> {
  const key = keys.original(id);
  const size = (await store.stat(key))?.size ?? 0;
  const range = async (start: number, length: number): Promise<AsyncIterable<Uint8Array>> =>
    (await store.open(key, { start, end: Math.min(size, start + length) - 1 })) ?? (async function* () {})();
  const parts = new Set<string>();
  for (let at = 0; at < size;) {
    const match = streamStart.exec((await buffer(await range(at, windowBytes))).toString('latin1'));
    const [head = '', entries = '', length = windowBytes / 2] = match ?? [];
    const start = at + (match?.index ?? 0) + head.length;
    at = start + Number(length);
    if (at > size || at === start || !/\/(?:EmbeddedFile|DCTDecode|JPXDecode)\b/.test(entries)) continue;
    const digest = createHash('sha256');
    for await (const piece of await range(start, at - start)) digest.update(piece);
    parts.add(digest.digest('hex'));
  }
  return [...parts];
}
