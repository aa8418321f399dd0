// Tells which files of a source have changed since its last import, and which are still being copied.
import { open, stat } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Source } from '#pipeline/readers/formats/source.ts';
import { digestOf } from './places.ts';

/** Milliseconds without a write after which a file counts as complete: any file, and a PDF that lacks its end. */
const quiet = { anyFile: 2_000, withoutEnd: 3_600_000 };

/** Where readers look for the end of a PDF. */
const tailBytes = 1024;

const filesOf = (source: Source): (string | Buffer)[] =>
  [source, ...(source.pages ?? []), ...(source.transcriptions ?? []).map(({ file }) => file)].map(
    ({ file, path: own }) => file ?? own,
  );

export interface Stamp {
  readonly digest: string;
  /** When one of its files was last written. A copy keeps the time of modification, but not this one. */
  readonly changed: number;
}

/** `salt` stands for whatever else an import of the file depends on. */
export async function stampOf(source: Source, salt: unknown): Promise<Stamp> {
  const stats = await Promise.all(filesOf(source).map((file) => stat(file).catch(() => null)));
  const facts = stats.map((each) => each && [each.size, each.mtimeMs, each.ctimeMs]);
  const changed = stats.reduce((latest, each) => Math.max(latest, each?.ctimeMs ?? 0), 0);
  return { digest: digestOf(path.resolve(source.path), facts, salt), changed };
}

/** Waits a moment if one was written just now. */
export async function stillCopying(stamps: ReadonlyMap<Source, Stamp>, salt: unknown): Promise<Set<Source>> {
  const ageOf = ({ changed }: Stamp): number => Math.max(0, Date.now() - changed);
  const recent = [...stamps].filter(([, stamp]) => ageOf(stamp) < quiet.withoutEnd);
  await sleep(recent.reduce((longest, [, stamp]) => Math.max(longest, quiet.anyFile - ageOf(stamp)), 0));
  const copying = new Set<Source>();
  for (const [source, { digest }] of recent)
    if ((await stampOf(source, salt)).digest !== digest || (await lacksEnd(source))) copying.add(source);
  return copying;
}

/** The first pages of such a PDF may be readable, and would then replace the whole minutes. */
async function lacksEnd({ kind = 'pdf', entry, pages, file, path: own, size }: Source): Promise<boolean> {
  if (kind !== 'pdf' || entry || pages) return false;
  await using handle = await open(file ?? own).catch(() => null);
  if (handle === null) return false;
  const read = async (position: number): Promise<Buffer> =>
    (await handle.read({ buffer: Buffer.alloc(tailBytes), position })).buffer;
  const isPdf = size === 0 || (await read(0)).includes('%PDF-');
  return isPdf && !(await read(Math.max(0, size - tailBytes))).includes('%%EOF');
}
