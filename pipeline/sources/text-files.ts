// Takes the text files of folders and ZIP files as documents, as `--text-files` asks.
import path from 'node:path';
import { folderOf, joinedSource } from './page-folders.ts';
import { inNaturalOrder } from './page-order.ts';
import type { Find, Source } from './source.ts';

export const asText = (find: Find): Find => (find.text ? { source: { ...find.text, kind: 'text' } } : find);

/** The texts of a folder that have the same extension become one source, in the place of the first. */
export function joinTexts(finds: readonly Find[]): Find[] {
  const groupOf = (source: Source): string =>
    path.join(folderOf(source), `*${path.extname(source.name).toLowerCase()}`);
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
