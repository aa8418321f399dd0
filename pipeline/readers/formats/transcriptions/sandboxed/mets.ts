// Reads the order of the pages and their files from METS: https://www.loc.gov/standards/mets/
import { imageExtension } from '#pipeline/readers/formats/file-kind.ts';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { checkCount, checkPages } from '#pipeline/readers/formats/sandboxed/problems.ts';
import type { Mets } from '../model.ts';
import { numberIn } from './lines.ts';
import { childrenOf, type Element, findAll, sortedBy } from './markup.ts';

interface ListedFile {
  /** One for each location. */
  readonly addresses: readonly string[];
  readonly isImage: boolean;
  /** The same for files of one group, folder and extension, which are therefore of different pages. */
  readonly series: string;
  /** Its name without extensions. */
  readonly stem: string;
}

/** A library lists about ten files for each page. */
const maxAddresses = 200_000;

export function readMets(root: Element): Mets {
  const files = new Map(childrenOf(root, 'fileSec').flatMap((section) => filesIn(section, '')));
  const maps = findAll(root, 'structMap');
  const physical = maps.find(({ attributes }) => attributes.TYPE?.toLowerCase() === 'physical') ?? maps[0];
  const divisions = physical ? divisionsIn(physical) : [];
  checkPages(divisions.length, 'METS file');
  // ORDER counts among siblings, but many files count through the whole volume.
  const isCountedThrough = new Set(divisions.flatMap((one) => orderOf(one) ?? [])).size === divisions.length;
  let addresses = 0;
  const pages = (isCountedThrough ? sortedBy(divisions, orderOf) : divisions).flatMap((division) => {
    const pointers = findAll(division, ({ attributes }) => 'FILEID' in attributes);
    const own = [...new Set(pointers.flatMap(({ attributes }) => files.get(attributes.FILEID) ?? []))];
    for (const file of own) addresses += file.addresses.length;
    checkCount(addresses, maxAddresses, 'METS file', 'addresses');
    return pagesOf(own, isPage(division));
  });
  checkPages(pages.length, 'METS file');
  return { format: 'mets', pages: pages.map((page) => page.flatMap((file) => file.addresses)) };
}

function filesIn(group: Element, groupKey: string): [string | undefined, ListedFile][] {
  return childrenOf(group).flatMap((child, index): [string | undefined, ListedFile][] => {
    if (child.name !== 'file') return filesIn(child, `${groupKey}/${index}`);
    const addresses = childrenOf(child, 'FLocat').flatMap(
      ({ attributes }) => (attributes.href ?? attributes.LOCREF)?.slice(-sourceLimits.addressLength) ?? [],
    );
    const address = addresses.find((one) => !/^https?:/i.test(one)) ?? addresses[0];
    if (address === undefined) return [];
    const steps = address.toLowerCase().split(/[/\\]/);
    const [stem = '', ...extensions] = steps.pop()?.split('.') ?? [];
    const series = [groupKey, ...steps, extensions.at(-1)].join('/');
    return [[child.attributes.ID, { addresses, isImage: imageExtension.test(address), series, stem }]];
  });
}

const orderOf = ({ attributes }: Element): number | undefined => numberIn(attributes.ORDER);
const isPage = ({ attributes }: Element): boolean => /page$/i.test(attributes.TYPE ?? '');

/** The innermost divisions, unless one says that it is a page: its parts are then areas of that page. */
function divisionsIn(division: Element): Element[] {
  const parts = sortedBy(childrenOf(division, 'div'), orderOf);
  return parts.length === 0 || (isPage(division) && !parts.some(isPage)) ? [division] : parts.flatMap(divisionsIn);
}

/** A division has as many pages as its longest series of images. In a page, a series may be the images of its lines. */
function pagesOf(files: readonly ListedFile[], isOnePage: boolean): (readonly ListedFile[])[] {
  const series = [...Map.groupBy(files, (file) => file.series).values()];
  const [main = []] = series.filter(([first]) => first?.isImage).sort((one, other) => other.length - one.length);
  const isRegular = series.length > 1 && series.every(({ length }) => length === main.length);
  if (main.length < 2 || (isOnePage && !isRegular)) return files.length > 0 ? [files] : [];
  const pages = main.map((file) => [file]);
  const byStem = new Map(main.map(({ stem }, index) => [stem, index]));
  for (const own of series.filter((one) => one !== main))
    for (const [index, file] of own.entries()) {
      const namesake = byStem.size === main.length ? byStem.get(file.stem) : undefined;
      if (namesake !== undefined || own.length === main.length || file.isImage) pages[namesake ?? index]?.push(file);
    }
  return pages;
}
