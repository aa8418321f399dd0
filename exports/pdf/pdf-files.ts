// Writes one PDF for each meeting.
import { copyFile } from 'node:fs/promises';
import { openPublicPdfs } from '#pipeline/public/pdf/public-pdf.ts';
import { writeSearchablePdf } from '#pipeline/public/pdf-writer/searchable-pdf.ts';
import { openPdfWriter } from '#pipeline/public/pdf-writer/writer.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { ExportSettings, ExportWriter } from '../format.ts';
import { pdfNamer } from '../office/pdf-names.ts';
import { documentPath } from '../output/document-files.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { listingProblems, problemOf } from '../output/problems.ts';

export async function openPdfFiles(
  folder: OutFolder,
  settings: ExportSettings,
  store: Store,
  signal: AbortSignal,
): Promise<ExportWriter> {
  const publicPdfs = settings.publicStore && (await openPublicPdfs(settings.publicStore, { signal }));
  const writer = await openPdfWriter(store, { signal });
  const readableName = settings.office && pdfNamer(settings.office);
  return listingProblems(folder, settings, {
    name: 'PDF',
    close: async () => void (await Promise.all([publicPdfs?.close(), writer.close()])),
    async write(shown) {
      const { record, version } = shown;
      const file = await folder.filePath(readableName?.(record) ?? documentPath(record.id, 'pdf'));
      if (publicPdfs) {
        await publicPdfs.write(shown.stored, version, file);
        return null;
      }
      const problem = await problemOf(writeSearchablePdf(store, writer, record, file));
      if (problem) await writer.withOriginal(record.file.sha256, (original) => copyFile(original, file));
      return problem;
    },
  });
}
