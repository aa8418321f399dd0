// Takes the text files of folders and ZIP files as documents, as `--text-files` asks.
import path from 'node:path';
import { MinutebookError } from '../errors.ts';
import { readLimits } from '../limits.ts';
import { openSource } from './open.ts';
import { folderOf, joinedSource } from './page-folders.ts';
import { inNaturalOrder } from './page-order.ts';
import type { Find, Source } from './source.ts';

/** Deliveries come with web pages and notes that have nothing to typeset. Those are skipped, and fail only if named. */
export async function asText(find: Find): Promise<Find> {
  if (!find.text) return find;
  const source: Source = { ...find.text, kind: 'text' };
  if (!source.isFormatted || /\.(?:docx|xml|tei)$/i.test(source.name)) return { source };
  try {
    await (await openSource(source, { maxBytes: readLimits.fileBytes })).release();
    return { source };
  } catch (error) {
    if (!(error instanceof MinutebookError)) throw error;
    return error.code === 'not_pdf' ? find : { source };
  }
}

/** Marks a skipped file that `asText` would take. */
export const withTextNoted = (find: Find): Find =>
  find.text && 'skipped' in find ? { ...find, skipped: { ...find.skipped, isText: true } } : find;

/** The texts of a folder that have the same extension become one source, in the place of the first. */
export function joinTexts(finds: readonly Find[]): Find[] {
  const groupOf = (source: Source): string =>
    path.join(folderOf(source), `${source.isFormatted ? 'formatted' : ''}*${path.extname(source.name).toLowerCase()}`);
  const texts = finds.flatMap((find) => ('source' in find && find.source.kind === 'text' ? find.source : []));
  const groups = Map.groupBy(texts, groupOf);
  return finds.flatMap((find): Find | Find[] => {
    if (!('source' in find) || find.source.kind !== 'text') return find;
    const pages = groups.get(groupOf(find.source)) ?? [];
    if (pages.length === 1) return find;
    return pages[0] === find.source
      ? { source: { ...joinedSource(find.source, inNaturalOrder(pages)), kind: 'text' } }
      : [];
  });
}
