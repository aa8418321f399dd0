// Replaces the records of earlier releases before they are published, because they may show what today's rules hide.
import os from 'node:os';
import PQueue from 'p-queue';
import type { Rebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import type { Checked, CheckedDocument } from '#pipeline/public/protected-store.ts';
import { isOutdated } from '#pipeline/store/records/versions.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isReadOnly } from '#pipeline/system/system-errors.ts';

/** Marks the documents that may be public, but have the record of an earlier release. */
export function markStale(documents: Record<string, CheckedDocument>): Record<string, CheckedDocument> {
  const current = buildWith(defaultConfiguration).version;
  for (const [id, document] of Object.entries(documents))
    if (document.version !== null && !document.awaits && isOutdated(document.version, current))
      documents[id] = { ...document, isStale: true };
  return documents;
}

/** Is called with 0 before any file is read again, and then after each. */
export type OnReadAgain = (done: number, total: number) => void;

/** Milliseconds until a file that could not be read again gets another attempt. It is withheld meanwhile. */
const pause = 600_000;

/** The function that it returns gives the ids of the files that it has tried. */
export function openRereading(
  rebuilder: Pick<Rebuilder, 'rebuild'>,
  onProgress?: OnReadAgain,
): (checked: Checked) => Promise<string[]> {
  const triedAt = new Map<string, number>();
  const isDue = (file: string): boolean => performance.now() - (triedAt.get(file) ?? -Infinity) > pause;
  return async (checked) => {
    const stale = Object.values(checked).flatMap(({ file, isStale, hold }) =>
      isStale && (hold ?? 'outdated') === 'outdated' ? file : [],
    );
    const files = [...new Set(stale)].filter(isDue);
    if (files.length === 0) return files;
    let done = 0;
    onProgress?.(done, files.length);
    const readAgain = async (file: string): Promise<void> => {
      await rebuilder.rebuild(file).catch((error: unknown) => {
        const isLasting = isReadOnly(error) || (error instanceof MinutebookError && error.row.retry !== 'backoff');
        if (!isLasting) throw error;
        triedAt.set(file, performance.now());
      });
      onProgress?.(++done, files.length);
    };
    const queue = new PQueue({ concurrency: os.availableParallelism() });
    await queue.addAll(files.map((file) => () => readAgain(file))).finally(() => queue.clear());
    return files;
  };
}
