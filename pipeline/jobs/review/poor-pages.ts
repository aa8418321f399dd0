// Lists the poorly read pages of a store, file by file.
import type { Store } from '#pipeline/store/objects/store.ts';
import { listDocuments } from '#pipeline/store/records/repository.ts';
import { readLogs } from '#pipeline/store/records/status.ts';

export interface FilePages {
  /** Of the file. */
  readonly id: string;
  readonly name: string;
  readonly pages: readonly number[];
}

export interface PoorFile extends FilePages {
  /** The poor pages that the second OCR engine has read already. They are not among `pages`. */
  readonly stillPoor: readonly number[];
}

/** Of the meetings with these ids, or of all. The id of a volume stands for all its meetings. */
export async function poorFiles(store: Store, ids?: readonly string[]): Promise<PoorFile[]> {
  const { summaryOf } = await readLogs(store);
  const files = new Map<string, PoorFile>();
  const joined = (one: readonly number[] = [], other: readonly number[] = []): number[] =>
    [...new Set([...one, ...other])].sort((a, b) => a - b);
  for await (const { id, fileId, record } of listDocuments(store)) {
    const found = record && (!ids || ids.includes(id) || ids.includes(fileId)) && (await summaryOf(record));
    if (!found || found instanceof Error || !found.summary.poorPages) continue;
    const known = files.get(fileId);
    const stillPoor = joined(known?.stillPoor, found.summary.stillPoorPages);
    const pages = joined(known?.pages, found.summary.poorPages).filter((page) => !stillPoor.includes(page));
    files.set(fileId, { id: fileId, name: found.name, pages, stillPoor });
  }
  return [...files.values()];
}

export function poorPageCounts(files: readonly PoorFile[]): { poorPages: number; stillPoorPages: number } {
  const stillPoorPages = files.flatMap(({ stillPoor }) => stillPoor).length;
  return { poorPages: files.flatMap(({ pages }) => pages).length + stillPoorPages, stillPoorPages };
}
