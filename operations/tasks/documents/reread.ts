// Reads the poor pages of scans again, or the pages that the user names, and updates their records.

import * as z from 'zod';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import { findCorrections } from '../../../pipeline/review/corrections/state.ts';
import type { FilePages } from '../../../pipeline/review/poor-pages.ts';
import { poorFiles, poorPageCounts } from '../../../pipeline/review/poor-pages.ts';
import { rereadFiles } from '../../../pipeline/review/reread.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import type { Call } from '../task.ts';
import { defineTask } from '../task.ts';

interface Hooks {
  /** Takes the number of pages to read, and returns a function to call after each. */
  readonly onStart?: (pages: number) => () => void;
}

export const reread = defineTask({
  input: z.strictObject({
    ids: z.array(z.string()).default([]).describe('default: all documents'),
    pages: z.union([z.array(z.int().positive()).min(1), z.literal('all')]).optional(),
    engine: z.enum(['paddle', 'tesseract.js']).default('paddle'),
    author: z.string().optional(),
    countLeft: z.boolean().default(true).describe('count the poor pages that remain, which reads every record'),
  }),
  async run(context, { ids, pages, engine, author, countLeft }, { signal, onStart }: Call<Hooks>) {
    const { store, jobs } = context;
    const chosen = await chosenPages(store, ids, pages);
    const onPage = onStart?.(chosen.flatMap((file) => file.pages).length) ?? (() => undefined);
    const options = { author: localAuthor(author), engine, jobs, signal, onPage };
    const files = chosen.length > 0 ? await rereadFiles(context, chosen, options) : [];
    return { files, chosenFiles: chosen.length, left: countLeft ? poorPageCounts(await poorFiles(store)) : undefined };
  },
});

async function chosenPages(
  store: Store,
  prefixes: readonly string[],
  pages: readonly number[] | 'all' | undefined,
): Promise<FilePages[]> {
  const records = await Array.fromAsync(prefixes, async (prefix) => (await findCorrections(store, prefix)).record);
  if (!pages) {
    const files = await poorFiles(store, records.length > 0 ? records.map(({ id }) => id) : undefined);
    return files.filter((file) => file.pages.length > 0);
  }
  if (pages === 'all' && records.length > 0)
    return Array.from(
      Map.groupBy(records, ({ file }) => file.sha256),
      ([id, meetings]) => {
        const scanned = meetings
          .flatMap(({ extraction }) => extraction.pages)
          .filter((page) => page.textSource === 'ocr' && page.ocrConfidence !== null && !page.transcription);
        return { id, name: meetings[0]?.file.name ?? '', pages: [...new Set(scanned.map(({ number }) => number))] };
      },
    );
  if (pages === 'all' || records.length !== 1)
    throw new MinutebookError('bad_args', 'To choose the pages, give the id of one document.');
  return records.map(({ file }) => ({ id: file.sha256, name: file.name, pages }));
}
