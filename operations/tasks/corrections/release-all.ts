// Lists the withheld web pages and Word files of a delivery, and releases them.

import path from 'node:path';
import * as z from 'zod';
import { uncheckedPages } from '../../../extractors/privacy/closures/unchecked.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { uncheckedText } from '../../../pipeline/public/unchecked-text.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import type { Archive } from '../../../pipeline/review/corrections/save.ts';
import { saveCorrection } from '../../../pipeline/review/corrections/save.ts';
import { readCorrections } from '../../../pipeline/review/corrections/state.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { currentRecords, readVersion } from '../../../pipeline/store/records/repository.ts';
import { runEvents } from '../../../pipeline/store/records/run-log.ts';
import type { DamagedDocument } from '../documents/damaged.ts';
import { unlessDamaged } from '../documents/damaged.ts';
import { defineTask } from '../task.ts';

export interface UncheckedDocument {
  readonly id: string;
  readonly name: string;
  readonly pages: number;
  readonly items: number;
  readonly warning: string;
}

export const releaseAll = defineTask({
  input: z.strictObject({
    delivery: z.string().optional().describe('the imported folder or ZIP file; default: all'),
    apply: z.boolean().default(false),
    author: z.string().optional(),
  }),
  async run(context, { delivery, apply, author }) {
    const { store } = context;
    const damaged: DamagedDocument[] = [];
    const files = delivery === undefined ? null : await filesFrom(store, delivery);
    const documents: UncheckedDocument[] = [];
    let scans = 0;
    for await (const { id, version } of currentRecords(store)) {
      const loaded = await unlessDamaged(id, readVersion(store, id, version), damaged);
      if (!loaded || files?.has(loaded.record.file.sha256) === false) continue;
      const { record } = loaded;
      const pages = uncheckedText(record).length;
      const warning = record.issues.find((issue) => issue.path.endsWith('/unchecked'))?.message ?? '';
      if (pages > 0)
        documents.push({ id, name: record.file.path ?? record.file.name, pages, items: record.items.length, warning });
      else if (uncheckedPages(record).length > 0) scans += 1;
    }
    documents.sort((a, b) => (a.name < b.name ? -1 : 1));
    if (apply) for (const { id } of documents) await release(context, id, localAuthor(author));
    return { documents, uncheckedScans: scans, damaged };
  },
});

/** The run logs have the paths as they were typed, and a ZIP file counts as a folder there. */
async function filesFrom(store: Store, delivery: string): Promise<Set<string>> {
  const asFolder = (file: string): string => path.join(path.resolve(file), path.sep).normalize();
  const ids = new Set<string>();
  for await (const event of runEvents(store))
    if (event.event === 'taken' && asFolder(event.path).startsWith(asFolder(delivery))) ids.add(event.id);
  if (ids.size > 0) return ids;
  throw new MinutebookError(
    'bad_args',
    `Nothing was imported from ${delivery}. Name the folder or ZIP file as it was imported, or none for the whole store.`,
  );
}

/** The first edit of a record from an older version only extracts it again. */
async function release(archive: Archive, id: string, author: string, isRetry = false): Promise<void> {
  const { record, revision } = (await readCorrections(archive.store, id)).state;
  const edits = uncheckedText(record).map((page) => ({ op: 'release', page }) as const);
  if (edits.length === 0) return;
  await saveCorrection(archive, id, { revision, author, edits }).catch((error: unknown) => {
    if (isRetry || !(error instanceof MinutebookError) || error.code !== 'conflict') throw error;
    return release(archive, id, author, true);
  });
}
