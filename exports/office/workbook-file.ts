// Exports a workbook as a single file, for an output path such as `minutes.xlsx`.
import { readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { outputFault } from '#pipeline/system/system-errors.ts';
import { type ExportOrder, type ExportSummary, exportStore } from '../export.ts';
import { storeIdOf } from '../output/store-id.ts';
import { reviewedColumn } from './sheets.ts';
import { workbook, workbookName } from './workbook.ts';

/** A folder with such a name is an earlier export, and stays a folder. */
export async function isWorkbookFile({ format, out }: Pick<ExportOrder, 'format' | 'out'>): Promise<boolean> {
  return format === workbook && /\.xlsx$/iu.test(out) && !(await stat(out).catch(() => null))?.isDirectory();
}

/** Spreadsheet programs add document properties, which an exported workbook lacks. */
export const isUnchangedWorkbook = (bytes: Buffer): boolean =>
  bytes.includes('xl/workbook.xml') && !bytes.includes('docProps/');

/** Only a workbook of everything has the column of reviews. */
export function isPublicWorkbook(bytes: Uint8Array): boolean {
  const parts = unzipSync(bytes, { filter: ({ name }) => name === 'xl/sharedStrings.xml' });
  const texts = Object.values(parts).map((part) => strFromU8(part));
  return ![reviewedColumn.en, reviewedColumn.da].some((heading) => texts.some((xml) => xml.includes(`>${heading}<`)));
}

/** A public workbook has the id of its store in the comment that ends its ZIP file. */
const writerOf = (bytes: Buffer): string | undefined =>
  /minutebook ([0-9a-f-]{36})$/u.exec(bytes.subarray(-64).toString('latin1'))?.[1];

async function markWriter(file: string, id: string): Promise<void> {
  const [bytes, comment] = [await readFile(file), Buffer.from(`minutebook ${id}`)];
  // The last field is the length of the comment.
  bytes.writeUInt16LE(comment.length, bytes.length - 2);
  await writeFile(file, [bytes, comment]);
}

/** As `exportStore`. Rejects with `bad_args` rather than replace a file that another program has saved. */
export async function exportWorkbookFile(order: ExportOrder): Promise<ExportSummary> {
  const target = path.resolve(order.out);
  const earlier = await readFile(target).catch(() => null);
  if (earlier?.length && !isUnchangedWorkbook(earlier))
    throw new MinutebookError('bad_args', `${target} is not an unchanged export; delete it or choose another name.`);
  if (earlier?.length && !order.selection.onlyPublic && isPublicWorkbook(earlier))
    throw new MinutebookError(
      'bad_args',
      `${target} is a public export, and this one would add closed and masked text. Leave out --all, or choose another name.`,
    );
  const id = order.selection.onlyPublic ? await storeIdOf(order.store) : undefined;
  if (earlier && (writerOf(earlier) ?? id) !== id)
    throw new MinutebookError(
      'bad_args',
      `${target} is the export of another store. Check --store, choose another name, or delete it.`,
    );
  const folder = path.join(path.dirname(target), `.${path.basename(target)}.${process.pid}`);
  try {
    const summary = await exportStore({ ...order, out: folder });
    if (id) await markWriter(path.join(folder, workbookName), id);
    await rename(path.join(folder, workbookName), target).catch((error: unknown) => {
      throw outputFault(error, `Writing ${target}`);
    });
    return summary;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
