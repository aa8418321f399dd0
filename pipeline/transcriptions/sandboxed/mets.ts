// Reads the order of the pages and their files from METS: https://www.loc.gov/standards/mets/
import type { Mets } from '../model.ts';
import { numberIn } from './lines.ts';
import { childrenOf, type Element, findAll, sortedBy } from './markup.ts';

export function readMets(root: Element): Mets {
  const files = findAll(childrenOf(root, 'fileSec')[0], 'file');
  const addresses = new Map(
    files.map((file) => {
      const { href, LOCREF } = childrenOf(file, 'FLocat')[0]?.attributes ?? {};
      return [file.attributes.ID, href ?? LOCREF];
    }),
  );
  const filesOf = (division: Element): string[] =>
    findAll(division, ({ attributes }) => 'FILEID' in attributes).flatMap(
      ({ attributes }) => addresses.get(attributes.FILEID) ?? [],
    );
  const maps = findAll(root, 'structMap');
  const physical = maps.find(({ attributes }) => attributes.TYPE?.toLowerCase() === 'physical') ?? maps[0];
  const pages = sortedBy(physical ? pagesIn(physical) : [], ({ attributes }) => numberIn(attributes.ORDER));
  return { format: 'mets', pages: pages.map(filesOf).filter((page) => page.length > 0) };
}

/** The innermost divisions, unless one says that it is a page: its parts are then areas of that page. */
function pagesIn(division: Element): Element[] {
  const parts = childrenOf(division, 'div');
  return parts.length === 0 || /page$/i.test(division.attributes.TYPE ?? '') ? [division] : parts.flatMap(pagesIn);
}
