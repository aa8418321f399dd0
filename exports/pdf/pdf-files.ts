// Writes one PDF for each meeting, and lists those that could not be written as asked in `problems.ndjson`.
import { copyFile } from 'node:fs/promises';
import { MinutebookError } from '../../pipeline/errors.ts';
import { writeSearchablePdf } from '../../pipeline/pdf-output/searchable-pdf.ts';
import { openPdfWriter } from '../../pipeline/pdf-output/writer.ts';
import { openPublicPdfs } from '../../pipeline/public/pdf/public-pdf.ts';
import { readVersion } from '../../pipeline/records/repository.ts';
import type { Store } from '../../pipeline/store/store.ts';
import type { ExportSettings, ExportWriter, Shown } from '../format.ts';
import { exportLimits } from '../limits.ts';
import { pdfNamer } from '../office/pdf-names.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { openRemovals } from '../output/removals.ts';
import type { TextFile } from '../output/text-file.ts';

type Result = 'unchanged' | 'skipped';

const consequences: Readonly<Record<Result, string>> = {
  unchanged: 'The original was copied without a new text layer or bookmarks.',
  skipped: 'No PDF was written.',
};

export async function openPdfFiles(
  folder: OutFolder,
  { onlyPublic, onProblem, office }: ExportSettings,
  store: Store,
  signal: AbortSignal,
): Promise<ExportWriter> {
  const [publicPdfs, writer] = [await openPublicPdfs(store, { signal }), await openPdfWriter(store, { signal })];
  const close = async (): Promise<void> => void (await Promise.all([publicPdfs.close(), writer.close()]));
  folder.onDiscard(close);
  const removals = openRemovals(folder);
  const readableName = office && pdfNamer(office);
  const counts = { unchanged: 0, skipped: 0 };
  let skippedItems = 0;
  let problems: TextFile | null = null;

  async function report({ record }: Shown, result: Result, { code, message }: MinutebookError): Promise<void> {
    counts[result] += 1;
    problems ??= await folder.file('problems.ndjson');
    await problems.write(`${JSON.stringify({ document: record.id, result, code, message })}\n`);
    onProblem?.(`${record.file.name} (${record.id.slice(0, 12)}): ${message} ${consequences[result]}`);
  }

  async function writePublic({ record, version }: Shown, file: string): Promise<void> {
    const full = await readVersion(store, record.id, version);
    if (full === null) throw new MinutebookError('conflict', 'The record was removed during the export.');
    await publicPdfs.write(full.record, version, file);
  }

  async function writeSearchable(shown: Shown, file: string): Promise<void> {
    const problem = await problemOf(writeSearchablePdf(store, writer, shown.record, file));
    if (problem === null) return;
    await writer.withOriginal(shown.record.file.sha256, (original) => copyFile(original, file));
    await report(shown, 'unchanged', problem);
  }

  return {
    async add(shown) {
      const { id, items } = shown.record;
      const file = await folder.filePath(
        readableName?.(shown.record) ?? `${id.slice(0, exportLimits.shardDigits)}/${id}.pdf`,
      );
      const problem = await problemOf((onlyPublic ? writePublic : writeSearchable)(shown, file));
      if (problem === null) return;
      await report(shown, 'skipped', problem);
      skippedItems += items.filter((item) => shown.changed?.has(item.id) ?? true).length;
      // The PDF of an earlier export may show what has been closed since.
      if (shown.changed !== null) await removals.add({ document: id, items: [], whole: true });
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
async function problemOf(work: Promise<void>): Promise<MinutebookError | null> {
  try {
    await work;
    return null;
  } catch (error) {
    if (error instanceof MinutebookError && error.row.retry !== 'backoff') return error;
    throw error;
  }
}
