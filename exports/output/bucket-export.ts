// Writes an export into a temporary folder, and copies that to a bucket in the place of the earlier one.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';
import { type ExportOrder, type ExportSummary, exportStore } from '../export.ts';
import { workbookName } from '../office/workbook.ts';
import { openBucket } from './bucket.ts';
import { filesBelow, manifestName } from './earlier-export.ts';
import { type OutputFile, synchronise } from './sync.ts';

/** With `isWorkbook`, the address is that of the workbook itself. */
export async function exportToBucket(order: ExportOrder, isWorkbook: boolean): Promise<ExportSummary> {
  const { store, out, selection } = order;
  const audience = { public: selection.onlyPublic, onlyCleared: selection.onlyCleared === true };
  const destination = await openBucket(store, out, { isObject: isWorkbook });
  await destination.requireAudience(audience);
  await using temporary = await fs.promises.mkdtempDisposable(temporaryPrefix('minutebook-export-'));
  const folder = path.join(temporary.path, 'export');
  const summary = await exportStore({ ...order, out: folder, beforeWrite: undefined });
  const files = await Array.fromAsync(
    isWorkbook ? [workbookName] : filesBelow(folder),
    async (own): Promise<OutputFile> => {
      const [content, digest] = [path.join(folder, own), createHash('sha256')];
      for await (const piece of fs.createReadStream(content)) digest.update(piece);
      const name = isWorkbook ? path.posix.basename(out) : own;
      const { size } = fs.statSync(content);
      return { name, key: digest.digest('hex'), size, content, rank: Number(own === manifestName) };
    },
  );
  const earlier = await destination.readNotes();
  await synchronise({ ...order, destination, earlier, files, describe: () => ({ holds: 'export', ...audience }) });
  return summary;
}
