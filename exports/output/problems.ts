// For formats that read the originals: goes on after a document that fails, and lists it in `problems.ndjson`.

import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ExportSettings, ExportWriter, Shown } from '../format.ts';
import type { OutFolder } from './out-folder.ts';
import { openRemovals } from './removals.ts';
import type { TextFile } from './text-file.ts';

interface DocumentWriter {
  /** What it writes, for messages. */
  readonly name: string;
  /** Returns the cause if it could only copy the original. */
  write(shown: Shown): Promise<MinutebookError | null>;
  close(): Promise<void>;
}

export function listingProblems(
  folder: OutFolder,
  { onProblem }: ExportSettings,
  { name, write, close }: DocumentWriter,
): ExportWriter {
  folder.onDiscard(close);
  const removals = openRemovals(folder);
  const counts = { unchanged: 0, skipped: 0 };
  const consequences = {
    unchanged: 'The original was copied without a new text layer or bookmarks.',
    skipped: `No ${name} was written.`,
  };
  let skippedItems = 0;
  let problems: TextFile | null = null;

  async function report(
    { record }: Shown,
    result: keyof typeof counts,
    { code, message }: MinutebookError,
  ): Promise<void> {
    counts[result] += 1;
    problems ??= await folder.file('problems.ndjson');
    await problems.write(`${JSON.stringify({ document: record.id, result, code, message })}\n`);
    onProblem?.(`${record.file.name} (${record.id.slice(0, 12)}): ${message} ${consequences[result]}`);
  }

  return {
    async add(shown) {
      const { id, items } = shown.record;
      const problem = await problemOf(write(shown).then((cause) => cause && report(shown, 'unchanged', cause)));
      if (problem === null) return;
      await report(shown, 'skipped', problem);
      skippedItems += items.length;
      // The files of an earlier export may show what has been closed since.
      if (shown.isIncremental) await removals.add({ document: id, items: [], whole: true });
    },
    remove: removals.add,
    async finish() {
      await close();
      await problems?.close();
      await removals.finish();
    },
    seal: async (summary) => ({
      ...summary,
      documents: summary.documents - counts.skipped,
      items: summary.items - skippedItems,
      ...counts,
    }),
  };
}

/** A problem of this one document. Transient errors, such as a full disk, end the export. */
export async function problemOf(work: Promise<unknown>): Promise<MinutebookError | null> {
  try {
    await work;
    return null;
  } catch (error) {
    if (error instanceof MinutebookError && error.row.retry !== 'backoff') return error;
    throw error;
  }
}
