// Brings the files of a destination up to date: it deletes first, and then writes only what differs.
import { hash } from 'node:crypto';
import PQueue from 'p-queue';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { differences } from '../entries/digests.ts';
import type { Destination, OutputNotes, SentFile } from './destination.ts';

export interface OutputFile extends Pick<SentFile, 'size' | 'documents'> {
  readonly name: string;
  /** Of all that it is made from. Without one, it is made whenever another file is due. */
  readonly key?: string;
  /** Files are written in this order, from 0. Within a rank, new files come first. */
  readonly rank?: number;
  /** The path of a file to copy, or a function that makes it when all lower ranks are written. */
  readonly content: string | ((progress: Progress) => Promise<Uint8Array> | Uint8Array);
}

export interface Progress {
  /** The files that are there now. */
  readonly sent: ReadonlyMap<string, SentFile>;
  readonly written: readonly string[];
  readonly deleted: readonly string[];
  /** The files that were there before, unless the notes were trusted. */
  readonly listed: ReadonlyMap<string, unknown> | undefined;
}

export interface SyncOrder {
  readonly destination: Destination;
  readonly earlier: OutputNotes | undefined;
  readonly files: readonly OutputFile[];
  /** What the notes say besides the files. It is asked again at the end. */
  describe(): Omit<OutputNotes, 'formatVersion' | 'files'>;
  /** What one of the files says from the first change of another, until it is written itself. */
  readonly interim?: { readonly name: string; content(): Uint8Array };
  /** No other name is deleted, whatever the notes say. */
  readonly isOwn?: (name: string) => boolean;
  /** Spares the listing, and so does not notice a file that has been lost. */
  readonly trustsNotes?: boolean | undefined;
  /** Called when nothing speaks against writing there, also if no file differs. */
  readonly beforeWrite?: (() => Promise<unknown>) | undefined;
  readonly signal: AbortSignal;
}

export interface FileCounts {
  readonly written: number;
  readonly unchanged: number;
  readonly deleted: number;
}

/** Requests at a time. Most files are small, so waiting takes longer than sending. */
const concurrency = 16;

const keyless = '-';

/** Can be killed at any point: the notes name each file before it is touched, and the next run repeats those. */
export async function synchronise(order: SyncOrder): Promise<FileCounts> {
  const { destination, earlier, files, describe, isOwn = () => true, signal } = order;
  if (earlier && earlier.holds !== describe().holds && Object.keys(earlier.files).length > 0)
    throw new MinutebookError(
      'bad_args',
      `${destination.address} holds an earlier ${earlier.holds}. Choose another --out.`,
    );
  const sent = new Map(Object.entries(earlier?.files ?? {}).filter(([name]) => isOwn(name)));
  const listed = earlier && order.trustsNotes ? undefined : await destination.list();
  const sizes = listed ?? new Map(Array.from(sent, ([name, { size }]) => [name, size]));
  const isIntact = ({ name, size }: OutputFile): boolean => {
    const known = sent.get(name);
    return !!known && !known.isPending && sizes.has(name) && sizes.get(name) === (size ?? known.size);
  };
  const wanted = new Map(files.map(({ name, key = keyless }) => [name, { digest: key }]));
  const held = new Map(Array.from(sent, ([name, { key = keyless }]) => [name, { digest: key }]));
  const changed = new Set(differences(held, wanted));
  const deleted = [...changed].filter((name) => !wanted.has(name));
  const differs = (file: OutputFile): boolean => changed.has(file.name) || !isIntact(file);
  const isNewView = earlier?.public !== describe().public || earlier.onlyCleared !== describe().onlyCleared;
  const isAnyDue = isNewView || earlier.missing !== describe().missing || deleted.length > 0 || files.some(differs);
  const isForeign = ({ name }: OutputFile): boolean => sizes.has(name) && !sent.has(name);
  const foreign = files.find(isForeign);
  if (foreign && sent.size === 0) throw inTheWay(destination, foreign);
  await order.beforeWrite?.();

  // What is withdrawn goes even if another file is in the way.
  const due = files.filter((file) => !isForeign(file) && (differs(file) || (isAnyDue && !file.key)));
  const save = (entries: Iterable<readonly [string, SentFile]>, hasNoOldVersions?: boolean): Promise<void> =>
    destination.saveNotes({ formatVersion: 2, ...describe(), hasNoOldVersions, files: Object.fromEntries(entries) });
  const touched = [...deleted, ...due.map(({ name }) => name)];
  if (isAnyDue)
    await save([...sent, ...touched.map((name) => [name, { ...sent.get(name), isPending: true }] as const)]);
  let warning: Promise<void> | undefined;
  function warnBefore(name: string): Promise<void> | undefined {
    const { interim } = order;
    if (warning || !interim || name === interim.name || !sent.has(interim.name) || !sizes.has(interim.name))
      return warning;
    sent.set(interim.name, { isPending: true });
    warning = destination.put(interim.name, interim.content());
    return warning;
  }
  // What is withdrawn goes even if nothing can be written.
  if (deleted[0]) await warnBefore(deleted[0])?.catch(() => undefined);
  await each(deleted, signal, (name) => destination.remove(name).then(() => void sent.delete(name)));
  const written: string[] = [];
  let fault: unknown;
  /** The file of a document that cannot be made is taken away, and holds back no other. */
  async function skip({ name }: OutputFile, error: unknown): Promise<null> {
    const isOwnFault = error instanceof MinutebookError && ['internal', 'store_corrupt'].includes(error.code);
    if (!isOwnFault) throw error;
    fault ??= error;
    await destination.remove(name);
    if (sent.delete(name)) deleted.push(name);
    return null;
  }
  async function write(file: OutputFile): Promise<void> {
    const { name, key, documents } = file;
    const make = async (): Promise<string | Uint8Array> =>
      typeof file.content === 'string' ? file.content : file.content({ sent, written, deleted, listed });
    const content = await (documents ? make().catch((error: unknown) => skip(file, error)) : make());
    if (content === null) return;
    const own = typeof content === 'string' ? file : { size: content.length, sha256: hash('sha256', content) };
    const sha256 = 'sha256' in own ? own.sha256 : undefined;
    if (!(sha256 && isIntact(file) && sent.get(name)?.sha256 === sha256)) {
      await warnBefore(name);
      await destination.put(name, content);
      written.push(name);
    }
    sent.set(name, { key, size: own.size, sha256, documents });
  }
  // No page links to a file that is not there yet.
  const turns = Map.groupBy(due, ({ name, rank = 0 }) => 2 * rank + Number(sizes.has(name)));
  for (const [, turn] of [...turns].sort(([one], [other]) => one - other)) await each(turn, signal, write);
  if (destination.deleteOldVersions && (isAnyDue || !earlier?.hasNoOldVersions)) {
    const removed = new Set(deleted);
    try {
      await destination.deleteOldVersions({
        current: sent.keys().next().value,
        touched: earlier?.hasNoOldVersions ? [...deleted, ...written] : undefined,
        // Earlier releases left the versions of files that the notes no longer name.
        isOwn: (name) => sent.has(name) || removed.has(name) || (!sizes.has(name) && !!order.isOwn?.(name)),
        signal,
      });
    } catch (error) {
      await save([...sent, ...deleted.map((name) => [name, { isPending: true }] as const)]);
      throw error;
    }
    await save(sent, true);
  } else if (isAnyDue) await save(sent);
  if (fault) throw fault;
  if (foreign) throw inTheWay(destination, foreign);
  return { written: written.length, unchanged: files.length - written.length, deleted: deleted.length };
}

const inTheWay = ({ address }: Destination, { name }: OutputFile): MinutebookError =>
  new MinutebookError(
    'bad_args',
    `${address}/${name} is in the way, and this store did not send it. Delete it, or choose another --out.`,
  );

/** After a failure it starts no more, and waits for those under way. */
export async function each<Value>(
  values: readonly Value[],
  signal: AbortSignal,
  work: (value: Value) => Promise<void>,
): Promise<void> {
  const queue = new PQueue({ concurrency });
  try {
    await queue.addAll(
      values.map((value) => async () => {
        signal.throwIfAborted();
        await work(value);
      }),
    );
  } finally {
    queue.clear();
    await queue.onIdle();
  }
}
